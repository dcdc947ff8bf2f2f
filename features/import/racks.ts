/**
 * Imports the rack topology. A host's physical `rack` is kept separate from the rack that the masters believe it is in,
 * which follows from the user's properties. The masters get a stand-in mapping only if those properties name a script
 * or table, or if a cluster manager or the running daemons report the racks.
 */

import { isIPv4 } from 'node:net';
import { basename, posix } from 'node:path';
import { compact, unique } from '../../core/base/util/lists.ts';
import {
  type Assumption,
  equivalent,
  outside,
  stated,
} from '../../core/plugin/declarations/assumption.ts';
import type {
  HostPlan,
  MissingConf,
  PluginDefinition,
  RackedHost,
  Topology,
} from '../../core/plugin/declarations/define.ts';
import type { Statement } from '../../core/plugin/declarations/statement.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import { correctHosts } from './corrections.ts';
import type { DiscoveredHost, HostRegistry } from './hosts.ts';
import type { ImportInput } from './input.ts';
import { assignAddresses } from './named-hosts.ts';
import {
  isShellScript,
  likelyPaths,
  runTopologyScript,
  type TopologyScript,
} from './scripts/topology-script.ts';
import { assume } from './wordings.ts';

/** Topology scripts are not run above this size, since one that searches a table takes quadratic time overall. */
const MAX_HOSTS = 500;
/** An address reserved for documentation, used to learn which rack a script returns for an unknown host. */
const STRANGER = '192.0.2.0';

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

interface AskedHost {
  readonly name: string;
  readonly address?: string | undefined;
}

export interface ScriptRacks {
  /** By host name. Empty unless there are several racks. */
  readonly racks: ReadonlyMap<string, string>;
  readonly assumptions: readonly Assumption[];
  readonly hasRun?: boolean;
}

