/** Reports the progress of real runs in plain lines, so that it also shows in a CI log. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { humanDuration, pluralize } from '../../../report/text/units.ts';

const MINUTES_FROM_MS = 100_000;

const TICK_MS = 10_000;
/** A step that is still running is reported again after this long. */
const REPEAT_MS = 60_000;

export function describeEstimates(estimatesMs: readonly number[]): string {
  const totalMs = estimatesMs.reduce((sum, ms) => sum + ms, 0);
  return `${pluralize(estimatesMs.length, 'real run')} will take ${roughly(totalMs)}`;
}

/** Runs report only finished steps, so the current step is the next one of the simulated run. */
export class RealProgress {
  private readonly remaining: StepResult[];
  private readonly timer = setInterval(() => this.tick(), TICK_MS);
  private elapsedMs = 0;
  private last = { activity: '', atMs: 0 };

  constructor(
    simulated: Pick<ScenarioResult, 'name' | 'steps'>,
    private readonly estimateMs: number,
    private readonly print: (line: string) => void,
  ) {
    this.remaining = [...simulated.steps];
    print(`running on the real software, ${roughly(estimateMs)}: ${simulated.name}`);
  }

  finished({ path, setup }: StepResult): void {
    const at = this.remaining.findIndex((step) => step.path === path && step.setup === setup);
    if (at >= 0) this.remaining.splice(at, 1);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  private tick(): void {
    this.elapsedMs += TICK_MS;
    const activity = this.activity();
    if (activity === this.last.activity && this.elapsedMs - this.last.atMs < REPEAT_MS) return;
    this.last = { activity, atMs: this.elapsedMs };
    this.print(`  ${wholeUnits(this.elapsedMs)} of ${roughly(this.estimateMs)}   ${activity}`);
  }

  private activity(): string {
    const [step] = this.remaining;
    if (!step) return 'after the last simulated step';
    return step.setup ? 'starting the cluster' : `line ${step.line}, ${step.title}`;
  }
}

function roughly(ms: number): string {
  const unitMs = ms < MINUTES_FROM_MS ? 10_000 : 60_000;
  return `about ${wholeUnits(Math.max(1, Math.round(ms / unitMs)) * unitMs)}`;
}

function wholeUnits(ms: number): string {
  return ms < MINUTES_FROM_MS ? `${ms / 1_000} s` : humanDuration(ms);
}
