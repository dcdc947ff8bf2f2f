/**
 * The steps of an import: read the source, let the plugins complete its files, find the hosts, place
 * the daemons, and write a cluster file that the loader accepts.
 */

import { resolve } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { compact, unique } from '../../core/base/util/lists.ts';
import { type Assumption, outside, stated } from '../../core/plugin/declarations/assumption.ts';
import type { HostPlan, ImportSource, NamedHost } from '../../core/plugin/declarations/define.ts';
import { runningProducts } from '../../core/plugin/declarations/releases.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import { withAcceptedValues } from './accepted-values.ts';
import { describeAssumption } from './assumptions.ts';
import { addContainerOptions } from './container-options.ts';
import {
  correctHosts,
  isSettled,
  NO_CORRECTIONS,
  placedHosts,
  withoutCorrected,
} from './corrections.ts';
import { assumedDisk } from './disks.ts';
import { DraftLoader, ImportAborted } from './draft.ts';
import { accountForFiles, TrackedTexts } from './file-use.ts';
import {
  describeRelease,
  findReleases,
  unknownReleases,
  versionsByProduct,
} from './find-releases.ts';
import { collectGuesses } from './guesses.ts';
import { type DiscoveredHost, HostRegistry } from './hosts.ts';
import { CLUSTER_FILE, type ImportedCluster, type ImportProblems } from './imported.ts';
import { ImportInput } from './input.ts';
import { ConfLayers } from './layers.ts';
import { formatAddress, isUrl, parseAddresses } from './live/address.ts';
import { readRunningCluster, readSavedPages } from './live/running-cluster.ts';
import { NamedFiles } from './named-files.ts';
import { addNamedHosts, fullyQualifiedName, unmatchedAddresses } from './named-hosts.ts';
import { buildSourcePatch } from './patch.ts';
import { fillInPlaceholders } from './placeholders.ts';
import { RolePlacer } from './placement.ts';
import { choosePlugins } from './plugins.ts';
import { type Pod, withLostDirectories } from './pods.ts';
import { importRacks } from './racks.ts';
import { readSource } from './read-source.ts';
import { readSmallFiles, type SourceContents } from './reading.ts';
import { restartPoliciesOf } from './restart-policies.ts';
import { startCommands } from './scripts/project-scripts.ts';
import { withStartScripts } from './scripts/start-scripts.ts';
import { reportTooManyHosts } from './size.ts';
import { assumptionsAt, isStandIn, withTouched } from './stand-ins.ts';
import { PluginCatalog } from './systems.ts';
import { loadWithExplicitDaemons, loadWithImpliedRoles } from './write-cluster.ts';

/** The name of the host that is added for clients. */
const CLIENT = 'client';
const MANY_HOSTS = 1_000;

export interface ImportOptions {
  /** The folder for the cluster file. Default: the current one. */
  readonly into?: string;
  /** Absolute path -> a text that is read instead of the file. */
  readonly edited?: ReadonlyMap<string, string> | undefined;
  readonly corrections?: Corrections;
  /** The values of `--connect-to`. */
  readonly connectTo?: readonly string[] | undefined;
  /** Told each step for a cluster that is so large that it takes a while. */
  readonly onProgress?: ((step: string) => void) | undefined;
}

/**
 * Reads a folder, a file, or URLs that commas separate, as docs/import.md describes. Writes nothing.
 * @throws QuorateError if the input is invalid and the problem has no source location
 */
export async function importCluster(
  path: string,
  options: ImportOptions = {},
): Promise<ImportedCluster | ImportProblems> {
  const given = isUrl(path) ? parseAddresses(path) : undefined;
  const input = new ImportInput(given?.map(formatAddress).join(',') ?? path, options.edited);
  const systems = await PluginCatalog.load();
  try {
    const read = given
      ? await readRunningCluster(given, options.connectTo ?? [], systems)
      : ((await readSavedPages(input, systems)) ?? (await readFiles(input, systems)));
    const reading = read && withAcceptedValues(input, systems, read);
    if (reading && input.problems.length === 0)
      return await clusterOf(input, systems, reading, options);
  } catch (error) {
    if (error instanceof ImportAborted) return error.found;
    reportTooManyHosts(error, input);
  }
  return { problems: input.problems, sources: input.sources.texts };
}

