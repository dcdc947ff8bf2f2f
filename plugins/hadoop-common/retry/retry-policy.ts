/** `RetryPolicies`: what a client does after a failed call. Limits come from the service's keys. */

import type { System } from '../../../core/plugin/index.ts';
import { JAVA, type JavaException } from '../../../core/stdlib/java/index.ts';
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
  /** The keys that set the two counts, if any do. */
  readonly keys?: { readonly failovers: string; readonly retries?: string };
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

/** Whether access was denied or the login failed. Another server would refuse the call too. */
export function isDenied({ rootClass }: JavaException): boolean {
  return rootClass === JAVA.accessControl || rootClass === SASL_EXCEPTION;
}

/**
 * The retry action for each kind of failure. `growsWith` names the counter with which the pause doubles.
 * An interrupted call may have been executed, but is retried because all modelled methods are safe to repeat.
 */
const ACTIONS = {
  notExecuted: { decision: 'failover', growsWith: 'failovers' },
  interrupted: { decision: 'failover', growsWith: 'retries' },
  tooEarly: { decision: 'retry', growsWith: 'retries' },
  refused: undefined,
} as const;

export const OBSERVER_RETRY_ON_ACTIVE = 'org.apache.hadoop.ipc.ObserverRetryOnActiveException';

/** Whether it is a `StandbyException`, or the subclass with which an observer sends a client on. */
export function isFromStandby({ javaClass }: JavaException): boolean {
  return javaClass === JAVA.standby || javaClass === OBSERVER_RETRY_ON_ACTIVE;
}

/** Whether the error is a server's final answer, which no other attempt would change. */
export function isFinalAnswer(error: JavaException): boolean {
  return kindOf(error) === 'refused';
}

function kindOf(error: JavaException): keyof typeof ACTIONS {
  const { javaClass, remote } = error;
  if (javaClass === JAVA.retriable) return 'tooEarly';
  // An exception from the server is a final answer even if it is a connection error. Only a standby causes failover.
  if (remote) return isFromStandby(error) ? 'notExecuted' : 'refused';
  if (NOT_EXECUTED.includes(javaClass)) return 'notExecuted';
  return isDenied(error) ? 'refused' : 'interrupted';
}

/** Returns the failover policy. The first retry is immediate; later pauses back off with ±50% jitter. */
export function failoverOnNetworkException(sys: System, limits: FailoverLimits): RetryPolicy {
  const random = sys.random('RetryPolicies');

  const giveUp = (key: string | undefined, count: number): RetryAction => {
    if (key) sys.ranOut(key, count);
    return { decision: 'fail' };
  };

  return (error, attempts) => {
    const remedy = ACTIONS[kindOf(error)];
    const inPlace = attempts.retries - attempts.failovers;
    if (!remedy) return { decision: 'fail' };
    if (attempts.failovers >= limits.maxFailovers)
      return giveUp(limits.keys?.failovers, limits.maxFailovers);
    if (inPlace > limits.maxRetries) return giveUp(limits.keys?.retries, limits.maxRetries);

    const doublings = attempts[remedy.growsWith];
    const lengthMs = Math.min(limits.sleepBaseMs * 2 ** doublings, limits.sleepMaxMs);
    const factor = doublings > 0 ? 0.5 + random.int(0, 999_999) / 1_000_000 : 0;
    return { decision: remedy.decision, delayMs: Math.floor(lengthMs * factor) };
  };
}
