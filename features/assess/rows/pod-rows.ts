/** Builds the "pod is replaced" failures, for clusters whose hosts are pods or containers. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { sortByDependencies, startCommand } from '../../../core/scenario/validate/start-roles.ts';
import {
  describeFolderDoubts,
  type Pod,
  podDataLossSteps,
  podReplacementFault,
} from '../../import/index.ts';

/** The default of `terminationGracePeriodSeconds`. */
const GRACE_PERIOD = '30s';
/** The time between the termination of the old pod and the start of its replacement. */
const GONE_MS = 20_000;

/**
 * Returns the steps that replace a pod: its daemons get SIGTERM, as after `kubectl delete pod`, and later restart.
 *
 * A row has one `fault`, which scenarios.ts names `failure`. Here it stops the daemons, and `followUp` does the rest.
 */
export function podReplacementSteps(plan: HostPlan, pod: Pod, registry: Registry) {
  const { name: host, roles: hostRoles } = plan;
  const rolesInStartOrder = sortByDependencies(registry.plugins).flatMap(({ roles = {} }) =>
    Object.keys(roles),
  );
  const roles = rolesInStartOrder.filter((role) => hostRoles.includes(role));

  const daemons = roles.map((role) => `each ${role}`);
  const process = daemons.length === 1 ? daemons[0]! : daemons;
  const unreadyMs = GONE_MS + (pod.readiness?.initialDelayMs ?? 0);
  const unresolvableUntilReady = {
    fault: 'unresolvable',
    host,
    for: formatDuration(unreadyMs * 1_000),
  };

  const startCommandOf = (role: string) =>
    startCommand(role, registry.roles.get(role)!.definition, { hosts: [plan] });
  const followUpWith = (lossSteps: readonly object[]) => [
    ...lossSteps,
    ...(pod.resolvesWhenReady ? [unresolvableUntilReady] : []),
    { ...podReplacementFault(host, pod), for: formatDuration(GONE_MS * 1_000), as: 'gone' },
    { wait: 'gone' },
    ...roles.map((role) => ({ host, run: startCommandOf(role), exit: 'any' })),
  ];
  return {
    fault: { fault: 'stop', process, host, timeout: GRACE_PERIOD },
    followUp: followUpWith(podDataLossSteps(host, pod)),
    ...(pod.lostFolders && { followUpWithoutLoss: followUpWith([]) }),
  };
}

/** Equal for pods that lose the same kinds of folders. The paths may differ, since they can contain the host's name. */
export function lossSignature(pod: Pod | undefined): string {
  const lost = pod?.folders?.filter(({ fate }) => fate === 'lost') ?? [];
  return lost.map(({ role, property }) => `${role} ${property?.key}`).join();
}

export function podAssumptions(
  hosts: readonly HostPlan[],
  pods: ReadonlyMap<string, Pod>,
): string[] {
  const servers = hosts.filter(({ name, roles }) => roles.length > 0 && pods.has(name));
  if (servers.length === 0) return [];

  const { kind } = pods.get(servers[0]!.name)!;
  const volume = kind === 'pod' ? 'persistent volume' : 'volume';
  const probeNote =
    kind === 'pod'
      ? ' Its readiness probe is not simulated here, but is in `quorate rehearse`.'
      : '';

  return [
    `A replaced ${kind} returns after ${GONE_MS / 1_000} s with the same name and ${volume}s.${probeNote}`,
    "JVMs cache an address for 30 s, unless the simulated files override that. An image's `java.security` file is not read.",
    ...describeFolderDoubts(pods),
  ];
}