async function readFiles(
  input: ImportInput,
  systems: PluginCatalog,
): Promise<SourceContents | undefined> {
  const written = readSource(input, systems);
  return (
    written && fillInPlaceholders(input, systems, await withStartScripts(input, systems, written))
  );
}

async function clusterOf(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
  options: ImportOptions,
): Promise<ImportedCluster> {
  const into = resolve(options.into ?? '.');
  const { corrections = NO_CORRECTIONS } = options;
  const texts = new TrackedTexts(readSmallFiles(input, reading));
  const plain = sourceOf(texts, reading);
  const found = findReleases(systems.plugins, reading, plain.texts);
  const simulated = { ...versionsByProduct(found), ...corrections.software };
  const sourceWithReleases = { ...plain, releases: simulated };
  const choice = choosePlugins(input.path, systems, reading, sourceWithReleases);
  const { loaded } = choice;
  const hosts = hostsOf(reading, systems, sourceWithReleases);
  const tell = (step: string) =>
    hosts.all.length >= MANY_HOSTS && options.onProgress?.(`${step} ${hosts.all.length} hosts`);
  tell('comparing the files of');
  const copies = reading.copies.filter(({ name }) => choice.files.has(name));
  const layers = new ConfLayers(input, systems, into, copies, hosts);
  const draft = new DraftLoader(input, choice, layers, into);

  const ofContainers = addContainerOptions(hosts.all, loaded, layers);
  const namedFiles = new NamedFiles(input, reading, hosts, loaded, systems);
  const written = await namedFiles.addTo(draft, sourceWithReleases);
  let files = written;
  for (const plugin of loaded) {
    const source = { ...sourceWithReleases, named: files.named };
    const missing = plugin.missingConf?.(files.anywhere, source.texts, source) ?? [];
    layers.assumed.push(...withTouched(missing, plugin, loaded));
    if (missing.some(({ conf }) => Object.keys(conf).length > 0)) files = await draft.files();
  }

  const source = { ...sourceWithReleases, named: files.named };
  const racked = loaded.flatMap(
    ({ importing }) => importing?.racks?.(files.anywhere, source) ?? [],
  );
  const joined = addNamedHosts(hosts, files.named, racked);
  correctHosts(hosts, corrections, 'address');
  // A host that a plugin has made up is not one that the files know by its address.
  const writtenNames = new Set(written.named.map(({ name }) => name));
  const isWritten = (name: string) => writtenNames.has(name) || isInTexts({ name }, source);
  const unmatched = unmatchedAddresses(
    hosts,
    unique(files.named.map(({ name }) => name)).filter(isWritten),
  );
  const standIns = layers.assumed.flatMap(({ affects }) =>
    affects?.verdicts === 'machine' ? affects.hosts : [],
  );
  tell('placing daemons on');
  const placement = new RolePlacer(loaded, hosts, source, written, files, standIns);
  checkNodeNames(hosts, files.named, placement);
  const [first, second] = placement.hosts;
  if (!first) throw new QuorateError('command-line/no-hosts-in-conf', { folder: input.path });
  const racks = await importRacks(placement.hosts, {
    input,
    texts,
    plugins: loaded,
    known: hosts,
    racked,
    isPublished: reading.usesRacks === true,
    corrections,
    filesOf: files.of,
  });
  layers.assumed.push(...racks.conf);
  for (const plugin of loaded) {
    const missing = plugin.importing?.complete?.(placement.cluster) ?? [];
    layers.assumed.push(...withTouched(missing, plugin, loaded));
  }

  const client = hosts.local && !second ? first.name : freeName(hosts);
  const placedRoles = placement.hosts.flatMap((host) => [...placement.rolesOf(host).keys()]);
  const running = runningProducts(loaded, placedRoles);
  const releases = found.filter(({ product }) => running.includes(product));
  const drafted = placement.cluster.hosts;
  const restarts = restartPoliciesOf(drafted, podsOf(placement, drafted, systems));
  const disk = corrections.hasDiskSize ? undefined : assumedDisk(loaded, drafted);
  const own: Assumption[] = [
    ...releases.map(describeRelease).map(stated),
    ...unknownReleases(
      running.filter((product) => !corrections.software[product.name]),
      releases,
      reading,
      plain.texts,
    ),
    ...(reading.assumptions ?? []),
    ...copies.flatMap(({ assumption }) => assumption ?? []),
    ...choice.assumptions.map(outside),
    ...ofContainers,
    ...namedFiles.assumptions,
    ...restarts.assumptions,
    ...(disk ? [disk.assumption] : []),
    ...joined,
    ...unmatched,
    ...placement.assumptions,
    ...racks.assumptions,
  ];
  const remarks = [...new Set(own.map(({ why }) => why))];
  const open = layers.assumed.filter((assumption) => !isSettled(assumption, corrections));
  const { assumed, guesses } = withoutCorrected(
    [...own, ...layers.assumed],
    collectGuesses(loaded, placement, open, () => startCommands(input, reading)),
    corrections,
  );
  const placed = {
    placement,
    client,
    remarks,
    software: versionsByProduct(releases),
    assumed,
    diskGb: disk?.capacityGb,
    startTimes: reading.startTimes,
    restartPolicies: restarts.policies,
  };
  tell('writing and validating a cluster file for');
  const byFiles = source.listsHosts
    ? undefined
    : await loadWithImpliedRoles(draft, placed, files, choice);
  const cluster = byFiles ?? (await loadWithExplicitDaemons(draft, placed));

  const names = [
    ...written.named.map(({ name }) => name),
    ...(reading.directories ?? []),
    ...standIns,
  ];
  const named = new Set(names.map((name) => hosts.find(name)));
  const clusterLines = cluster.files.get(CLUSTER_FILE)!.split('\n');
  const confirmed = placedHosts(corrections);
  const isGuessed = (host: DiscoveredHost) =>
    !confirmed.has(host.name) &&
    (host.machine ? host.machine.isGuessed === true : !named.has(host) && !isInTexts(host, source));
  const used = {
    paths: [
      ...(reading.documents ?? []),
      ...compact(copies.map(({ origin }) => origin)),
      ...layers.mountedPaths,
    ],
    texts: [
      ...cluster.loaded,
      ...texts.asked,
      ...layers.assumedTexts,
      ...racks.usedTexts,
      ...[...texts].filter(([name]) => releases.some(({ file }) => file === name)),
    ],
  };
  const sourceFiles = accountForFiles(input, systems, used);
  return {
    plan: cluster.plan,
    files: cluster.files,
    sourceFiles,
    usedPaths: sourceFiles.flatMap(({ path, use }) =>
      use === 'used' ? resolve(input.directory, path) : [],
    ),
    path: input.path,
    source: reading.source,
    saveCommands: reading.saveCommands ?? [],
    into,
    plugins: choice.listed,
    hosts: cluster.plan.hosts.map(({ name, roles }, at) => {
      const host = placement.hosts[at];
      if (!host) return { name, isGuessed: false, daemons: [] };
      const daemons = roles.map((role) => ({
        role,
        isGuessed: placement.rolesOf(host).get(role)! && !confirmed.has(name),
      }));
      return { name, ...(host.rack && { rack: host.rack }), isGuessed: isGuessed(host), daemons };
    }),
    pods: podsOf(placement, cluster.plan.hosts, systems),
    client,
    assumptions: [...new Set(assumed.map(describeAssumption))],
    assumed,
    guesses,
    sourceTexts: () => input.allTexts(),
    placeInSource(at) {
      const found = layers.locateInSource({ code: '', message: '', at }).at;
      const isDerived = layers.derived.has(found.file) && !reading.isPublished;
      return at.file === CLUSTER_FILE || isDerived ? undefined : found;
    },
    isAtStandIn: (at) => assumptionsAt(at, clusterLines, layers.assumed).some(isStandIn),
    isComposed: (at) =>
      assumptionsAt(at, clusterLines, layers.assumed).length > 0 ||
      (!reading.isPublished && layers.isComposed(at)),
    patch: (edits) => buildSourcePatch(input, systems, reading, edits),
  };
}

