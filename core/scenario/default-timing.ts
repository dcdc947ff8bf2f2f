/**
 * The timing that a simulated run has unless its files or settings state another. A cluster that is seconds old and
 * restarts its daemons at once would pass scenarios that a real one fails.
 */

import { mapValues, omit } from '../base/util/records.ts';
import type { HostPlan } from '../plugin/cluster-plan.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import { formatDurationRange } from '../plugin/values/duration.ts';
import type { ClusterModel } from './cluster-model.ts';
import type { UptimeSetting } from './uptime.ts';

type RestartTimes = ClusterModel['startup'];

/** Starts after the JVM's DNS cache of 30 s has expired, and spans the NameNode's five-minute scan for dead DataNodes. */
const UPTIME = { min: 35_000_000, max: 335_000_000 };

/** A JVM starts in about 1 s on an idle machine, and took up to 8 s on a busy one. */
const JVM_RESTART_TIME = { minMs: 1_000, maxMs: 8_000 };

export const DEFAULT_TIMING = {
  /** Stands in for the `uptime` of the configuration file. */
  uptime(): UptimeSetting | undefined {
    return { range: UPTIME, overrides: false };
  },

  /** For the roles that run in a JVM, unless their plugin already declares a slower start. */
  restartTimes(hosts: readonly HostPlan[], registry: Registry): RestartTimes {
    const isQuickJvm = (role: string) => {
      const { jvm, startup } = registry.roles.get(role)?.definition ?? {};
      return jvm === true && (startup?.maxMs ?? 0) < JVM_RESTART_TIME.maxMs;
    };

    const roles = hosts.flatMap((host) => host.roles).filter(isQuickJvm);
    return Object.fromEntries(roles.map((role) => [role, JVM_RESTART_TIME]));
  },
};

/** Returns the cluster with only the restart times that its files state. */
export function withoutDefaultRestartTimes(cluster: ClusterModel): ClusterModel {
  if (!cluster.defaultRestartTimes) return cluster;

  const { restartTimes = {}, defaultRestartTimes, ...rest } = cluster;
  const stated = omit(restartTimes, Object.keys(defaultRestartTimes));
  return { ...rest, ...(Object.keys(stated).length > 0 && { restartTimes: stated }) };
}

export function withStatedTiming<T extends { readonly model: ClusterModel }>(cluster: T): T {
  const model = withoutDefaultRestartTimes(cluster.model);
  return model === cluster.model ? cluster : { ...cluster, model };
}

/** The value of `restart-times` that states the cluster's default ranges. Undefined if it has none. */
export function formatDefaultRestartTimes({ defaultRestartTimes }: ClusterModel) {
  return (
    defaultRestartTimes &&
    mapValues(defaultRestartTimes, ({ minMs, maxMs }) =>
      formatDurationRange({ min: minMs * 1_000, max: maxMs * 1_000 }),
    )
  );
}
