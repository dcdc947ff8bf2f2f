/**
 * Retries the calls of a client with backoff. It gives up if the error is permanent, if no retry is left,
 * or if the next pause would end after the time limit.
 */

import type { System } from '../../../core/plugin/index.ts';
import { type Configuration, JAVA, JavaException } from '../../hadoop-common/api.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { DO_NOT_RETRY, HBASE_EXCEPTION as X } from '../protocols/exceptions.ts';

/** The backoff multipliers of `hbase.client.pause`, by attempt. */
const BACKOFF = [1, 2, 3, 5, 10, 20, 40, 100, 100, 100, 100, 200, 200];

/** Errors that this caller does not retry. The scanner errors are handled by `TableScanner`. */
const FINAL: readonly string[] = [
  ...Object.values(DO_NOT_RETRY),
  X.unknownScanner,
  X.scannerReset,
  X.outOfOrderScannerNext,
  JAVA.illegalArgument,
  JAVA.unsupported,
];

type Attempt<T> = (isRepeated: boolean) => Promise<T>;

export class RetryingCaller {
  constructor(
    private readonly sys: System,
    private readonly conf: Configuration,
  ) {}

  /** @throws JavaException the last error */
  call<T>(attempt: Attempt<T>): Promise<T> {
    const limitMs = this.conf.read(hbaseKeys['hbase.client.operation.timeout']);
    return this.repeat(attempt, limitMs, FINAL);
  }

  /** Like {@link call}, within the much shorter time limit of a scanner. */
  scan<T>(attempt: Attempt<T>): Promise<T> {
    const limitMs = this.conf.read(hbaseKeys['hbase.client.scanner.timeout.period']);
    return this.repeat(attempt, limitMs, FINAL);
  }

  /** `locateRegionInMeta` has no time limit, and also repeats what other calls take for final. */
  lookUp<T>(attempt: Attempt<T>): Promise<T> {
    return this.repeat(attempt, Infinity, [X.tableNotFound]);
  }

  private repeat<T>(attempt: Attempt<T>, limitMs: number, final: readonly string[]): Promise<T> {
    const { sys, conf } = this;
    const pauses = this.pauses(conf.read(hbaseKeys['hbase.client.retries.number']));
    const startMs = sys.clock.monotonic();

    const again = async (error: unknown): Promise<T> => {
      if (!(error instanceof JavaException) || final.includes(error.javaClass)) throw error;
      const { done, value: pauseMs } = pauses.next();
      if (done) throw error;
      const wouldTakeMs = sys.clock.monotonic() - startMs + pauseMs;
      if (wouldTakeMs <= limitMs) return sys.sleep(pauseMs).then(() => attempt(true).catch(again));
      const text = `callTimeout=${limitMs}, callDuration=${Math.round(wouldTakeMs)}: ${error.message}`;
      throw new JavaException(JAVA.socketTimeout, text);
    };

    return attempt(false).catch(again);
  }

  /** Yields the pauses in ms, each with up to 1% of jitter. */
  *pauses(count = Infinity): Generator<number> {
    const unitMs = this.conf.read(hbaseKeys['hbase.client.pause']);
    for (let at = 0; at < count; at++) {
      const ms = unitMs * (BACKOFF[at] ?? BACKOFF.at(-1)!);
      yield ms + this.sys.random('RpcRetryingCaller').int(0, Math.floor(ms / 100));
    }
  }
}
