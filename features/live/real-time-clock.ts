/**
 * The clock of `quorate serve` and of real members: paces virtual time by the wall clock, and timestamps the inputs.
 *
 * A simulation normally jumps to its next event, which would expire a real client's session before it could send a
 * heartbeat. So after the setup (`begin`), `due` holds each event back until the wall clock reaches it. Even when the
 * simulation is busy, `due` yields to the event loop regularly, or the sockets in this thread would never be read.
 *
 * On a slow machine, virtual time falls behind. Catching up looks right, but after a 30 s stall the servers would run
 * through 30 s at once, hear from no client, and expire their sessions. So `updateHorizon` catches up at most 0.1 s,
 * and drops the rest of the lag by moving `origin`.
 *
 * Everything that comes from outside is an input: a connection, bytes, an end of stream, a reset, a client that stops
 * reading, a step, or the end of the run. `push` only queues it. `take` stamps it with the latest of the wall clock,
 * the time already executed and the previous stamp, so that no host gets a message in its past and inputs keep their
 * order. `take` drops excess lag first. Otherwise a heartbeat that arrived during the stall would be stamped 30 s ahead
 * of the hosts, and reach them after its session had expired.
 *
 * Once stamped, an input is an ordinary message. A run is thus a function of its scenario, seed and inputs, and a
 * recording of the inputs (`recording/`) replays to the same trace without sockets or a wall clock. The trace
 * includes a checksum of the bytes sent to each client. This holds only if nothing outside changes the simulation
 * except through `push`. `onInputs` records each batch before it takes effect, so an input that hangs the run is
 * recorded too.
 */

import type { WallClock } from '../../core/result/wall-clock.ts';
import type { Pacer } from '../../core/simulator/kernel/coordinator.ts';
import type { LaneMessage } from '../../core/simulator/kernel/message.ts';
import type { ExternalInput } from './recording/recording.ts';

// Saved before the simulation replaces the global clock and timers.
const now = performance.now.bind(performance);
const realSetImmediate = setImmediate;
const realSetTimeout = setTimeout;

/** Shorter waits are polled, because event loop timers fire up to a millisecond late. */
const POLLED_MICROS = 2_000;
const TIMER_SLACK_MICROS = 1_000;
/** While the simulation is busy, it yields to the event loop at this interval, so that sockets are serviced. */
const YIELD_INTERVAL_MS = 0.5;
/** If virtual time lags the wall clock by more than this, the excess lag is not caught up. */
const MAX_LAG_MICROS = 100_000;
/** A request to stop the run is noticed only between waits. */
export const MAX_WAIT_MS = 100;
/** Limits how far a host may run ahead before pacing begins, since inputs are timestamped after the furthest host. */
const MAX_AHEAD_MICROS = 1_000;
/** `wallClock` records the lag in steps of at least this size, which bounds their number. */
const MIN_LAG_STEP_MS = 10;
const NO_MESSAGES: readonly LaneMessage[] = [];

interface ClockListeners {
  /** Called before the event loop runs, to send buffered data. */
  onPause?(): void;
  /** Called with each batch of inputs before it takes effect. The recording keeps the order of these calls. */
  onInputs?(arrivals: readonly ExternalInput[], time: number): void;
}

export class RealTimeClock implements Pacer {
  horizon = Number.POSITIVE_INFINITY;
  /** The lag that was never caught up, in total. */
  lagUs = 0;
  /** The wall-clock time, in milliseconds, that corresponds to virtual time 0. Undefined until `begin` is called. */
  private origin: number | undefined;
  private readonly lags: WallClock['lags'][number][] = [];
  private arrived: ExternalInput[] = [];
  private sequence = 0;
  private latest = 0;
  private lastYieldAt = now();
  private wake: (() => void) | undefined;

  /** @param source the source id for input messages. Must differ from every lane number */
  constructor(
    private readonly source: number,
    private readonly listeners: ClockListeners = {},
  ) {}

  /** Starts pacing virtual time by the wall clock, from virtual time `at` (microseconds). Only the first call counts. */
  begin(at: number): void {
    this.origin ??= now() - at / 1_000;
  }

