/**
 * Decides when a process may print more: normally, once the simulation has handled its earlier lines. At that pace,
 * endless output would take half a minute to reach its limit, so the simulation waits while a flood is only counted.
 *
 * A receipt confirms a batch of output, and the keeper stops reading from a process while two are outstanding. During a
 * flood, receipts are sent at once, until the output slows down or exceeds its limit and aborts the run.
 */

import { setTimeout } from 'node:timers/promises';
import type { ProcessPacer } from '../members/pace.ts';
import type { RealOutput } from './output.ts';

/**
 * Output counts as a flood once a process uses `share` of its limit in `withinUs`, the highest rate that the limit
 * allows.
 */
const FLOOD_START = { share: 0.1, withinUs: 6_000_000 };
/** A flood continues while the process uses another `share` of its limit in each interval. */
const FLOOD_STEP = { share: 0.005, intervalMs: 250 };

/** The flow of one process. */
export class OutputFlow {
  private requestedReceipts = 0;
  private sentReceipts = 0;
  isFlooding = false;
  /** When the current period of `FLOOD_START` began, and how much of its limit the process had used by then. */
  private periodStart = { share: 0, timeUs: 0 };

  constructor(
    private readonly id: number,
    private readonly output: Pick<RealOutput, 'shareOfLimit' | 'hasAborted'>,
    private readonly pace: Pick<ProcessPacer, 'afterInputs' | 'holdFor'>,
    private readonly sendReceipt: () => void,
  ) {}

  onReceiptRequest(nowUs: number): void {
    const receipt = ++this.requestedReceipts;
    if (this.isFlooding) return this.confirmUpTo(receipt);
    this.pace.afterInputs(() => this.confirmUpTo(receipt));

    const share = this.output.shareOfLimit(this.id);
    if (nowUs - this.periodStart.timeUs > FLOOD_START.withinUs)
      this.periodStart = { share, timeUs: nowUs };
    const isRunBehind = receipt - this.sentReceipts > 1;
    if (!isRunBehind || share - this.periodStart.share < FLOOD_START.share) return;
    this.periodStart = { share, timeUs: nowUs };
    // The members run on meanwhile, so all of this time is a stall.
    this.pace.holdFor(() => this.readFlood(), 0);
  }

  private async readFlood(): Promise<void> {
    const { output, id } = this;
    this.isFlooding = true;
    this.confirmUpTo(this.requestedReceipts);
    while (!output.hasAborted) {
      const before = output.shareOfLimit(id);
      await setTimeout(FLOOD_STEP.intervalMs);
      if (output.shareOfLimit(id) - before < FLOOD_STEP.share) break;
    }
    this.isFlooding = false;
  }

  private confirmUpTo(receipt: number): void {
    if (this.output.hasAborted) return;
    for (; this.sentReceipts < receipt; this.sentReceipts++) this.sendReceipt();
  }
}
