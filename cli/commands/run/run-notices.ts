/** Shows what a run with real processes is doing: on the progress line, or else in lines on stderr. */

import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import type { RunNotice } from '../../../core/runner/run-notice.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { describeNotice, NoticePrinter } from '../../output/notices.ts';
import type { ProgressLine } from './progress.ts';

export class RunNotices {
  private readonly printers = new Map<PlannedRun, NoticePrinter>();
  /** The run that the reporters are waiting for. Lines about later runs would break their order. */
  private followed: PlannedRun | undefined;

  constructor(
    private readonly progress: ProgressLine | undefined,
    private readonly mask: SecretMask,
  ) {}

  add(run: PlannedRun, unmasked: RunNotice): void {
    const notice = this.mask.inData(unmasked);
    if (this.progress) {
      // The line has the step already.
      const text = notice.kind === 'begins' ? undefined : describeNotice(notice);
      return this.progress.explainWait(run, text);
    }

    const name = this.mask.inData(run.scenario.name);
    const printer = this.printers.getOrInsertComputed(run, () => new NoticePrinter(name));
    printer.add(notice);
    if (run === this.followed) printer.start();
  }

  end(run: PlannedRun): void {
    this.printers.get(run)?.stop();
    this.printers.delete(run);
  }

  follow(run: PlannedRun): void {
    this.followed = run;
    this.printers.get(run)?.start();
  }
}