  /** Undefined until `begin` is called. Read it outside the simulation, which replaces `Date`. */
  get wallClock(): WallClock | undefined {
    if (this.origin === undefined) return undefined;

    const elapsedMs = now() - this.origin + this.lagUs / 1_000;
    const startEpochMs = Math.round(Date.now() - elapsedMs);
    const utcOffsetMinutes = 0 - new Date(startEpochMs).getTimezoneOffset();
    return { startEpochMs, utcOffsetMinutes, lags: this.lags };
  }

  push(arrival: ExternalInput): void {
    this.arrived.push(arrival);
    this.wake?.();
  }

  /** Stamps all further inputs later than `timeUs`, so that a client's request cannot overtake the fault before it. */
  stampAfter(timeUs: number): void {
    this.latest = Math.max(this.latest, timeUs + 1);
  }

  /** Returns the virtual time, in microseconds, that corresponds to the wall clock now. 0 until `begin` is called. */
  wall(): number {
    return this.origin === undefined ? 0 : Math.floor((now() - this.origin) * 1_000);
  }

  take(executed: number, next: number): readonly LaneMessage[] {
    if (this.arrived.length === 0) return NO_MESSAGES;
    // Drop any excess lag before timestamping. Otherwise later inputs would get earlier timestamps.
    this.updateHorizon(next);
    const time = Math.max(this.wall(), executed, this.latest);
    this.latest = time;
    const arrivals = this.arrived.splice(0);
    this.listeners.onInputs?.(arrivals, time);
    return arrivals.map((arrival) => inputToMessage(arrival, time, this.source, this.sequence++));
  }

  due(next: number): Promise<void> | undefined {
    const wall = this.updateHorizon(next);
    if (next > this.horizon) return this.pause(next - this.horizon);
    if (wall - this.lastYieldAt < YIELD_INTERVAL_MS) return undefined;
    return this.pause(0);
  }

  /** Updates the virtual time up to which the simulation may run. Returns the wall-clock time in milliseconds. */
  private updateHorizon(next: number): number {
    const wall = now();
    if (this.origin === undefined) {
      this.horizon = next + MAX_AHEAD_MICROS;
      return wall;
    }

    const micros = Math.floor((wall - this.origin) * 1_000);
    const excessLag = micros - next - MAX_LAG_MICROS;
    if (excessLag > 0) {
      this.origin += excessLag / 1_000;
      this.lagUs += excessLag;
      this.recordLag(next);
    }

    this.horizon = excessLag > 0 ? next + MAX_LAG_MICROS : micros;
    return wall;
  }

  private recordLag(atUs: number): void {
    const lagMs = Math.round(this.lagUs / 1_000);
    const recordedMs = this.lags.at(-1)?.lagMs ?? 0;
    if (lagMs - recordedMs >= MIN_LAG_STEP_MS) this.lags.push({ atMs: atUs / 1_000, lagMs });
  }

  /** Runs the event loop until an input arrives or the time has passed. */
  private pause(micros: number): Promise<void> {
    this.listeners.onPause?.();
    if (this.arrived.length > 0) return Promise.resolve();

    return new Promise((resolve) => {
      const resume = () => {
        this.wake = undefined;
        this.lastYieldAt = now();
        resolve();
      };

      if (micros < POLLED_MICROS) {
        realSetImmediate(resume);
        return;
      }

      const ms = Math.min((micros - TIMER_SLACK_MICROS) / 1_000, MAX_WAIT_MS);
      const timer = realSetTimeout(resume, ms);
      // Resume via `setImmediate`, so that inputs arriving together are handled as one batch.
      this.wake = () => {
        this.wake = undefined;
        clearTimeout(timer);
        realSetImmediate(resume);
      };
    });
  }
}

/** Converts an input to a message. A replay creates identical messages. */
export function inputToMessage(
  { to, body }: ExternalInput,
  time: number,
  source: number,
  sequence: number,
): LaneMessage {
  return { to, time, source, sequence, cause: undefined, body };
}
