/**
 * Makes a cluster file for the configuration files of a real
 * cluster. The files say which systems there are, and on which hosts.
 */

import { isIPv4 } from 'node:net';
import { resolve } from 'node:path';
import { stringify } from 'yaml';
import { QuorateError } from '../errors/quorate-error.ts';
import { setProperty, setXmlProperty } from '../formats/edit-keys.ts';
import type { ClusterPlan } from '../plugin/cluster-plan.ts';
import type { NamedHost, PluginDefinition } from '../plugin/define.ts';
import { IMPORTED } from '../plugin/loader.ts';
import { listOf } from '../plugin/problem.ts';
import { BUILT_IN_PLUGINS } from '../plugin/registry.ts';
import { loadScenarios } from '../scenario/load-scenarios.ts';
import {
  type ConfLayer,
  clusterFile,
  confText,
  type Hosts,
  nameOf,
  ZOOKEEPER,
} from './cluster-file.ts';
import { type ContainerConf, containerConf } from './container-conf.ts';
import { ConfFolder } from './folder.ts';
import {
  CLUSTER,
  type ConfEdit,
  type ImportedCluster,
  type ImportProblems,
  type Patch,
} from './imported.ts';

/** The host of clients, which no file names. */
const CLIENT = 'client';
/** The only host of files that say `localhost`. */
const ONLY = 'm1';
const SERVER = 'QuorumPeerMain';

/** @throws QuorateError command-line/no-conf-files, …/lacks-conf-files, …/no-hosts-in-conf */
export async function importCluster(
  folder: string,
  options: { readonly into?: string } = {},
): Promise<ImportedCluster | ImportProblems> {
  const into = resolve(options.into ?? '.');
  const copied = new ConfFolder(folder);
  const { texts } = copied;
  const container = containerConf(texts);
  const known = [...texts.keys(), ...Object.keys(container?.conf ?? {})];
  const all = await Promise.all(BUILT_IN_PLUGINS.map((name) => IMPORTED.load(name)));
  const plugins = pluginsOf(folder, all, known);
  const names = plugins.map(({ name }) => name);
  const hasFiles = plugins.some((one) => filesOf(one).some((file) => texts.has(file)));
  const conf: ConfLayer[] = [
    ...(hasFiles ? [copied.layer(into, all.flatMap(filesOf))] : []),
    ...(container ? [layerOf(container)] : []),
  ];
  const drafted = () =>
    load(into, stringify({ plugins: names, hosts: { [CLIENT]: {} } }) + confText(conf));
  let draft = await drafted();
  if ('problems' in draft) return draft;
  const [only] = draft.cluster.hosts;
  const missing = draft.plugins.flatMap((one) => one.missingConf?.(only!, texts) ?? []);
  if (missing.length > 0) {
    conf.push(...missing);
    draft = await drafted();
    if ('problems' in draft) return draft;
  }
  const [complete] = draft.cluster.hosts;
  const named = draft.plugins.flatMap((one) => one.namedHosts?.(complete!) ?? []);
  const hosts = hostsOf(named, !names.includes(ZOOKEEPER));
  const client = hosts.has(ONLY) && hosts.size === 1 ? ONLY : freeName(hosts);
  const describe = () => load(into, clusterFile(names, hosts, { conf, client, isIdle: true }));
  let planned = await describe();
  if ('problems' in planned) return planned;
  if (!names.includes(ZOOKEEPER) && [...hosts.values()].every((roles) => roles.size === 0)) {
    // Without any role, each host would run a server of ZooKeeper.
    const first = planned.cluster.hosts.find(({ roles }) => roles.some((role) => role !== SERVER));
    const role = first?.roles.find((one) => one !== SERVER);
    if (!first || !role) throw new QuorateError('command-line/no-hosts-in-conf', { folder });
    [...hosts].find(([host]) => nameOf(host) === first.name)?.[1].add(role);
    planned = await describe();
    if ('problems' in planned) return planned;
  }
  const plans = planned.cluster.hosts;
  const isIdle = plans.some(({ name, roles }) => name === client && roles.length === 0);
  return {
    source: 'a folder of configuration files',
    into,
    files: new Map([[CLUSTER, clusterFile(names, hosts, { conf, client, isIdle })]]),
    plan: planned.cluster,
    plugins,
    hosts: plans.map(({ name, roles }) => {
      const daemons = roles.map((role) => ({ role, isGuessed: false }));
      return { name, isGuessed: name === client, daemons };
    }),
    client,
    assumptions: conf.flatMap((layer) => (typeof layer === 'string' ? [] : [layer.why])),
    patch: (edits) => patchOf(copied, edits),
  };
}

