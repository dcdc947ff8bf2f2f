/**
 * Imports the rack topology. A host's physical `rack` is kept separate from the rack that the masters believe it is in,
 * which follows from the user's properties. The masters get a stand-in mapping only if those properties name a script
 * or table, or if a cluster manager or the running daemons report the racks.
 */

import { isIPv4 } from 'node:net';
import { compact } from '../../core/base/util/lists.ts';
import { type Assumption, equivalent, stated } from '../../core/plugin/declarations/assumption.ts';
import type {
  HostPlan,
  MissingConf,
  PluginDefinition,
  RackedHost,
  Topology,
} from '../../core/plugin/declarations/define.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import type { ImportInput } from '../source-files/input.ts';
import { correctHosts } from './corrections.ts';
import type { DiscoveredHost, HostRegistry } from './hosts.ts';
import { assignAddresses } from './named-hosts.ts';
import { ambiguousFiles, racksOfScript, type ScriptRacks, scriptFiles } from './script-racks.ts';
import type { TopologyScript } from './scripts/topology-script.ts';
import { assume } from './wordings.ts';

export const OWN_RACKS =
  'the `rack` of each host, in the cluster file that `quorate init --conf` writes';

const ALL_IN_DEFAULT_RACK = assume('default-rack');
const AS_IN_SOURCE = assume('racks-from-source');
const AS_BY_SCRIPT = assume('racks-from-script');
/** NameNodes up to Hadoop 3.2 publish no racks. */
const UNPUBLISHED: Assumption = {
  ...assume('unpublished-racks'),
  affects: { verdicts: 'hosts' },
  supply:
    'the URL of the active ResourceManager too, or the table of racks next to the saved pages',
};

/** Returns how the first host that configures racks does so. */
export function findTopology(
  plugins: readonly PluginDefinition[],
  hosts: readonly HostPlan[],
): Topology | undefined {
  for (const host of hosts) {
    const [topology] = plugins.flatMap(({ importing }) => importing?.topology?.(host) ?? []);
    if (topology) return topology;
  }
  return undefined;
}

export interface RackSource {
  readonly input: ImportInput;
  readonly texts: ReadonlyMap<string, string>;
  readonly plugins: readonly PluginDefinition[];
  readonly known: HostRegistry;
  /** The rows of the source's tables. */
  readonly racked: readonly RackedHost[];
  /** True if running daemons know racks, of which they may publish only some. */
  readonly isPublished: boolean;
  readonly corrections: Corrections;
  filesOf(host: DiscoveredHost): HostPlan;
}

export interface ImportedRacks {
  readonly assumptions: readonly Assumption[];
  readonly conf: readonly MissingConf[];
  /** The script and its files, if it was run. */
  readonly usedTexts: TopologyScript['files'];
}

/** What the source says about racks, before its script has run and the user's corrections apply. */
interface RackSetup {
  /** The first host whose files configure racks, or else the first host. */
  readonly master: HostPlan;
  readonly topology: Topology | undefined;
  /** By host name. */
  readonly sourceRacks: ReadonlyMap<string, string>;
  /** Whether the source names any rack, even the default one. */
  readonly namesRacks: boolean;
  /** Where the masters learn the racks. `configuration` is whatever script or table the user's files name. */
  readonly mastersUse: 'default-rack' | 'source-racks' | 'configuration';
}

/** The racks, by host name, that the masters are told in place of the user's mapping. */
interface StandInMapping {
  readonly racks: ReadonlyMap<string, string>;
  readonly assumption: Assumption;
}

/**
 * Gives the hosts their racks, and addresses to those with a rack. For the physical rack, the user's corrections
 * override the source, which overrides the topology script. `chooseStandIn` then decides what the masters are told.
 */
export async function importRacks(
  hosts: readonly DiscoveredHost[],
  source: RackSource,
): Promise<ImportedRacks> {
  const setup = readRackSetup(hosts, source);
  const { topology } = setup;

  let files = new Map<string, string>();
  let scripted: ScriptRacks = { racks: new Map(), assumptions: [] };
  if (setup.mastersUse === 'configuration' && topology?.script) {
    files = scriptFiles(topology.script, source.input, source.texts);
    scripted = await racksOfScript(topology, files, hosts);
  }

  for (const host of hosts) host.rack ??= scripted.racks.get(host.name);
  correctHosts(source.known, source.corrections, 'rack');

  // The choice depends on which hosts still lack an address.
  const standIn = chooseStandIn(setup, scripted, hosts, source);
  assignAddresses(hosts);

  const lacksPublishedRacks = source.isPublished && !setup.namesRacks && racksOf(hosts).size === 0;
  return {
    conf: confForMasters(setup, standIn, hosts, source.plugins),
    assumptions: compact([
      ...scripted.assumptions,
      ...ambiguousFiles(files, source.input),
      lacksPublishedRacks && UNPUBLISHED,
    ]),
    usedTexts: scripted.hasRun ? files : new Map(),
  };
}

