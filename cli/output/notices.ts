/** Prints the progress of a run with real processes on stderr, once the run has turned out to be long. */

import { isSameJson } from '../../core/base/util/records.ts';
import type {
  Activity,
  RunNotice,
  UnreadyMember,
  WatchNotice,
} from '../../core/runner/run-notice.ts';
import { SHORT_WATCH_US } from '../../core/timeline/watch/durations.ts';
import { sanitizeLine } from '../../report/text/clean.ts';
import { humanDuration } from '../../report/text/units.ts';
import { printProgress } from './progress-line.ts';

/** A shorter run needs no explanation. */
const QUIET_MS = 3_000;

export class NoticePrinter {
  private latest: RunNotice | undefined;
  private timer: NodeJS.Timeout | undefined;
  private isPrinting = false;

  constructor(private readonly runName: string) {}

  /** After a quiet time, prints the latest notice and all that follow. */
  start(): void {
    this.timer ??= setTimeout(() => {
      this.isPrinting = true;
      if (this.latest) this.print(this.latest);
    }, QUIET_MS);
  }

  add(notice: RunNotice): void {
    const isRepeated = notice.kind === 'watches' && isSameJson(notice, this.latest);
    this.latest = notice;
    if (this.isPrinting && !isRepeated) this.print(notice);
  }

  /** Forgets what it has not printed. */
  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.latest = undefined;
  }

  private print(notice: RunNotice): void {
    printProgress(sanitizeLine(`${this.runName}: ${describeNotice(notice)}`.replaceAll('\n', ' ')));
  }
}

export function describeNotice(notice: RunNotice): string {
  switch (notice.kind) {
    case 'begins':
      return describeActivity(notice.activity);
    case 'waits': {
      const { activity, waitedMs, unready } = notice;
      const waiting = `${describeActivity(activity)}, for ${humanDuration(waitedMs)} now`;
      return [waiting, ...unready.map(describeMember)].join('; ');
    }
    case 'watches':
      return describeWatch(notice);
  }
}

function describeActivity(activity: Activity): string {
  if (activity.kind === 'step') return activity.title;
  return activity.kind === 'setup' ? 'starting the cluster' : 'making the final checks';
}

function describeMember({ host, state, why }: UnreadyMember): string {
  if (state !== 'unready') return `${host} is ${state}`;
  return why === undefined ? `${host} is not ready` : `${host} is not ready (${why})`;
}

function describeWatch({ check, memberWatchMs }: WatchNotice): string {
  const limitMs = memberWatchMs ?? SHORT_WATCH_US / 1_000;
  const watching = `watching for up to ${limitMs / 1_000} s`;
  const memberWatch = `${watching} that each restarted member stays up`;
  if (check === undefined) return memberWatch;

  const claim = `that \`${check}\` stays true`;
  // The remedy comes before the check where it helps, since a terminal cuts off a long line.
  return memberWatchMs === undefined
    ? `${watching} (\`for\` sets this time) ${claim}`
    : `${memberWatch}, and ${claim} (\`for\` sets the time for the check only)`;
}
