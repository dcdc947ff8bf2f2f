/** `RetryProxy`, `RetryInvocationHandler`: all attempts of a call have the same call id. */

import type { System } from '../../../core/plugin/index.ts';
import { JavaException } from '../../../core/stdlib/java/index.ts';
import { type RpcClient, remoteOf } from '../ipc/rpc-client.ts';
import type { Remote } from '../ipc/types.ts';
import { loggerOf } from '../log/logger.ts';
import {
  describeException,
  type FailoverProxyProvider,
  MultiException,
  type ProxyInfo,
} from './failover-proxy-provider.ts';
import type { Attempts, RetryAction, RetryPolicy } from './retry-policy.ts';

/** `RetryProxy.create` */
export function retryProxy<P>(
  sys: System,
  rpc: RpcClient,
  provider: FailoverProxyProvider<P>,
  policy: RetryPolicy,
): Remote<P> {
  /** The servers that have already failed. A server's first failure is not logged. */
  const failedBefore = new Set<string>();
  let hasSucceeded = false;
  /** Counts failovers, so that calls that fail concurrently cause only one failover. */
  let failoverCount = 0;

  const note = (
    { name, className }: ProxyInfo<P>,
    method: string,
    action: Exclude<RetryAction, { decision: 'fail' }>,
    { retries, failovers }: Attempts,
    thrown: unknown,
  ): void => {
    const isSilent = !failedBefore.has(name) && !hasSucceeded;
    failedBefore.add(name);
    if (isSilent) return;

    const after = failovers > 0 ? ` after ${failovers} failover attempts` : '';
    const what = action.decision === 'failover' ? 'Trying to failover' : 'Retrying';
    const text =
      thrown instanceof MultiException
        ? `MultiException[${thrown.message}]`
        : describeException(thrown as JavaException);

    const when = action.delayMs > 0 ? `after sleeping for ${action.delayMs}ms.` : 'immediately.';
    loggerOf(sys).info(
      'retry.RetryInvocationHandler',
      `${text}, while invoking ${className}.${method} over ${name}${after}. ${what} ${when} Current retry count: ${retries}.`,
    );
  };

  return remoteOf<P>(async (method, params) => {
    const callId = rpc.nextCallId();
    for (let retries = 0, failovers = 0; ; retries++) {
      const info = provider.getProxy();
      const expected = failoverCount;
      try {
        const call = info.proxy[method as keyof P] as (params: unknown) => Promise<unknown>;
        const result = await rpc.withCallId(callId, retries, () => call(params));
        hasSucceeded = true;
        return result;
      } catch (thrown) {
        const attempts = { retries, failovers };
        const { action, error } = decide(thrown, (exception) => policy(exception, attempts));
        if (action.decision === 'fail') throw error;
        note(info, method, action, attempts, thrown);
        await sys.sleep(action.delayMs);
        if (action.decision === 'retry') continue;
        failovers++;
        if (failoverCount !== expected) continue;
        failoverCount++;
        provider.performFailover();
      }
    }
  });
}

/** `RetryInfo.newRetryInfo`: of several exceptions, uses the one most likely to allow a retry. */
function decide(
  thrown: unknown,
  policy: (error: JavaException) => RetryAction,
): { readonly action: RetryAction; readonly error: JavaException } {
  if (thrown instanceof JavaException) return { action: policy(thrown), error: thrown };
  if (!(thrown instanceof MultiException)) throw thrown;
  const options = thrown.causes.map((error) => ({ action: policy(error), error }));
  const rank = ({ action }: (typeof options)[number]) =>
    ['failover', 'retry', 'fail'].indexOf(action.decision);
  return options.toSorted((a, b) => rank(a) - rank(b))[0]!;
}