function podsOf(
  { hosts }: RolePlacer,
  plans: readonly HostPlan[],
  systems: PluginCatalog,
): Map<string, Pod> {
  const byName = new Map(plans.map((plan) => [plan.name, plan]));
  return new Map(
    hosts.flatMap(({ name, machine }) => {
      if (!machine?.pod) return [];
      const host = byName.get(name)!;
      const directories = host.roles.flatMap((role) =>
        systems.hints.flatMap(({ daemons }) => daemons?.[role]?.dataFolders?.(host) ?? []),
      );
      const mounts =
        machine.start?.containers.flatMap((container) =>
          container.isInit ? [] : container.mounts,
        ) ?? [];
      return [[name, withLostDirectories(machine.pod, directories, mounts)]];
    }),
  );
}

/** Builds the description of the source that plugins receive before any configuration file is loaded. */
function sourceOf(texts: ImportSource['texts'], reading: SourceContents): ImportSource {
  const { machines = [], software = [], isManaged = false, groups = new Map() } = reading;
  const listed = machines.map(
    ({ name, aliases = [], address, roles, likely = [], isExact, kind, start }) => ({
      names: [name, ...aliases, ...(address ? [address] : [])],
      shown: [...roles, ...likely],
      isExact,
      image: kind,
      variables: start?.variables,
    }),
  );
  return {
    texts,
    software,
    isManaged,
    groups,
    listed,
    listsHosts: listed.length > 0,
    named: [],
  };
}

