/** Paces a run with real processes: by the wall clock, except that virtual time waits while a member starts or a fault takes effect. */

import type { Pacer } from '../../../core/simulator/kernel/coordinator.ts';
import type { LaneMessage } from '../../../core/simulator/kernel/message.ts';
import { withoutTraps } from '../../../core/workers/traps.ts';
import type { RealTimeClock } from '../../live/real-time-clock.ts';
import { cgroupThrottledUs } from '../../run/pool/machine-resources.ts';
import { StallMeter } from '../stalls/meter.ts';
import { ThrottleMeter } from '../stalls/throttling.ts';

/** The inputs of one window are traced together. Spreading those of a flood over many windows keeps memory flat. */
const FLOOD_SPACING_US = 50;

export class ProcessPacer implements Pacer {
  readonly meter: StallMeter;
  readonly throttling: ThrottleMeter;
  private readonly tasks: { readonly work: () => Promise<void>; readonly allowanceUs: number }[] =
    [];
  /**
   * The `afterInputs` callbacks, oldest first. The next `take` sets `inputUs` to the time of the last input to wait
   * for.
   */
  private readonly waiters: { readonly onHandled: () => void; inputUs?: number }[] = [];
  /** The bodies of the inputs that are part of a flood. */
  readonly floodInputs = new WeakSet<object>();
  private lastInputUs = 0;
  private executedUs = 0;

  constructor(private readonly clock: RealTimeClock) {
    this.meter = new StallMeter(clock);
    this.throttling = new ThrottleMeter(clock, () => withoutTraps(cgroupThrottledUs));
  }

  get horizon(): number {
    return this.clock.horizon;
  }

  /**
   * Runs `work` before the next window, so that no later step meets a process that has not got its signal yet.
   * @param allowanceUs how much of its time is Quorate's own, and so no stall
   */
  holdFor(work: () => Promise<void>, allowanceUs = Infinity): void {
    this.tasks.push({ work, allowanceUs });
  }

  /** Calls back when the simulation has handled all inputs that have arrived so far. */
  afterInputs(onHandled: () => void): void {
    this.waiters.push({ onHandled });
  }

  /** Gives each input a time of its own. At equal times, the lines of two processes would be ordered by their hosts. */
  take(executed: number, next: number): readonly LaneMessage[] {
    const { waiters } = this;
    this.executedUs = executed;
    // An input has been handled once the next event is later than it. A waiter without a time is not due yet.
    while ((waiters[0]?.inputUs ?? next) < next) waiters.shift()!.onHandled();
    const inputs = this.clock.take(executed, next).map((message) => {
      const spacingUs = this.floodInputs.has(message.body as object) ? FLOOD_SPACING_US : 1;
      this.lastInputUs = Math.max(this.lastInputUs + spacingUs, message.time);
      return { ...message, time: this.lastInputUs };
    });
    for (const waiter of waiters) waiter.inputUs ??= this.lastInputUs;
    return inputs;
  }

  due(next: number): Promise<void> | undefined {
    const task = this.tasks.shift();
    if (task) return this.meter.duringOwnWork(this.executedUs, task.work, task.allowanceUs);

    const pause = this.clock.due(next);
    this.meter.sample(next);
    this.throttling.sample();
    return pause;
  }
}
