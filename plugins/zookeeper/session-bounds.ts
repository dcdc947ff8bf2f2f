/** The session time-outs that the servers of a cluster grant. The keys of their clients name this as `cappedBy`. */

import type { ClusterPlan, HostPlan } from '../../core/plugin/index.ts';
import { serverHosts, zooCfgKeys } from './zoo-cfg.ts';

/** What becomes of a time that is out of bounds. */
export interface Cap {
  readonly grantedMs: number;
  /** Who changes it and why, as a clause. */
  readonly reason: string;
  readonly fix: string;
}

const DEFAULT_TICK_MS = 3_000;

/** Undefined if some server grants this time, or may. */
export function capOfSession(askedMs: number, cluster: ClusterPlan): Cap | undefined {
  const servers = serverHosts(cluster).map(boundsOf);
  if (servers.length === 0) return undefined;

  const leastMs = Math.min(...servers.map((bounds) => bounds.leastMs));
  const mostMs = Math.max(...servers.map((bounds) => bounds.mostMs));
  if (askedMs > mostMs) {
    return {
      grantedMs: mostMs,
      reason: 'ZooKeeper grants at most `maxSessionTimeout`, by default 20 times `tickTime`',
      fix: `Request ${mostMs} ms or less, or raise \`maxSessionTimeout\` in \`zoo.cfg\`. That also delays the failover of every other client that requests more.`,
    };
  }

  if (askedMs < leastMs) {
    return {
      grantedMs: leastMs,
      reason: 'ZooKeeper grants at least `minSessionTimeout`, by default 2 times `tickTime`',
      fix: `Request ${leastMs} ms or more. A shorter session may expire during a garbage collection pause.`,
    };
  }
  return undefined;
}

/** NaN if `tickTime` is needed and is no number. */
function boundsOf(server: HostPlan) {
  const { tickTime = DEFAULT_TICK_MS, minSessionTimeout, maxSessionTimeout } = zooCfgKeys(server);
  const orTicks = (text: string | undefined, ticks: number) =>
    Number(text) > 0 ? Number(text) : ticks * Number(tickTime);
  return { leastMs: orTicks(minSessionTimeout, 2), mostMs: orTicks(maxSessionTimeout, 20) };
}
