/** Derives a cluster's nameservices and NameNode hosts from its planned configuration. */

import type { ClusterPlan, HostPlan } from '../../core/plugin/index.ts';
import { asAccount } from '../../core/plugin/internal.ts';
import {
  commaSeparatedItems,
  daemonUserOf,
  plannedHosts,
  plannedKeys,
} from '../hadoop-common/api.ts';
import { HDFS_FILES, hdfsKeys } from './keys/index.ts';
import {
  hasAutomaticFailover,
  nameNodeAddress,
  nameNodeIds,
  orUnsuffixed,
  ownNameserviceIds,
  plannedHostMatcher,
} from './nameservices.ts';

function runsNameNode({ roles }: HostPlan): boolean {
  return roles.includes('NameNode');
}

/** The host whose files show how clients reach HDFS. */
export function clientHostOf({ hosts }: ClusterPlan): HostPlan {
  return hosts.findLast(({ roles }) => roles.length === 0) ?? hosts[0]!;
}

/** The HDFS superuser: the user that runs the NameNodes and owns the root directory. */
export function superuserOf({ hosts }: ClusterPlan): string {
  const first = hosts.find(runsNameNode);
  return first ? daemonUserOf(first, 'HDFS_NAMENODE_USER') : 'root';
}

/** Runs an administrator's command as the superuser if the cluster has service accounts. */
export function asHdfs(cluster: ClusterPlan, command: string): string {
  return asAccount(cluster, superuserOf(cluster), command);
}

/** Each nameservice with the ids of its NameNodes, once for every host that configures it. */
export function nameservicesByHost(cluster: ClusterPlan) {
  return plannedHosts(cluster, HDFS_FILES).flatMap((planned) =>
    commaSeparatedItems(planned.get(hdfsKeys['dfs.nameservices'])).map((nameservice) => {
      const ids = commaSeparatedItems(planned.get(hdfsKeys['dfs.ha.namenodes'], nameservice));
      return { planned, nameservice, ids };
    }),
  );
}

/** Like {@link nameservicesByHost}, without the nameservices of other clusters. */
export function ownNameservicesByHost(cluster: ClusterPlan) {
  return nameservicesByHost(cluster).filter(({ planned, nameservice }) =>
    ownNameserviceIds(plannedKeys(planned.host, HDFS_FILES)).includes(nameservice),
  );
}

/** A nameservice and its NameNodes in the order of their ids. */
export interface PlannedNameservice {
  /** Undefined for a single NameNode without a nameservice. */
  readonly id: string | undefined;
  readonly isAutomatic: boolean;
  readonly nameNodes: readonly { readonly id: string | undefined; readonly host: string }[];
}

/** Returns the cluster's nameservices, as configured on the first NameNode host. */
export function plannedNameservices({ hosts }: ClusterPlan): readonly PlannedNameservice[] {
  const first = hosts.find(runsNameNode);
  if (!first) return [];

  const conf = plannedKeys(first, HDFS_FILES);
  return orUnsuffixed(ownNameserviceIds(conf)).map((id) => ({
    id,
    isAutomatic: hasAutomaticFailover(conf, id),
    nameNodes: orUnsuffixed(nameNodeIds(conf, id)).flatMap((nameNodeId) => {
      const address = nameNodeAddress(conf, id, nameNodeId);
      const host = hosts.find(
        (plan) => address && runsNameNode(plan) && plannedHostMatcher(plan)(address.host),
      );
      return host ? [{ id: nameNodeId, host: host.name }] : [];
    }),
  }));
}
