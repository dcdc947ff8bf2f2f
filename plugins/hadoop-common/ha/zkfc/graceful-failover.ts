/**
 * `haadmin -failover` with controllers. The controller of the target bans all other services from the
 * election, the active one last, so that only the target can win. It lifts the bans after its attempt
 * to take over.
 */

import { JAVA, JavaException } from '../../../../core/stdlib/java/index.ts';
import { haCallTimeout } from '../call-limits.ts';
import type { HAContext } from '../ha-context.ts';
import { sameAddress } from '../ha-service-target.ts';
import type { Candidate, Takeover } from './candidate.ts';
import { ZKFC_LOG } from './controlled-service.ts';

/** The interval at which the failover checks whether it has timed out, and whether its target is healthy. */
const TICK_MS = 1_000;
/** How long the failover waits for an attempt to take over, beyond the ban. No key changes it. */
const TAKEOVER_MS = 60_000;

/** @throws JavaException ServiceFailedException, with the reason */
export async function gracefulFailover(context: HAContext, candidate: Candidate): Promise<void> {
  const { conf, log, sys } = context;
  const { target } = candidate.service;
  const refusal = (why: string) => new JavaException(JAVA.serviceFailed, why);
  const handicap = await candidate.handicap();
  if (handicap) throw refusal(`${target} ${handicap}. Cannot be failover target`);
  const active = await candidate.lockHolder();
  if (!active) throw refusal('No other node is currently active.');
  if (sameAddress(active, target)) {
    const text = `Local node ${target} is already active. No need to failover. Returning success.`;
    return log.info(ZKFC_LOG, text);
  }

  const { timeoutMs, key } = haCallTimeout(conf, 'stepDown');
  const banMs = 2 * timeoutMs;
  const patienceMs = banMs + TAKEOVER_MS;
  const endMs = sys.clock.monotonic() + patienceMs;
  const standbys = candidate.service.rivals().filter((rival) => !sameAddress(rival, active));
  const rivals = [...standbys, active];
  const ban = (rival: typeof active, millisToCede: number) =>
    rival.zkfcProxy({ timeoutMs: banMs, key }).cedeActive({ millisToCede });
  const isHealthy = () => candidate.lastHealth === 'SERVICE_HEALTHY';
  let result: Takeover | undefined;
  let wake = () => {};
  const watcher = (takeover: Takeover) => {
    result = takeover;
    wake();
  };
  candidate.watchers.add(watcher);
  try {
    for (const rival of rivals) {
      log.info(ZKFC_LOG, `Asking ${rival} to cede its active state for ${banMs}ms`);
      await ban(rival, banMs);
    }
    const tried = sys.promise<void>((resolve) => {
      wake = resolve;
    });
    while (!result && isHealthy() && sys.clock.monotonic() < endMs) {
      await sys.sleep(TICK_MS, tried);
    }
  } finally {
    candidate.watchers.delete(watcher);
  }

  if (!result && !isHealthy()) {
    throw refusal('Unable to become active. Service became unhealthy while trying to failover.');
  }
  if (!result) {
    log.warn(ZKFC_LOG, `${patienceMs}ms timeout elapsed waiting for an attempt to become active`);
    throw refusal(
      'Unable to become active. Local node did not get an opportunity to do so from ZooKeeper, or the local node took too long to transition to active.',
    );
  }
  for (const rival of rivals) await ban(rival, -1);
  if (!result.isActive) throw refusal(`Failed to become active. ${result.text}`);
  log.info(ZKFC_LOG, `Successfully became active. ${result.text}`);
}
