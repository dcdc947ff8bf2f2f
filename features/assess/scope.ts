/** Which hosts of a cluster are simulated, and which of its services are measured. */

import { groupBy } from '../../core/base/util/lists.ts';
import type { HostPlan, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { masterRoleQuorums } from '../../core/scenario/single-points.ts';
import { Secrets } from '../../report/redaction/secrets.ts';
import { ensureClientHost } from '../trials/client-host.ts';
import type { ClusterDraft } from '../trials/cluster-files.ts';
import { HostEquivalence, pickRepresentativeHosts } from '../trials/host-equivalence.ts';
import { isPluginDeployed, listServices, serviceNameOf } from '../trials/services.ts';
import type { StartTimes } from '../trials/start-times.ts';
import type { UserCluster } from '../trials/target.ts';
import type { ClusterLayout } from './rows/failures.ts';
import { lossSignature } from './rows/pod-rows.ts';

export interface SimulatedCluster {
  readonly draft: ClusterDraft;
  readonly layout: Omit<ClusterLayout, 'leaders'>;
  /** Says which hosts are omitted. */
  readonly assumptions: readonly string[];
}

/** Adds a host for the clients if necessary, and omits most of the equivalent workers. */
export function chooseSimulatedCluster(
  target: UserCluster,
  { allHosts, startTimes }: { readonly allHosts: boolean; readonly startTimes: StartTimes },
): SimulatedCluster {
  const { model, registry } = target.cluster;
  const rackOf = (host: string) => target.hosts.find(({ name }) => name === host)?.rack;
  const { client, everyHost } = ensureClientHost(model.hosts);
  const equivalence = new HostEquivalence(everyHost, registry.plugins, model.restartPolicies);
  const { leftOut, assumptions } = fewerHosts(target, equivalence, rackOf, allHosts);
  const hosts = everyHost.filter(({ name }) => !leftOut.has(name));
  const draft: ClusterDraft = {
    original: target.cluster,
    hosts,
    secrets: new Secrets(),
    edits: [],
    startTimes,
    restartPolicies: model.restartPolicies,
  };

  const layout = {
    cluster: { name: model.name, hosts },
    everyHost,
    client,
    registry,
    equivalence,
    rackOf,
    pods: target.pods,
    assumed: target.assumed,
    masters: [...masterRoleQuorums(registry.plugins).keys()],
  };
  return { draft, layout, assumptions };
}

/** Keeps only a few of many equivalent workers. Keeps all if the user defined stages, which may name any host. */
function fewerHosts(
  { cluster, pods }: UserCluster,
  equivalence: HostEquivalence,
  rackOf: (host: string) => string | undefined,
  allHosts: boolean,
) {
  const masters = masterRoleQuorums(cluster.registry.plugins);
  const keepsAll = allHosts || [...cluster.stages.values()].some(({ at }) => at);
  const workers = cluster.model.hosts.filter(
    ({ roles }) => !keepsAll && roles.length > 0 && !roles.some((role) => masters.has(role)),
  );

  const leftOut = new Set<string>();
  const kindOf = (host: HostPlan) => equivalence.of(host) + lossSignature(pods.get(host.name));
  const assumptions = groupBy(workers, kindOf).flatMap((group) => {
    const representatives = pickRepresentativeHosts(group, rackOf);
    if (representatives.length === group.length) return [];
    for (const host of group) if (!representatives.includes(host)) leftOut.add(host.name);
    return `Only ${representatives.length} of the ${group.length} hosts similar to ${representatives[0]!.name} are simulated (use \`--all-hosts\` for all). Delays that grow with the number of hosts or the amount of data are not measured.`;
  });
  return { leftOut, assumptions };
}

/** The names of the services that can have a limit. */
export function deployedServices({ model, registry }: LoadedCluster): string[] {
  const served = listServices(registry.plugins, model).map(({ plugin }) => plugin);
  return [...new Set([...served, ...pluginsWithMasters({ model, registry })].map(serviceNameOf))];
}

export function pluginsWithMasters({
  model,
  registry,
}: Pick<LoadedCluster, 'model' | 'registry'>): PluginDefinition[] {
  return registry.plugins.filter(
    (plugin) => isPluginDeployed(plugin, model) && masterRoleQuorums([plugin]).size > 0,
  );
}

export function unmeasuredServiceNotes({ cluster }: UserCluster): string[] {
  const served = listServices(cluster.registry.plugins, cluster.model).map(({ plugin }) => plugin);
  const idle = pluginsWithMasters(cluster).filter((plugin) => !served.includes(plugin));
  if (idle.length === 0) return [];
  const names = formatList(idle.map(serviceNameOf));
  return [`${names} has no workload, so only failovers and invariants are checked.`];
}
