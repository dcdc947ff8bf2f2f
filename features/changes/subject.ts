/** Builds the simulated cluster of a rehearsal: the old cluster, plus the hosts that the new one adds. */

import { QuorateError, throwAll } from '../../core/base/errors/quorate-error.ts';
import { groupBy } from '../../core/base/util/lists.ts';
import type { ClusterPlan, HostPlan } from '../../core/plugin/cluster-plan.ts';
import type { Prerequisite, SettingChange } from '../../core/plugin/declarations/procedure.ts';
import { UNUSED_VALUE } from '../../core/plugin/keys/configuration-keys.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { masterRoleQuorums } from '../../core/scenario/single-points.ts';
import { Secrets } from '../../report/redaction/secrets.ts';
import type { Pod } from '../import/index.ts';
import { ensureClientHost } from '../trials/client-host.ts';
import type { ClusterDraft } from '../trials/cluster-files.ts';
import { HostEquivalence, pickRepresentativeHosts } from '../trials/host-equivalence.ts';
import { TrialRunner } from '../trials/runner.ts';
import type { StartTimes } from '../trials/start-times.ts';
import type { UserCluster } from '../trials/target.ts';
import { requireDaemons } from '../trials/target.ts';
import { ClusterVariant, type VariantContext } from '../trials/variant.ts';
import { listDaemons, subtractDaemons } from './daemons.ts';
import { listOpaqueFiles, type OpaqueFile } from './opaque-files.ts';
import { listRenamedHosts, type RenamedHost, withOldNames } from './renamed-hosts.ts';
import { changesBetween, settingValue, withEdits } from './settings.ts';
import { listSoftwareChanges } from './software.ts';
import { compareSources, type SourceChanges } from './source-changes.ts';

/** The placeholder for the new value of a changed key that the simulation does not read. */
export const CHANGED_UNUSED_VALUE = `${UNUSED_VALUE}, changed`;

export interface RolloutClusters {
  readonly old: UserCluster;
  /** The new cluster. Undefined for a rolling restart. */
  readonly next: UserCluster | undefined;
  readonly variant: ClusterVariant;
  /** The cluster loaded from the files of `variant`. */
  readonly cluster: LoadedCluster;
  /** The state to roll out: the simulated hosts of the new cluster, with their daemons and configuration. */
  readonly target: ClusterPlan;
  /** The hosts of `target` with NEW's own files, as the operator has them at hand. */
  readonly staged: readonly HostPlan[];
  /** What differs between the user's files, before the import and the removal of unread values. */
  readonly sourceChanges: SourceChanges;
  /** The changed files that the simulation does not read, by the names under which `target` has them. */
  readonly opaqueFiles: ReadonlyMap<string, OpaqueFile>;
  readonly prerequisites: readonly Prerequisite[];
  /** The new cluster before its secrets were replaced. */
  readonly nextDraft: ClusterDraft;
  readonly client: string;
  readonly pods: ReadonlyMap<string, Pod>;
  readonly renamed: readonly RenamedHost[];
  /** Groups of workers that are not simulated. `like` is the simulated host that represents the group. */
  readonly leftOut: readonly { readonly like: string; readonly hosts: readonly string[] }[];
}

export interface RolloutClustersOptions {
  readonly startTimes: StartTimes;
  readonly allHosts: boolean;
  /** False if the user has a plan, which must meet its own prerequisites. */
  readonly isPlanned: boolean;
  /** True if the clusters are only compared, so that they need not run as one. */
  readonly allowsOtherSoftware?: boolean;
}

/**
 * Builds the start (`cluster`) and the goal (`target`) of a rollout. Hosts that the new cluster adds exist from the
 * start, but without daemons. Renamed hosts keep their old names.
 * @throws QuorateError assess/no-daemons, rehearse/unsupported
 */
