/** The gaps of one typed command. A background job can add some after its step has ended. */

import type { ReportedGap } from '../../simulator/host/records/gaps.ts';

export class CommandGaps {
  private readonly unread: ReportedGap[] = [];
  private onLater: ((gap: ReportedGap) => void) | undefined;

  add(gap: ReportedGap): void {
    if (this.onLater) this.onLater(gap);
    else this.unread.push(gap);
  }

  /** Returns the gaps so far, and passes each later one to `onLater`. */
  take(onLater: (gap: ReportedGap) => void): readonly ReportedGap[] {
    this.onLater = onLater;
    return this.unread.splice(0);
  }
}
