/** The first steps of an import: choose the plugins, complete the files, find the hosts, and place the daemons. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { unique } from '../../core/base/util/lists.ts';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { ImportSource, NamedHost, RackedHost } from '../../core/plugin/declarations/define.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import type { ImportInput } from '../source-files/input.ts';
import { addContainerOptions } from './container-options.ts';
import { correctHosts } from './corrections.ts';
import { type DraftHostFiles, DraftLoader } from './draft.ts';
import { TrackedTexts } from './file-use.ts';
import { type FoundRelease, findReleases, versionsByProduct } from './find-releases.ts';
import { type DiscoveredHost, HostRegistry } from './hosts.ts';
import { ConfLayers } from './layers.ts';
import { NamedFiles } from './named-files.ts';
import { addNamedHosts, fullyQualifiedName, isInTexts, unmatchedAddresses } from './named-hosts.ts';
import { RolePlacer } from './placement.ts';
import { choosePlugins } from './plugins.ts';
import { type ImportedRacks, importRacks } from './racks.ts';
import { readSmallFiles, type SourceContents } from './reading.ts';
import { withTouched } from './stand-ins.ts';
import type { PluginCatalog } from './systems.ts';

const MANY_HOSTS = 1_000;

export interface ImportRequest {
  readonly input: ImportInput;
  readonly systems: PluginCatalog;
  readonly reading: SourceContents;
  /** The absolute path of the directory for the cluster file. */
  readonly into: string;
  readonly corrections: Corrections;
  readonly onProgress: ((step: string) => void) | undefined;
}

/** What all steps share. They add to `hosts` and to the layers of `draft`. */
export interface ImportContext extends ImportRequest {
  readonly texts: TrackedTexts;
  readonly releases: readonly FoundRelease[];
  readonly source: ImportSource;
  /** The configuration files of the chosen plugins. */
  readonly copies: SourceContents['copies'];
  readonly hosts: HostRegistry;
  readonly draft: DraftLoader;
  announce(step: string): void;
}

export interface ImportedFiles {
  /** The user's files. */
  readonly written: DraftHostFiles;
  /** The same files, with what the plugins assume. */
  readonly completed: DraftHostFiles;
  readonly assumptions: readonly Assumption[];
}

export interface Layout {
  readonly placement: RolePlacer;
  readonly racks: ImportedRacks;
  /** The simulated hosts that stand in for a machine with several servers. */
  readonly standIns: readonly string[];
  readonly client: string;
  readonly assumptions: readonly Assumption[];
}

/** The name of the host that is added for clients. */
const CLIENT = 'client';

export function beginImport(request: ImportRequest): ImportContext {
  const { input, systems, reading, into, corrections, onProgress } = request;
  const texts = new TrackedTexts(readSmallFiles(input, reading));
  const releases = findReleases(input, systems.plugins, reading, texts);
  const simulatedReleases = { ...versionsByProduct(releases), ...corrections.software };
  const source = { ...sourceOf(texts, reading), releases: simulatedReleases };
  const choice = choosePlugins(input.path, systems, reading, source);
  const hosts = hostsOf(reading, systems, source);
  const announce = (step: string) => {
    if (hosts.all.length >= MANY_HOSTS) onProgress?.(`${step} ${hosts.all.length} hosts`);
  };
  announce('comparing the files of');

  const copies = reading.copies.filter(({ name }) => choice.files.has(name));
  const layers = new ConfLayers(input, systems, into, copies, hosts);
  const draft = new DraftLoader(input, choice, layers, into);
  return { ...request, texts, releases, source, copies, hosts, draft, announce };
}

/**
 * Adds the containers' Java options, the files that the configuration refers to, and the keys that plugins assume. The
 * files are reloaded whenever a plugin adds to them, so each plugin sees the additions of those before it.
 */
export async function completeFiles(context: ImportContext): Promise<ImportedFiles> {
  const { input, systems, reading, hosts, draft } = context;
  const { layers } = draft;
  const { loaded } = draft.choice;
  const containerAssumptions = addContainerOptions(hosts.all, loaded, layers);
  const namedFiles = new NamedFiles(input, reading, hosts, loaded, systems);
  const usersFiles = await namedFiles.addTo(draft, context.source);

  let completed = usersFiles;
  for (const plugin of loaded) {
    const source = { ...context.source, named: completed.named };
    const missing = plugin.missingConf?.(completed.anywhere, source.texts, source) ?? [];
    layers.assumed.push(...withTouched(missing, plugin, loaded));
    if (missing.some(({ conf }) => Object.keys(conf).length > 0)) completed = await draft.files();
  }
  return {
    written: usersFiles,
    completed,
    assumptions: [...containerAssumptions, ...namedFiles.assumptions],
  };
}

export async function placeDaemons(context: ImportContext, files: ImportedFiles): Promise<Layout> {
  const { input, reading, texts, hosts, corrections, draft } = context;
  const { written, completed } = files;
  const { layers } = draft;
  const { loaded } = draft.choice;
  const source = { ...context.source, named: completed.named };
  const rackedHosts = loaded.flatMap(
    ({ importing }) => importing?.racks?.(completed.anywhere, source) ?? [],
  );
  const hostAssumptions = findHosts(context, files, rackedHosts);
  const standIns = layers.assumed.flatMap(({ affects }) =>
    affects?.verdicts === 'machine' ? affects.hosts : [],
  );

  context.announce('placing daemons on');
  const onlyStarted = reading.unstarted !== undefined;
  const placement = new RolePlacer(
    loaded,
    hosts,
    source,
    written,
    completed,
    standIns,
    onlyStarted,
  );
  checkNodeNames(hosts, completed.named, placement);
  const [firstHost, secondHost] = placement.hosts;
  if (!firstHost) throw new QuorateError('command-line/no-hosts-in-conf', { folder: input.path });

  const racks = await importRacks(placement.hosts, {
    input,
    texts,
    plugins: loaded,
    known: hosts,
    racked: rackedHosts,
    isPublished: reading.usesRacks === true,
    corrections,
    filesOf: completed.of,
  });
  layers.assumed.push(...racks.conf);
  for (const plugin of loaded) {
    const missing = plugin.importing?.complete?.(placement.cluster) ?? [];
    layers.assumed.push(...withTouched(missing, plugin, loaded));
  }

  // A single host that the files call `localhost` runs its own clients, since that name works from nowhere else.
  const client = hosts.local && !secondHost ? firstHost.name : unusedClientName(hosts);
  const assumptions = [...hostAssumptions, ...placement.assumptions, ...racks.assumptions];
  return { placement, racks, standIns, client, assumptions };
}

/** Adds the hosts that the files name, and returns what that assumes. */
function findHosts(
  { hosts, source, corrections }: ImportContext,
  { written, completed }: ImportedFiles,
  rackedHosts: readonly RackedHost[],
): Assumption[] {
  const joined = addNamedHosts(hosts, completed.named, rackedHosts);
  correctHosts(hosts, corrections, 'address');

  // Skip hosts that a plugin invented, since no IP address in the user's files can refer to them.
  const usersNames = new Set(written.named.map(({ name }) => name));
  const isNamedByUser = (name: string) => usersNames.has(name) || isInTexts({ name }, source);
  const unmatched = unmatchedAddresses(
    hosts,
    unique(completed.named.map(({ name }) => name)).filter(isNamedByUser),
  );
  return [...joined, ...unmatched];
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

  const names = systems.hostNamesInEach(copies.map((copy) => [copy]));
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

function unusedClientName(hosts: HostRegistry): string {
  let name = CLIENT;
  while (hosts.find(name)) name = `test-${name}`;
  return name;
}