function patchOf(folder: ConfFolder, edits: readonly ConfEdit[]): Patch {
  const names = new Set(edits.map(({ file }) => file));
  const edited = (text: string, { file, key, value }: ConfEdit) =>
    file.endsWith('.xml') ? setXmlProperty(text, [key], value) : setProperty(text, key, value);
  const files = [...names].flatMap((name) =>
    folder.copiesOf(name).map(([path, before]) => {
      const after = edits.filter(({ file }) => file === name).reduce(edited, before);
      return { path, before, after };
    }),
  );
  const left = edits.filter(({ file }) => folder.copiesOf(file).length === 0);
  return { files, left: left.map((edit) => ({ edit, why: `There is no \`${edit.file}\`.` })) };
}

async function load(
  into: string,
  text: string,
): Promise<{ cluster: ClusterPlan; plugins: readonly PluginDefinition[] } | ImportProblems> {
  const loaded = await loadScenarios([CLUSTER], { cwd: into, texts: new Map([[CLUSTER, text]]) });
  const { problems, sources } = loaded;
  const [cluster] = loaded.clusters;
  if (!cluster || problems.length > 0) return { problems, sources };
  return { cluster, plugins: loaded.registries.get(cluster)!.plugins };
}

/** The systems that have a configuration file here: those with workloads. */
function pluginsOf(
  folder: string,
  all: readonly PluginDefinition[],
  found: readonly string[],
): PluginDefinition[] {
  const systems = all.filter(({ workloads }) => workloads);
  const plugins = systems.filter((one) => filesOf(one).some((file) => found.includes(file)));
  const fileOf = (one: PluginDefinition) => filesOf(one)[0]!;
  if (plugins.length === 0) {
    const files = listOf(systems.map(fileOf));
    throw new QuorateError('command-line/no-conf-files', { folder, files });
  }
  for (const { name, requires = {} } of plugins) {
    // Servers of ZooKeeper can do without a file.
    const needed = systems.filter((one) => one.name in requires && one.name !== ZOOKEEPER);
    const missing = needed.find((one) => !plugins.includes(one));
    if (!missing) continue;
    const parameters = { folder, name, other: missing.name, file: fileOf(missing) };
    throw new QuorateError('command-line/lacks-conf-files', parameters);
  }
  return plugins;
}

function filesOf({ configuration = {} }: PluginDefinition): readonly string[] {
  return Object.keys(configuration);
}

function layerOf({ from, conf }: ContainerConf): ConfLayer {
  return { why: `From ${listOf(from)}, as the images write their files.`, conf };
}

/** Each host once, in any letter case; `m1` is `m1.example.com`, if both are named. */
function hostsOf(named: readonly NamedHost[], withServers: boolean): Hosts {
  const others = named.filter(({ name }) => name !== 'localhost');
  const all = others.length > 0 ? others : [...named, { name: ONLY }];
  const hosts = new Map<string, Set<string>>();
  const longestFirst = all.map(({ name }) => name).sort((a, b) => b.length - a.length);
  for (const { name, role } of all) {
    const isSame = (other: string) =>
      `${other.toLowerCase()}.`.startsWith(`${name.toLowerCase()}.`) && !isIPv4(other);
    const full = longestFirst.find(isSame) ?? name;
    const host = name === 'localhost' ? ONLY : ([...hosts.keys()].find(sameAs(full)) ?? full);
    const roles = hosts.get(host) ?? new Set();
    hosts.set(host, roles);
    if (role && (withServers || role !== SERVER)) roles.add(role);
  }
  return hosts;
}

function sameAs(name: string): (other: string) => boolean {
  return (other) => other.toLowerCase() === name.toLowerCase();
}

function freeName(hosts: Hosts): string {
  let name = CLIENT;
  while ([...hosts.keys()].some((host) => sameAs(name)(host.split('.')[0]!))) name = `test-${name}`;
  return name;
}