function readRackSetup(hosts: readonly DiscoveredHost[], source: RackSource): RackSetup {
  const plans = hosts.map(source.filesOf);
  const master = plans.find((plan) => findTopology(source.plugins, [plan])) ?? plans[0]!;
  const topology = findTopology(source.plugins, [master]);

  const listedRacks = compact(source.known.all.map(({ machine }) => machine?.rack));
  const namedRacks = [...listedRacks, ...source.racked.map(({ rack }) => rack)];
  const setup = {
    master,
    topology,
    sourceRacks: racksOf(hosts),
    namesRacks: namedRacks.length > 0,
  };

  // A cluster manager installs its script even if no racks were assigned.
  const isManagerScript = topology?.turnedOff !== undefined;
  if (isManagerScript && setup.namesRacks && namedRacks.every(isDefaultRack))
    return { ...setup, mastersUse: 'default-rack' };

  const areRacksReported = setup.sourceRacks.size > 0 && (source.isPublished || isManagerScript);
  // A cluster manager that lists racks writes the keys itself.
  const managerWritesKeys = !topology && listedRacks.length > 0;
  return {
    ...setup,
    mastersUse: areRacksReported || managerWritesKeys ? 'source-racks' : 'configuration',
  };
}

/** Returns undefined if the masters need no mapping, or have a table that works as it is. */
function chooseStandIn(
  { mastersUse, sourceRacks, topology, master }: RackSetup,
  scripted: ScriptRacks,
  hosts: readonly DiscoveredHost[],
  source: RackSource,
): StandInMapping | undefined {
  if (mastersUse === 'source-racks')
    return { racks: sourceRacks, assumption: equivalent(AS_IN_SOURCE) };
  if (mastersUse === 'default-rack' || !topology) return undefined;
  if (scripted.racks.size > 0)
    return { racks: scripted.racks, assumption: equivalent(AS_BY_SCRIPT) };
  if (topology.table !== undefined && !isTableUseless(topology.table, master, hosts, source))
    return undefined;

  // The last resort assumes that the real mapping returns the physical racks.
  return { racks: racksOf(hosts), assumption: unseenMapping(topology) };
}

function confForMasters(
  { mastersUse, topology, master }: RackSetup,
  standIn: StandInMapping | undefined,
  hosts: readonly DiscoveredHost[],
  plugins: readonly PluginDefinition[],
): MissingConf[] {
  if (mastersUse === 'default-rack')
    return [{ ...stated(ALL_IN_DEFAULT_RACK), ...topology!.turnedOff! }];
  if (!standIn) return [];

  const rows = hosts.flatMap(({ name, address }) => {
    const rack = standIn.racks.get(name);
    return rack && address ? { name, address, rack } : [];
  });
  if (rows.length === 0) return [];

  return plugins
    .flatMap(({ importing }) => importing?.rackStandIn?.(master, rows) ?? [])
    .map((conf) => ({ ...standIn.assumption, ...conf }));
}

function racksOf(hosts: readonly DiscoveredHost[]): Map<string, string> {
  return new Map(hosts.flatMap(({ name, rack }) => (rack ? [[name, rack]] : [])));
}

function isDefaultRack(rack: string): boolean {
  return /^\/default(-rack)?$/.test(rack);
}

/** True if the rack table is missing, or has unmatched IP addresses that may belong to hosts with no known address. */
function isTableUseless(
  table: string,
  { conf }: HostPlan,
  hosts: readonly DiscoveredHost[],
  { racked, known }: RackSource,
): boolean {
  if (!Object.values(conf).some(({ path }) => path === table)) return true;
  const hasUnknownAddress = racked.some(({ name }) => isIPv4(name) && !known.find(name));
  return hasUnknownAddress && hosts.some(({ rack, address }) => rack && !address);
}

function unseenMapping({ key }: Topology): Assumption {
  const statement = assume('unseen-rack-mapping', { key });
  return {
    ...statement,
    affects: { verdicts: 'racks' },
    supply: `it as a table or a shell script, with a copy of \`/etc/hosts\`, or list \`${statement.id}\` under \`settled\``,
  };
}

/** Returns an assumption if only some daemon hosts have a rack. A real rack failure may then hit more hosts. */
export function unrackedDaemons(
  hosts: readonly { name: string; rack?: string; daemons: readonly unknown[] }[],
): Assumption[] {
  const servers = hosts.filter(({ daemons }) => daemons.length > 0);
  const names = servers.filter(({ rack }) => !rack).map(({ name }) => name);
  if (names.length === 0 || names.length === servers.length) return [];
  const statement = assume('hosts-without-rack', { hosts: names });
  return [{ ...statement, affects: { verdicts: 'racks' }, supply: OWN_RACKS }];
}
