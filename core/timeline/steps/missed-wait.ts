/**
 * Keeps the signal of the check that has failed a run, so that the step can go on waiting once the failure is reported.
 * A check only observes, so that shows the same as a replay in which its limit was longer from the start. A command is
 * different: its limit decides when it is typed again.
 */

import type { StepResult } from '../../result/step.ts';
import type { TimeLimit } from '../../scenario/step-parts.ts';
import { GOALS_PATH } from '../../scenario/step-path.ts';
import { type StepSignal, withLaterDeadline } from '../assertions/step-signals.ts';
import type { StepOutcome } from '../outcome.ts';
import type { BegunStep, StepResults } from '../step-results.ts';
import type { CheckingRun, MissedWaitKeeper, ResumeStep, StepContext } from './step-context.ts';

interface KeptStep {
  readonly begun: BegunStep;
  resume(within: TimeLimit): Promise<StepOutcome | void>;
}

export class MissedWait implements MissedWaitKeeper {
  /** Set once the step has ended for the second time. */
  result: StepResult | undefined;
  private kept: KeptStep | undefined;

  constructor(
    private readonly context: StepContext & { readonly results: StepResults },
    private readonly isWanted: boolean,
  ) {}

  get path(): string | undefined {
    return this.kept?.begun.scope.path;
  }

  /**
   * An open signal would show in the trace, so only a step whose failure ends the run is kept. A parallel one is not,
   * since the other branches would go on too.
   */
  keep<R extends CheckingRun>(running: R, signal: StepSignal, run: ResumeStep<R>): boolean {
    const { step, scope } = running;
    const begun = this.context.results.begunAt(scope.path);
    const isOfTimeline = !scope.setup && !scope.byHand && scope.path !== GOALS_PATH;
    if (!this.isWanted || this.kept || begun?.step !== step) return false;
    if (!isOfTimeline || scope.branches) return false;

    const resume = (within: TimeLimit) =>
      run({ ...running, step: { ...step, within } }, withLaterDeadline(signal, within));
    this.kept = { begun, resume };
    return true;
  }

  /** Resumes the timeline, which ends again when the step does. */
  goOn(within: TimeLimit): void {
    const { timeline } = this.context;
    timeline.resume();
    timeline.lane.at(timeline.now, () => {
      timeline.lane.markWoken();
      void this.finish(this.kept!, within);
    });
  }

  private async finish({ begun, resume }: KeptStep, within: TimeLimit): Promise<void> {
    const { context } = this;
    const { path } = begun.scope;
    try {
      const outcome = (await resume(within)) ?? {};
      context.timeline.lane.emit('timeline/passed', { path });
      this.result = context.results.add(begun, outcome, { passed: true });
    } catch (error) {
      this.result = context.results.add(begun, {}, { passed: false });
      context.failed(error, begun.step.at, path);
    }
    context.timeline.end();
  }
}
