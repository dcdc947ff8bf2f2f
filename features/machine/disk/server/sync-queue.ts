/**
 * The calls that wait for the device: fsync and rename, one at a time, as in the simulation.
 *
 * The kernel does not let a process die while the file server has one of its calls, not even by SIGKILL. It only sends
 * an interrupt, and does so for any signal, once. An fsync must not fail because of a harmless signal, such as those
 * with which Go preempts its threads. So an interrupt only starts a watch on the caller, and the call is given up when
 * SIGKILL is pending. Linux sets that signal on every thread of a process that is to die, whatever the cause.
 */

import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import type { DeviceFaults } from '../../../../core/simulator/host/disk/faults.ts';

export const WATCH_INTERVAL_MS = 5;
/** The processes are killed right after a halt. A call that is left by then has no thread that can be watched, as with AIO. */
const MAX_HALT_MS = 2_000;
/** The longest delay that a timer accepts. */
const MAX_TIMER_MS = 2 ** 31 - 1;
const SIGKILL_MASK = 1n << BigInt(constants.signals.SIGKILL - 1);

export interface WaitingCall {
  /** The kernel's id of the request. */
  readonly unique: bigint;
  readonly threadId: number;
  complete(hasFailed: boolean): void;
  /** The call has no effect, and its caller is about to die. */
  abandon(): void;
}

export class SyncQueue {
  /** The device works on the first. */
  private calls: WaitingCall[] = [];
  private readonly interrupted = new Set<WaitingCall>();
  private workTimer: NodeJS.Timeout | undefined;
  private watchTimer: NodeJS.Timeout | undefined;
  /** Set from the start of a power failure until its end. */
  private haltTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly faults: DeviceFaults,
    private readonly drawDurationUs: () => number,
  ) {}

  get isHalted(): boolean {
    return this.haltTimer !== undefined;
  }

  /** Whether nothing waits for a timer. */
  get isIdle(): boolean {
    return this.calls.length === 0 && !this.isHalted;
  }

  add(call: WaitingCall): void {
    this.calls.push(call);
    this.advance();
  }

  /** Call whenever the faults have changed. */
  advance(): void {
    while (this.calls.length > 0 && !this.workTimer && !this.isBlocked) {
      const durationMs = Math.min(this.drawDurationUs() / 1_000, MAX_TIMER_MS);
      if (durationMs === 0) this.completeFirst();
      else this.workTimer = setTimeout(() => this.onWorkDone(), durationMs);
    }
  }

  interrupt(unique: bigint): void {
    const call = this.calls.find((waiting) => waiting.unique === unique);
    if (!call) return;
    this.interrupted.add(call);
    this.watchTimer ??= setInterval(() => this.abandonCallsOfDying(), WATCH_INTERVAL_MS);
  }

  halt(): void {
    this.haltTimer ??= setInterval(() => this.abandon(this.calls), MAX_HALT_MS);
  }

  /** Ends a halt. No call survives it. */
  reset(): void {
    clearInterval(this.haltTimer);
    this.haltTimer = undefined;
    this.abandon(this.calls);
  }

  private get isBlocked(): boolean {
    return this.isHalted || this.faults.has('hung');
  }

  private onWorkDone(): void {
    this.workTimer = undefined;
    if (!this.isBlocked) this.completeFirst();
    this.advance();
  }

  private completeFirst(): void {
    const call = this.calls.shift()!;
    this.interrupted.delete(call);
    call.complete(this.faults.has('failing'));
  }

  private abandonCallsOfDying(): void {
    this.abandon([...this.interrupted].filter(({ threadId }) => isDying(threadId)));
    if (this.interrupted.size > 0) return;

    clearInterval(this.watchTimer);
    this.watchTimer = undefined;
  }

  private abandon(calls: readonly WaitingCall[]): void {
    if (calls.includes(this.calls[0]!)) {
      clearTimeout(this.workTimer);
      this.workTimer = undefined;
    }
    this.calls = this.calls.filter((call) => !calls.includes(call));

    for (const call of calls) {
      this.interrupted.delete(call);
      call.abandon();
    }
    this.advance();
  }
}

export function isDying(threadId: number): boolean {
  try {
    const status = readFileSync(`/proc/${threadId}/status`, 'utf8');
    const [, pending = '0'] = /^SigPnd:\s*(\w+)/m.exec(status) ?? [];
    return (BigInt(`0x${pending}`) & SIGKILL_MASK) !== 0n;
  } catch {
    return false;
  }
}
