/**
 * Records when Quorate could not keep up with the wall clock.
 *
 * A stall has two effects. While it lasts, Quorate observes nothing. And if an event was due meanwhile, virtual time
 * waits for it, so the members get more time than the timeline says: that part is the stall's lag. A stall of 1 s in
 * the middle of an idle `wait: 30s` has no lag, but the same stall under a workload is nearly all lag.
 *
 * Virtual time also waits for Quorate's own work, such as remounting a disk. That is no stall. The event loop is free
 * during such work, so a timer that fires late still shows a stall that falls into it.
 */

import type { Hold } from '../../../core/result/wall-clock.ts';
import { MAX_WAIT_MS, type RealTimeClock } from '../../live/real-time-clock.ts';

// Saved before the simulation replaces the global timers.
const realSetInterval = setInterval;
const realClearInterval = clearInterval;

/** A healthy run reads the clock at least this often. */
const READING_INTERVAL_US = MAX_WAIT_MS * 1_000;
/** A reading that is less late than this is ordinary scheduling. */
const TOLERANCE_US = 100_000;
/** Shorter work is not worth a correction of the times of day. */
const MIN_HOLD_US = 5_000;

export interface Stall {
  /** In virtual time, which stands still for the length of `lagUs`. */
  readonly fromUs: number;
  readonly toUs: number;
  /** By the wall clock. */
  readonly durationUs: number;
  readonly lagUs: number;
}

export class StallMeter {
  private stalls: Stall[] = [];
  readonly holds: Hold[] = [];
  private lastReadingUs = 0;
  private lastSample = { virtualUs: 0, lagUs: 0 };
  /** Both count from the last sample. */
  private blindUs = 0;
  private workUs = 0;

  constructor(private readonly clock: Pick<RealTimeClock, 'wall' | 'lagUs'>) {}

  /** Returns the list that gets the stalls from now until the next call. They are in order, and do not overlap. */
  startNewList(): readonly Stall[] {
    this.stalls = [];
    return this.stalls;
  }

  /** Call each time that the clock has been paced. `nextUs` is the time of the next event. */
  sample(nextUs: number): void {
    this.readClock();
    const { clock, blindUs, workUs, lastSample } = this;
    const virtualUs = clock.wall();

    const droppedUs = clock.lagUs - lastSample.lagUs;
    // A stall in the middle of Quorate's own work has made that work take longer.
    const ownLagUs = Math.max(0, Math.min(workUs, droppedUs - blindUs));
    const lagUs = droppedUs - ownLagUs;
    const durationUs = Math.max(blindUs, lagUs);
    const fromUs = Math.min(lastSample.virtualUs, nextUs);
    if (durationUs > 0) this.add({ fromUs, toUs: virtualUs, durationUs, lagUs });

    this.lastSample = { virtualUs, lagUs: clock.lagUs };
    this.blindUs = 0;
    this.workUs = 0;
  }

  /** @param allowanceUs if the work takes longer than this, the rest counts as a stall */
  async duringOwnWork(
    atUs: number,
    work: () => Promise<void>,
    allowanceUs = Infinity,
  ): Promise<void> {
    const startUs = this.elapsedUs;
    const timer = realSetInterval(() => this.readClock(), MAX_WAIT_MS / 2);
    try {
      await work();
    } finally {
      realClearInterval(timer);
    }

    const doneUs = this.elapsedUs;
    this.workUs += Math.min(doneUs - startUs, allowanceUs);
    if (startUs > 0 && doneUs - startUs >= MIN_HOLD_US)
      this.holds.push({ atMs: atUs / 1_000, untilMs: Math.round(doneUs / 1_000) });
  }

  /** 0 until the first real process has started. */
  private get elapsedUs(): number {
    return this.clock.wall() + this.clock.lagUs;
  }

  private readClock(): void {
    const { elapsedUs, lastReadingUs } = this;
    const lateUs = elapsedUs - lastReadingUs - READING_INTERVAL_US;
    if (lastReadingUs > 0 && lateUs > TOLERANCE_US) this.blindUs += lateUs;
    this.lastReadingUs = elapsedUs;
  }

  /** An overloaded simulation falls behind in many small steps, which count as one stall. */
  private add(stall: Stall): void {
    const last = this.stalls.at(-1);
    if (!last || last.toUs < stall.fromUs) return void this.stalls.push(stall);

    this.stalls[this.stalls.length - 1] = {
      fromUs: last.fromUs,
      toUs: Math.max(last.toUs, stall.toUs),
      durationUs: last.durationUs + stall.durationUs,
      lagUs: last.lagUs + stall.lagUs,
    };
  }
}
