/** The commands with which an operator makes another NameNode the active one. */

import {
  type ClusterPlan,
  type HostPlan,
  type ShellCommand,
  sh,
} from '../../../core/plugin/index.ts';
import { ifActive, plannedKeys } from '../../hadoop-common/api.ts';
import { hasAutomaticFailover, ownNameserviceIds } from '../nameservices.ts';
import { asAdmin } from './admin.ts';
import { CONTROLLER, identityOf, peersOf, ROLE } from './peers.ts';

/** Each try of a failover can make the active NameNode step down, so it is not retried for long. */
const FAILOVER_LIMIT_MS = 60_000;

/** Commands that fail over from `host` to another NameNode; empty if no NameNode can take over. */
export function failoverFrom(host: HostPlan, cluster: ClusterPlan): ShellCommand[] {
  const { id = '', nameservice } = identityOf(host);
  const keys = plannedKeys(host);
  const hasControllers = hasAutomaticFailover(keys, nameservice);
  const peers = peersOf(host, cluster).filter(
    ({ roles }) => !hasControllers || roles.includes(CONTROLLER),
  );
  if (peers.length === 0) return [];
  const haadmin =
    ownNameserviceIds(keys).length > 1 ? sh`hdfs haadmin -ns ${nameservice!}` : sh`hdfs haadmin`;
  const stateOf = (other: string) => sh`${haadmin} -getServiceState ${other}`;
  const handOvers = peers.map((peer) => {
    const peerId = identityOf(peer).id!;
    // Without ZKFCs, uses manual transitions: `-failover` needs a fencing method, which may not be configured.
    const line = hasControllers
      ? sh`${haadmin} -failover ${id} ${peerId}`
      : sh`${haadmin} -transitionToStandby ${id} && ${haadmin} -transitionToActive ${peerId}`;
    // Of several peers, one may be an observer, which cannot take over.
    return peers.length > 1 ? sh`{ ${stateOf(peerId)} | grep -q standby && ${line}; }` : line;
  });
  const line = ifActive(
    stateOf(id),
    handOvers.reduce((first, next) => sh`${first} || ${next}`),
  );
  // Retried, because a newly started ZKFC refuses a failover until it has seen its NameNode healthy.
  const retry = {
    isRepeated: true,
    limitMs: FAILOVER_LIMIT_MS,
    shows: `${ROLE} on ${host.name} is not the active one`,
    otherwise: `Check that a ${ROLE} is active, and read the logs of the controllers.`,
  };
  return [{ ...asAdmin(line, host, cluster), ...(hasControllers && retry) }];
}