export async function loadRolloutClusters(
  old: UserCluster,
  next: UserCluster | undefined,
  context: VariantContext,
  { startTimes, allHosts, isPlanned, allowsOtherSoftware }: RolloutClustersOptions,
): Promise<RolloutClusters> {
  const [from, to] = [old.cluster, (next ?? old).cluster];
  requireDaemons(old);
  requireDaemons(next ?? old);
  if (!allowsOtherSoftware) throwUnsupported(listSoftwareChanges(from, to));

  const renamed = listRenamedHosts(from.model.hosts, to.model.hosts);
  const { client, before, after } = withClients(
    withOldNames(from.model.hosts, renamed),
    withOldNames(to.model.hosts, renamed),
  );
  const leftOut = allHosts ? [] : workersToOmit(before, after, old);

  const skipped = new Set(leftOut.flatMap(({ hosts }) => hosts));
  const isSimulated = ({ name }: HostPlan) => !skipped.has(name);
  const hosts = initialHosts(before, after);

  const prerequisites = isPlanned ? listPrerequisites(from, to) : [];
  const edits = prerequisites.flatMap(({ keys = [] }) => keys);
  const waivers = [...to.waivers, ...from.waivers];
  const draftDefaults = { secrets: new Secrets(), edits, startTimes, waivers };
  const draft = { ...draftDefaults, original: from, hosts: hosts.filter(isSimulated) };
  const variant = new ClusterVariant(context, draft, '');
  const cluster = await variant.cluster();

  const nextDraft = { ...draftDefaults, original: to, hosts: after.filter(isSimulated) };
  const redacted = next ? await new ClusterVariant(context, nextDraft, 'new/').cluster() : cluster;
  const targetHosts = cluster.model.hosts.flatMap((host) => {
    const newHost = hostNamed(redacted.model.hosts, host.name);
    if (!newHost) return [];

    const oldConf = hostNamed(hosts, host.name)!.conf;
    const newConf = hostNamed(after, host.name)!.conf;
    const conf = markUnreadChanges(newHost.conf, changesBetween(oldConf, newConf, from.registry));
    return { ...host, roles: rolesAfter(host, newHost, old, next), conf };
  });

  const pods = new Map([...old.pods, ...(next?.pods ?? [])]);
  // The user's own scripts may have secrets, so their runs stay out of the record and the store.
  const runner = new TrialRunner(context.pool, '', context.root);
  const sourceChanges = await compareSources(old, next ?? old, runner);
  const opaque = isPlanned ? listOpaqueFiles(sourceChanges, cluster, targetHosts, pods) : [];

  return {
    old,
    next,
    variant,
    cluster,
    nextDraft,
    client,
    pods,
    leftOut,
    renamed,
    sourceChanges,
    prerequisites,
    target: {
      name: cluster.model.name,
      hosts: targetHosts.map((host) => withOpaqueFiles(host, opaque)),
    },
    staged: redacted.model.hosts,
    opaqueFiles: new Map(opaque.map((file) => [file.name, file])),
  };
}

/** Returns the old hosts, and the added ones without their daemons. */
function initialHosts(before: readonly HostPlan[], after: readonly HostPlan[]): HostPlan[] {
  const added = after.filter((host) => host.roles.length > 0 && !hostNamed(before, host.name));
  return withFreeAddresses([...before, ...added.map((host) => ({ ...host, roles: [] }))]);
}

/**
 * Redaction gives an unread key the same placeholder on both sides, which would hide its change. So the new side gets
 * a different placeholder.
 */
function markUnreadChanges(
  redacted: HostPlan['conf'],
  changes: readonly SettingChange[],
): HostPlan['conf'] {
  const edits = changes
    .filter((change) => change.key && settingValue(redacted, change) === UNUSED_VALUE)
    .map((change) => ({ ...change, after: CHANGED_UNUSED_VALUE }));
  return withEdits(redacted, edits);
}

function withOpaqueFiles(host: HostPlan, files: readonly OpaqueFile[]): HostPlan {
  const entries = files
    .filter((file) => file.hosts.includes(host.name))
    .map(({ name, path }) => [name, { name, path, text: 'changed', keys: {} }]);
  return { ...host, conf: { ...host.conf, ...Object.fromEntries(entries) } };
}

function listPrerequisites(from: LoadedCluster, to: LoadedCluster): Prerequisite[] {
  const running = new Set(from.model.hosts.flatMap(({ roles }) => roles));
  return from.registry.plugins
    .flatMap(({ procedures = {} }) => Object.entries(procedures))
    .flatMap(([role, { needs }]) => (running.has(role) && needs?.(from.model, to.model)) || []);
}

