/** Shows the progress of an exploration on stderr: a live line on a terminal, else a line every 10 s. */

import { compact } from '../../../core/base/util/lists.ts';
import type { ExploreListener } from '../../../features/explore/explore.ts';
import { formatAction, type Storm } from '../../../features/explore/storm/storm.ts';
import type { Trial } from '../../../features/explore/trial.ts';
import { sanitizeLine } from '../../../report/text/clean.ts';
import { humanDuration, pluralize } from '../../../report/text/units.ts';

const CLEAR_LINE = '\r\u001b[2K';
const LOGGED_EVERY_MS = 10_000;
const REDRAWN_EVERY_MS = 1_000;

export class Progress {
  private readonly startedAtMs = performance.now();
  private readonly timer: NodeJS.Timeout;
  private state = 'observing the cluster before the first storm';
  private failureStatus = '';

  constructor() {
    // A timer, since one run or the shrinking of one storm can take minutes.
    const everyMs = process.stderr.isTTY ? REDRAWN_EVERY_MS : LOGGED_EVERY_MS;
    this.timer = setInterval(() => this.show(), everyMs).unref();
  }

  onStorm({ storms, planned, failed, coverage }: Parameters<ExploreListener['onStorm']>[0]): void {
    const done = planned ? `${storms} of ${planned} storms` : pluralize(storms, 'storm');
    const pairs = pluralize(Object.keys(coverage.pairs).length, 'fault/state pair');
    this.state = `${done}, ${failed} failed, ${pairs} covered`;
    this.failureStatus = '';
    if (process.stderr.isTTY) this.show();
  }

  /** Prints a storm and its steps. Skipped steps are marked with `-`. */
  list(number: number, trial: Trial): void {
    const lines = [formatHeading(number, trial), ...formatSteps(trial)];
    this.clearLine();
    process.stderr.write(`${lines.map(sanitizeLine).join('\n   ')}\n`);
  }

  /** `draft` is the saved scenario of a storm with real processes, whose reruns take minutes. */
  onFailure(number: number, title: string, draft?: string): void {
    this.failureStatus = `; storm ${number} failed and is being ${draft ? 'rerun' : 'shrunk'}`;
    this.clearLine();
    const next = draft ? `rerunning ${draft}` : 'shrinking it';
    process.stderr.write(` storm ${number} failed; ${sanitizeLine(`${next}: ${title}`)}\n`);
  }

  end(): void {
    clearInterval(this.timer);
    this.clearLine();
  }

  private show(): void {
    const { isTTY, columns } = process.stderr;
    const line = ` ${this.state}${this.failureStatus}, ${humanDuration(performance.now() - this.startedAtMs)}`;
    process.stderr.write(isTTY ? CLEAR_LINE + line.slice(0, (columns || 80) - 1) : `${line}\n`);
  }

  private clearLine(): void {
    if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE);
  }
}

function formatHeading(number: number, trial: Trial): string {
  const { storm, result, symptom } = trial;
  const times = `${humanDuration(result.virtualTimeMs)} in ${humanDuration(result.wallTimeMs)}`;
  const failure = symptom ? `: ${symptom.title}` : '';
  return ` ${markOf(trial)} storm ${number}${labelOf(storm)}, ${times}${failure}`;
}

function labelOf(storm: Storm): string {
  if (storm.kind === 'opening') return ` (${storm.opening})`;
  return storm.kind === 'swarm' ? ' (swarm)' : '';
}

function markOf({ doubt, symptom }: Trial): string {
  if (doubt) return '?';
  return symptom ? '✗' : '✓';
}

function formatSteps({ storm: { actions, lasting }, result }: Trial): string[] {
  return compact([...actions, lasting]).flatMap((action, index) => {
    if (action.isOwn) return [];

    // Each action is one top-level step of the storm's scenario.
    const stepPath = `${index + 1}`;
    const isSkipped = result.steps.some(({ path, skipped }) => path === stepPath && skipped);
    const suffix = action === lasting ? ', lasting' : '';
    return `${isSkipped ? '-' : ' '} ${formatAction(action)}${suffix}`;
  });
}
