/**
 * A client's pings and read time-outs. The client pings after being idle for a third of the session time-out,
 * and drops the connection after receiving nothing for two thirds of it. While connecting, each
 * server gets an equal share of the time-out.
 */
import { msg } from '../../base/errors/message.ts';
import type { AwaitedPeer, System, Timer } from '../../simulator/host/system.ts';

/** Pings are sent at least every 10 s, and up to 1 s early so that the second ping is not missed. */
const PING_INTERVAL_MAX_MS = 10_000;
const PING_MARGIN_MS = 1000;
/**
 * Skip a ping that is due this close to the read time-out. The second unanswered ping is due one round trip before
 * the time-out, but the Java client wakes up too late to send it.
 */
const OVERSLEEP_MS = 3;

export interface LivenessHandlers {
  server(): AwaitedPeer | readonly AwaitedPeer[];
  ping(): void;
  /** Called when no packet arrived in time. */
  timedOut(silentMs: number): void;
}

export class Liveness {
  private readTimeoutMs = 0;
  /** Time from the last sent packet to the next ping; undefined while connecting. */
  private pingMs: number | undefined;
  private sentMs = 0;
  private receivedMs = 0;
  private timer: Timer | undefined;

  constructor(
    private readonly sys: System,
    private readonly handlers: LivenessHandlers,
  ) {}

  /** Starts the time-out for establishing a connection or session. */
  connecting(timeoutMs: number): void {
    this.readTimeoutMs = timeoutMs;
    this.pingMs = undefined;
    this.receivedMs = this.now();
    this.sentMs = this.receivedMs;
    this.arm();
  }

  /** Starts pinging once the session is established. `readTimeoutMs` is two thirds of the session time-out. */
  established(readTimeoutMs: number): void {
    this.readTimeoutMs = readTimeoutMs;
    this.pingMs = Math.trunc(readTimeoutMs / 2);
    this.arm();
  }

  sent(): void {
    this.sentMs = this.now();
  }

  received(): void {
    this.receivedMs = this.now();
    this.pingIfDue();
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.pingMs = undefined;
  }

  private now(): number {
    return this.sys.clock.monotonic();
  }

  /** The elapsed time, rounded to microseconds like the clock so that float error cannot hide a time-out. */
  private since(momentMs: number): number {
    return Math.round((this.now() - momentMs) * 1000) / 1000;
  }

  private arm(): void {
    this.timer?.cancel();
    const silent = this.receivedMs + this.readTimeoutMs;
    const due = Math.min(silent, this.sentMs + (this.pingMs ?? this.readTimeoutMs));
    this.timer = this.sys.timer(Math.max(0, due - this.now()), () => this.fire());
  }

  private fire(): void {
    if (this.since(this.receivedMs) < this.readTimeoutMs) {
      const leftMs = this.readTimeoutMs - this.since(this.receivedMs);
      if (leftMs <= OVERSLEEP_MS) this.timer = this.sys.timer(leftMs, () => this.fire());
      else {
        this.pingIfDue();
        this.arm();
      }
      return;
    }

    // Report the time-out through a new labelled timer, so that the trace shows only time-outs that fired.
    const established = this.pingMs !== undefined;
    const label = established ? 'no packet from the server' : 'no session from the server';
    const key = established ? 'sessionTimeout * 2/3' : 'sessionTimeout / servers';
    const origin = {
      label,
      description: established
        ? msg`[awaits-server] a packet from the server`
        : msg`[awaits-session] a session from the server`,
      key,
      limitMs: this.readTimeoutMs,
      awaits: this.handlers.server(),
    };

    this.timer = this.sys.timer(
      0,
      () => this.handlers.timedOut(this.since(this.receivedMs)),
      origin,
    );
  }

  private pingIfDue(): void {
    if (this.pingMs === undefined) return;
    const idle = this.since(this.sentMs);
    const margin = idle > PING_MARGIN_MS ? PING_MARGIN_MS : 0;
    if (idle + margin >= this.pingMs || idle > PING_INTERVAL_MAX_MS) this.handlers.ping();
  }
}
