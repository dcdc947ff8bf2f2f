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
  X.retriesExhausted,
  X.unknownScanner,
  X.scannerReset,
  X.outOfOrderScannerNext,
  JAVA.illegalArgument,
  JAVA.unsupported,
];

export class RetryingCaller {
  constructor(
    private readonly sys: System,
    private readonly conf: Configuration,
  ) {}

  /** @throws JavaException the last error */
  call<T>(attempt: (isRepeated: boolean) => Promise<T>): Promise<T> {
    const { sys, conf } = this;
    const pauses = this.pauses(conf.read(hbaseKeys['hbase.client.retries.number']));
    const limitMs = conf.read(hbaseKeys['hbase.client.operation.timeout']);
    const startMs = sys.clock.monotonic();
    const repeat = async (error: unknown): Promise<T> => {
      if (!(error instanceof JavaException) || FINAL.includes(error.javaClass)) throw error;
      const { done, value: pauseMs } = pauses.next();
      if (done) throw error;
      const wouldTakeMs = sys.clock.monotonic() - startMs + pauseMs;
      if (wouldTakeMs <= limitMs) return sys.sleep(pauseMs).then(() => attempt(true).catch(repeat));
      const text = `callTimeout=${limitMs}, callDuration=${Math.round(wouldTakeMs)}: ${error.message}`;
      throw new JavaException(JAVA.socketTimeout, text);
    };
    return attempt(false).catch(repeat);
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
