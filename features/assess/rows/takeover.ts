/** Finds when a service had a leader again. Its slowest client may wait much longer. */

import type { RunOutput } from '../../run/pool/run-pool.ts';
import { daemonSpans, processesAt } from '../../trials/measurements.ts';
import type { TestedService } from '../../trials/services.ts';
import type { Cell } from '../assessment.ts';
import type { Injection } from './failures.ts';
import { faultTimeMs } from './outcome.ts';

/** Empty if the fault hit no leader of the service, or if no other host took its place. */
export function findTakeover(
  { plugin }: TestedService,
  injection: Injection,
  { result, chart }: RunOutput,
): Pick<Cell, 'takeover'> {
  const faultMs = faultTimeMs(result);
  if (faultMs === undefined) return {};

  const isHit = (host: string) => injection.hosts.some(({ name }) => name === host);
  const lostLeaders = processesAt(chart, faultMs - 1).filter(
    ({ host, role, standing }) => standing === 'leads' && isHit(host) && plugin.roles?.[role],
  );

  const successors = daemonSpans(chart).filter(
    ({ host, standing, fromMs }) => standing === 'leads' && !isHit(host) && fromMs >= faultMs,
  );
  const takeovers = lostLeaders.map(({ role }) => {
    const startsMs = successors.filter((span) => span.role === role).map(({ fromMs }) => fromMs);
    return { role, afterMs: Math.round(Math.min(...startsMs) - faultMs) };
  });
  if (takeovers.some(({ afterMs }) => afterMs === Infinity)) return {};

  // Report the slowest role, since a failover controller wins its election before its server is ready.
  const [takeover] = takeovers.sort((a, b) => b.afterMs - a.afterMs);
  return takeover ? { takeover } : {};
}