/** Returns the host's roles after the rollout. A master stays put if its host was only guessed in both clusters. */
function rolesAfter(host: HostPlan, newHost: HostPlan, old: UserCluster, next = old): string[] {
  const masters = masterRoleQuorums(old.cluster.registry.plugins);
  const guessedHosts = ({ hosts }: UserCluster, role: string) =>
    hosts.flatMap(({ name, daemons }) =>
      daemons.some((daemon) => daemon.role === role && daemon.isGuessed) ? name : [],
    );
  return [...new Set([...newHost.roles, ...host.roles])].filter((role) => {
    const [oldGuesses, newGuesses] = [guessedHosts(old, role), guessedHosts(next, role)];
    const isWanted = newHost.roles.includes(role);
    if (!masters.has(role) || oldGuesses.length !== newGuesses.length) return isWanted;
    return oldGuesses.includes(host.name) || (isWanted && !newGuesses.includes(host.name));
  });
}

export function daemonChanges({ cluster, target }: RolloutClusters) {
  const [before, after] = [listDaemons(cluster.model.hosts), listDaemons(target.hosts)];
  return { added: subtractDaemons(after, before), removed: subtractDaemons(before, after) };
}

/** @throws QuorateError rehearse/unsupported if `changes` is not empty */
export function throwUnsupported(changes: readonly { what: string; why: string }[]): void {
  throwAll(changes.map(({ what, why }) => new QuorateError('rehearse/unsupported', { what, why })));
}

export function hostNamed(hosts: readonly HostPlan[], name: string): HostPlan | undefined {
  return hosts.find((host) => host.name === name);
}

/** Picks a client host without daemons in either cluster. In the returned `after`, it has the new client files. */
function withClients(old: readonly HostPlan[], next: readonly HostPlan[]) {
  const isSpare = ({ name, roles }: HostPlan) =>
    roles.length === 0 && Boolean(hostNamed(next, name)?.roles.length);
  const { client, everyHost } = ensureClientHost(old.filter((host) => !isSpare(host)));
  const before = [...everyHost, ...old.filter(isSpare)];
  if (hostNamed(next, client)) return { client, before, after: next };
  const nextWithClient = ensureClientHost(next);
  const { conf } = hostNamed(nextWithClient.everyHost, nextWithClient.client)!;
  const clientHost = { ...hostNamed(before, client)!, conf, roles: [] };
  return { client, before, after: withFreeAddresses([...next, clientHost]) };
}

/** Reassigns duplicate addresses, which occur because the two clusters number their hosts separately. */
function withFreeAddresses(hosts: readonly HostPlan[]): HostPlan[] {
  const taken = new Set<string>();
  return hosts.map((host, at) => {
    // 198.18.0.0/15 is reserved for benchmarks. The host's index makes each replacement distinct.
    const address = taken.has(host.address) ? `198.18.${at >> 7}.${(at % 128) + 1}` : host.address;
    taken.add(address);
    return { ...host, address };
  });
}

/** Returns the workers to omit. From each group that is equivalent in both clusters, only a few are kept. */
function workersToOmit(
  before: readonly HostPlan[],
  after: readonly HostPlan[],
  { cluster, hosts }: UserCluster,
): RolloutClusters['leftOut'] {
  // User-defined stages may refer to any host, so keep all hosts.
  if ([...cluster.stages.values()].some(({ at }) => at)) return [];

  const racks = new Map(hosts.map(({ name, rack }) => [name, rack]));
  return groupEquivalentWorkers(before, after, cluster).flatMap((group) => {
    const kept = pickRepresentativeHosts(group, (name) => racks.get(name));
    const omitted = group.filter((host) => !kept.includes(host)).map(({ name }) => name);
    return omitted.length > 0 ? { like: kept[0]!.name, hosts: omitted } : [];
  });
}

/** Groups the hosts that have daemons, but no master in either cluster. */
function groupEquivalentWorkers(
  before: readonly HostPlan[],
  after: readonly HostPlan[],
  { registry: { plugins } }: LoadedCluster,
): HostPlan[][] {
  const sides = [before, after].map((hosts) => ({
    byName: indexByName(hosts),
    equivalence: new HostEquivalence(hosts, plugins),
  }));

  const masters = masterRoleQuorums(plugins);
  const workers = [...indexByName([...after, ...before]).values()].filter(({ name }) => {
    const roles = sides.flatMap(({ byName }) => byName.get(name)?.roles ?? []);
    return roles.length > 0 && !roles.some((role) => masters.has(role));
  });

  return groupBy(workers, ({ name }) =>
    sides
      .map(({ byName, equivalence }) => byName.has(name) && equivalence.of(byName.get(name)!))
      .join(),
  );
}

function indexByName(hosts: readonly HostPlan[]): Map<string, HostPlan> {
  return new Map(hosts.map((host) => [host.name, host]));
}
