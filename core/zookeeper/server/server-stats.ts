/**
 * The counters for `srvr`, `stat`, `mntr` and `cons`, of a server (`ServerStats`) or a connection.
 * Times are in milliseconds of the monotonic clock.
 */

import type { System } from '../../simulator/host/system.ts';
import type { RawJson } from '../../stdlib/java/index.ts';
import { roundedAverage, Summary } from '../metrics/summary.ts';

export class ServerStats {
  received = 0;
  sent = 0;
  authFailed = 0;
  readonly responses = new SizeStats();
  readonly latencies = new Summary('latency');
  private readonly startedMs: number;

  constructor(sys: System) {
    this.startedMs = sys.clock.monotonic();
  }

  /** Implements the four-letter word `srst`. */
  reset(): void {
    this.received = 0;
    this.sent = 0;
    this.latencies.reset();
    this.responses.reset();
  }

  uptimeMs(sys: System): number {
    return Math.floor(sys.clock.monotonic() - this.startedMs);
  }

  get averageLatency(): RawJson {
    return roundedAverage(this.latencies.sum, this.latencies.count);
  }
}

export class ConnectionStats {
  received = 0;
  sent = 0;
  /** The four-letter abbreviation of the last operation, or `NA` if there was none. */
  lastOperation = 'NA';
  /** -1 before the first request of the client. */
  lastCxid = -1;
  lastZxid = -1n;
  lastResponseMs = 0;
  lastLatencyMs = 0;
  readonly latencies = new Summary('latency');

  constructor(/** Wall clock. */ readonly establishedMs: number) {}

  /** Records a reply. The negative xids of pings and other internal packets are not stored. */
  answered(operation: string, cxid: number, zxid: bigint, startMs: number, endMs: number): void {
    if (cxid >= 0) this.lastCxid = cxid;
    this.lastZxid = zxid;
    this.lastOperation = operation;
    this.lastResponseMs = Math.floor(endMs);
    this.lastLatencyMs = Math.floor(endMs - startMs);
    this.latencies.add(this.lastLatencyMs);
  }

  /** The mean latency, rounded down as in ZooKeeper. */
  get averageLatencyMs(): number {
    const { count, sum } = this.latencies;
    return count === 0 ? 0 : Math.floor(sum / count);
  }
}

/** The last, minimum and maximum size in bytes; -1 if there is none yet. */
export class SizeStats {
  last = -1;
  min = -1;
  max = -1;

  add(size: number): void {
    this.last = size;
    if (this.min === -1 || size < this.min) this.min = size;
    if (size > this.max) this.max = size;
  }

  reset(): void {
    this.last = -1;
    this.min = -1;
    this.max = -1;
  }

  toString(): string {
    return `${this.last}/${this.min}/${this.max}`;
  }
}