/** Returns how the first host that configures racks does so. */
export function findTopology(
  plugins: readonly PluginDefinition[],
  hosts: readonly HostPlan[],
): Topology | undefined {
  for (const host of hosts) {
    const [found] = plugins.flatMap(({ importing }) => importing?.topology?.(host) ?? []);
    if (found) return found;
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

/**
 * Gives the hosts their racks, and addresses to those with a rack. For the physical rack, the user's corrections
 * override the source, which overrides the topology script. `belief` then decides what the masters are told.
 */
export async function importRacks(
  hosts: readonly DiscoveredHost[],
  source: RackSource,
): Promise<ImportedRacks> {
  const { input, plugins, known, racked, isPublished } = source;
  const plans = hosts.map(source.filesOf);
  const master = plans.find((plan) => findTopology(plugins, [plan])) ?? plans[0]!;
  const topology = findTopology(plugins, [master]);
  const listed = compact(known.all.map(({ machine }) => machine?.rack));
  const inSource = [...listed, ...racked.map(({ rack }) => rack)];
  const confWithoutScript = topology?.turnedOff;
  const isManagerScript = confWithoutScript !== undefined;
  // A cluster manager installs its script even if no racks were assigned.
  const shouldDisableScript =
    isManagerScript && inSource.length > 0 && inSource.every(isDefaultRack);
  // The racks from the source alone, before the script and the corrections change `hosts`.
  const ofHosts = racksOf(hosts);
  const mastersUseSourceRacks = ofHosts.size > 0 && (isPublished || isManagerScript);
  const script = shouldDisableScript || mastersUseSourceRacks ? undefined : topology?.script;
  const files = script ? scriptFiles(script, input, source.texts) : new Map();
  const found = script ? await racksOfScript(topology!, files, hosts) : undefined;
  for (const host of hosts) host.rack ??= found?.racks.get(host.name);
  correctHosts(known, source.corrections, 'rack');
  const isUseless =
    topology?.table !== undefined && isTableUseless(topology.table, master, hosts, source);
  assignAddresses(hosts);

  const standIn = (racks: ScriptRacks['racks'], assumption: Assumption): MissingConf[] => {
    const rows = hosts.flatMap(({ name, address }) => {
      const rack = racks.get(name);
      return rack && address ? { name, address, rack } : [];
    });
    if (rows.length === 0) return [];
    const files = plugins.flatMap(({ importing }) => importing?.rackStandIn?.(master, rows) ?? []);
    return files.map((own) => ({ ...assumption, ...own }));
  };
  // The configuration that tells the masters about racks. It is empty if the user's files configure no mapping, or a
  // table that works as it is. The last resort assumes that the real mapping returns the physical racks.
  const belief = (): MissingConf[] => {
    if (shouldDisableScript) return [{ ...stated(ALL_IN_DEFAULT_RACK), ...confWithoutScript! }];
    // A cluster manager that lists racks writes the keys itself.
    if (mastersUseSourceRacks || (!topology && listed.length > 0))
      return standIn(ofHosts, equivalent(AS_IN_SOURCE));
    if (found?.racks.size) return standIn(found.racks, equivalent(AS_BY_SCRIPT));
    if (!topology || (topology.table !== undefined && !isUseless)) return [];
    return standIn(racksOf(hosts), unseenMapping(topology));
  };
  return {
    conf: belief(),
    assumptions: compact([
      ...(found?.assumptions ?? []),
      ...ambiguousFiles(files, input),
      isPublished && inSource.length + racksOf(hosts).size === 0 && UNPUBLISHED,
    ]),
    usedTexts: found?.hasRun ? files : new Map(),
  };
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

/** The script and its tables are found by name alone, so the cluster may use another file of that name. */
function ambiguousFiles(files: TopologyScript['files'], input: ImportInput): Assumption[] {
  const names = unique([...files.keys()].map((path) => posix.basename(path)));
  return names.flatMap((name) => {
    const paths = input.paths.filter((path) => basename(path) === name);
    if (new Set(paths.map((path) => input.text(path))).size < 2) return [];
    const listed = paths.map((path) => input.nameOf(path));
    return {
      ...assume('ambiguous-rack-file', { name, paths: listed }),
      affects: { verdicts: 'racks' },
      supply: `the directory with only the \`${name}\` that the cluster uses`,
    };
  });
}

/** Returns a script of the source and the files that it names, each where the script looks for it. */
function scriptFiles(
  script: string,
  input: ImportInput,
  texts: ReadonlyMap<string, string>,
): Map<string, string> {
  // Reversed, so that the first of several files with the same name wins.
  const paths = new Map(input.paths.toReversed().map((path) => [basename(path), path]));
  const read = (name: string) => texts.get(name) ?? input.text(paths.get(name) ?? '');
  const path = posix.resolve('/', script);
  const text = read(posix.basename(path));
  if (text === undefined) return new Map();

  const files = new Map([[path, text]]);
  if (!isShellScript(path, text)) return files;

  const code = text.replace(/^\s*#.*/gm, '');
  for (const name of new Set(code.match(/\w[\w.-]*/g))) {
    const named = read(name);
    if (named === undefined) continue;
    for (const place of likelyPaths(name, path, code)) files.set(place, named);
  }
  return files;
}

/**
 * Runs the topology script with IP addresses, as a master does. Uses names if addresses are missing or give no racks.
 */
export async function racksOfScript(
  { script = '', variables = {} }: Topology,
  files: TopologyScript['files'],
  hosts: readonly AskedHost[],
): Promise<ScriptRacks> {
  const none = (statement: Statement) => ({ racks: new Map(), assumptions: [outside(statement)] });
  if (hosts.length > MAX_HOSTS)
    return none(assume('topology-too-many-hosts', { script, limit: MAX_HOSTS }));

  const lines = hosts.flatMap(({ name, address }) => (address ? `${address} ${name}\n` : []));
  const runnable = {
    path: posix.resolve('/', script),
    variables,
    files: new Map([['/etc/hosts', lines.join('')], ...files]),
  };
  const questions = [hosts.map(({ name, address = name }) => address)];
  if (lines.length > 0) questions.push(hosts.map(({ name }) => name));

  for (const args of questions) {
    const answers = await runTopologyScript(runnable, [...args, STRANGER]);
    if ('obstacle' in answers)
      return none(assume('topology-not-run', { script, obstacle: answers.obstacle }));
    const racks = knownRacks(hosts, answers);
    if (new Set(racks.values()).size < 2) continue;
    const isByName = hosts.some(({ address }, at) => address !== args[at]);
    return { racks, hasRun: true, assumptions: isByName ? [askedByName(script)] : [] };
  }

  const code = lines.length < hosts.length ? 'topology-needs-addresses' : 'topology-one-rack';
  return { ...none(assume(code, { script })), hasRun: true };
}

/**
 * Maps hosts to the racks that the script printed. Drops a fallback such as `/default-rack`, which is not a physical
 * rack. The last of `answers` is the result for {@link STRANGER}.
 */
function knownRacks(
  hosts: readonly AskedHost[],
  answers: readonly (string | undefined)[],
): Map<string, string> {
  const racks = new Map<string, string>();
  for (const [at, { name }] of hosts.entries()) {
    const rack = answers[at];
    if (rack && !(rack === answers.at(-1) && /default|unknown/i.test(rack))) racks.set(name, rack);
  }
  return racks;
}

function askedByName(script: string): Assumption {
  return {
    ...assume('topology-by-name', { script }),
    affects: { verdicts: 'racks' },
    supply: 'a copy of `/etc/hosts` with addresses that the script knows',
  };
}
