/** Says why a run with real processes goes on after its last step: on the progress line, or else in a line on stderr. */

import type { WatchWait } from '../../../core/runner/options.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import { SECOND } from '../../../core/simulator/kernel/time.ts';
import { SHORT_WATCH_US } from '../../../core/timeline/watch/durations.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { sanitizeLine } from '../../../report/text/clean.ts';
import { printProgress } from '../../output/progress-line.ts';
import type { ProgressLine } from './progress.ts';

/** A shorter wait needs no explanation. */
const NOTICE_AFTER_MS = 3_000;

export class WatchNotices {
  private readonly texts = new Map<PlannedRun, string>();
  /** The run that the reporters are waiting for. Lines about later runs would break their order. */
  private followed: PlannedRun | undefined;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly progress: ProgressLine | undefined,
    private readonly mask: SecretMask,
  ) {}

  begin(run: PlannedRun, wait: WatchWait): void {
    const text = describeWait(this.mask.inData(wait));
    if (this.progress) return this.progress.explainWait(run, text);

    this.texts.set(run, text);
    if (run === this.followed) this.follow(run);
  }

  end(run: PlannedRun): void {
    this.texts.delete(run);
    if (run === this.followed) clearTimeout(this.timer);
  }

  follow(run: PlannedRun): void {
    this.followed = run;
    const text = this.texts.get(run);
    if (text === undefined) return;

    const line = sanitizeLine(`${this.mask.inData(run.scenario.name)}: ${text}`);
    this.timer = setTimeout(() => printProgress(line), NOTICE_AFTER_MS);
  }
}

function describeWait({ check, hasRestartedMember }: WatchWait): string {
  const watching = `watching for up to ${SHORT_WATCH_US / SECOND} s`;
  const memberWatch = `${watching} that each restarted member stays up`;
  if (check === undefined) return memberWatch;

  const claim = `that \`${check}\` stays true`;
  // The remedy comes before the check where it helps, since a terminal cuts off a long line.
  return hasRestartedMember
    ? `${memberWatch}, and ${claim} (\`for\` sets the time for the check only)`
    : `${watching} (\`for\` sets this time) ${claim}`;
}