/** Collects the hosts that the source lists, and those that have their own folder of configuration files. */
function hostsOf(
  { machines = [], directories = [], addresses = [], copies }: SourceContents,
  systems: PluginCatalog,
  { texts }: ImportSource,
): HostRegistry {
  const lines = addresses.map(({ name, address }) => `${address} ${name}`);
  const hosts = new HostRegistry([texts.get('hosts') ?? '', ...lines].join('\n'));
  for (const machine of machines) hosts.addMachine(machine);
  if (directories.length === 0) return hosts;
  const names = copies.flatMap((copy) => systems.hostNamesIn([copy]));
  for (const name of directories) hosts.add(fullyQualifiedName(name, names));
  return hosts;
}

/** Throws if the files name a node that host-network containers run on, since their assignment to nodes is unknown. */
function checkNodeNames(
  hosts: HostRegistry,
  named: readonly NamedHost[],
  placement: RolePlacer,
): void {
  const unknown = named.filter(({ name, role }) => {
    const host = hosts.find(name);
    const runsRole = (other: DiscoveredHost) =>
      other.machine?.hasNodeName && placement.rolesOf(other).has(role ?? '');
    return host && !host.machine && hosts.all.some(runsRole);
  });
  const names = [...new Set(unknown.map(({ name }) => name))];
  if (names.length > 0)
    throw new QuorateError('import/unknown-nodes', { names: formatList(names) });
}

/** Whether any file mentions the host, as a rack table does for workers. */
function isInTexts(
  { name, address = name }: Pick<DiscoveredHost, 'name' | 'address'>,
  { texts }: ImportSource,
): boolean {
  return [...texts.values()].some((text) => text.includes(name) || text.includes(address));
}

function freeName(hosts: HostRegistry): string {
  let name = CLIENT;
  while (hosts.find(name)) name = `test-${name}`;
  return name;
}
