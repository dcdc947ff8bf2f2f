/**
 * For each daemon and each property, the longest wait that ended before its timeout. The trace has only the timeouts that
 * expired, but a failure report also says which of them a brief fault has stayed below.
 */

import type { Process } from '../process/process.ts';
import type { TimerOrigin } from '../system.ts';
import { describeTimeout, type Timeout } from './timeout.ts';

export type EndedWait = Timeout & { readonly fromUs: number; readonly toUs: number };

export interface CancelledTimer {
  readonly origin: TimerOrigin;
  readonly ms: number;
  readonly fromUs: number;
  readonly toUs: number;
}

/** Shorter waits are ordinary work. */
const MIN_WAIT_US = 1_000_000;

export class LongestWaits {
  private readonly waits = new Map<string, EndedWait>();

  add({ program, pid }: Process, { origin, ms, fromUs, toUs }: CancelledTimer): void {
    if (toUs - fromUs < MIN_WAIT_US || program.kind !== 'role' || !origin.key) return;

    const name = `${program.name} ${origin.key}`;
    const longest = this.waits.get(name);
    if (!longest || toUs - fromUs > longest.toUs - longest.fromUs)
      this.waits.set(name, { ...describeTimeout(origin, ms, pid), fromUs, toUs });
  }

  get records(): EndedWait[] {
    return [...this.waits.values()];
  }
}
