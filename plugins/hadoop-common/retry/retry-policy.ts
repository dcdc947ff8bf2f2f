/** `RetryPolicies`: what a client does after a failed call. Limits come from the service's keys. */

import { JAVA, type JavaException } from '../../../core/java/index.ts';
import type { System } from '../../../core/plugin/index.ts';
import { SASL_EXCEPTION } from '../ipc/sasl.ts';

export interface Attempts {
  readonly retries: number;
  readonly failovers: number;
}

export type RetryAction =
  | { readonly decision: 'fail' }
  | { readonly decision: 'retry' | 'failover'; readonly delayMs: number };

export type RetryPolicy = (error: JavaException, attempts: Attempts) => RetryAction;

export interface FailoverLimits {
  readonly maxFailovers: number;
  /** Retries without failover. */
  readonly maxRetries: number;
  readonly sleepBaseMs: number;
  readonly sleepMaxMs: number;
}

/** Errors after which the call was certainly not executed. */
const NOT_EXECUTED: readonly string[] = [
  JAVA.connect,
  JAVA.eof,
  JAVA.noRoute,
  JAVA.unknownHost,
  JAVA.standby,
  JAVA.connectTimeout,
];

/** Who may not do something, or has no ticket, may not do it on another server either. */
export function isDenied({ rootClass }: JavaException): boolean {
  return rootClass === JAVA.accessControl || rootClass === SASL_EXCEPTION;
}

/** `RetryPolicies.failoverOnNetworkException`. All modelled methods can be retried safely. */
export function failoverOnNetworkException(sys: System, limits: FailoverLimits): RetryPolicy {
  const { maxFailovers, maxRetries, sleepBaseMs, sleepMaxMs } = limits;
  const random = sys.random('RetryPolicies');
  /** No delay at first, then exponential backoff with a random factor from 0.5 to 1.5. */
  const pause = (times: number): number => {
    if (times === 0) return 0;
    const limit = Math.min(sleepBaseMs * 2 ** times, sleepMaxMs);
    return Math.floor(limit * (0.5 + random.int(0, 999_999) / 1_000_000));
  };
  return (error, { retries, failovers }) => {
    if (failovers >= maxFailovers || retries - failovers > maxRetries) return { decision: 'fail' };
    // A connection error reported by the server itself is a valid response.
    if (error.remote ? error.javaClass === JAVA.standby : NOT_EXECUTED.includes(error.javaClass)) {
      return { decision: 'failover', delayMs: pause(failovers) };
    }
    if (error.javaClass === JAVA.retriable) return { decision: 'retry', delayMs: pause(retries) };
    if (error.remote || isDenied(error)) return { decision: 'fail' };
    return { decision: 'failover', delayMs: pause(retries) };
  };
}
