/** Builds the machines of a run, with the files and programs of the plugins. */

import { SIZE_LIMITS } from '../base/errors/limits.ts';
import type { HostPlan, PluginDefinition } from '../plugin/declarations/define.ts';
import { isShareable } from '../plugin/loading/fresh-plugin.ts';
import { loadPluginsFrom, type PluginSource } from '../plugin/loading/plugin-source.ts';
import { addProgramRoles, makeRegistry, type Registry } from '../plugin/loading/registry.ts';
import { areBuiltIn } from '../plugin/loading/reserved.ts';
import { servingDeclaration } from '../plugin/loading/served-role.ts';
import { type FileTree, programHeader } from '../simulator/host/disk/image.ts';
import type { MachineOptions } from '../simulator/host/host.ts';
import { Machine } from '../simulator/host/machine.ts';
import type { NetworkOptions } from '../simulator/host/network/peers.ts';
import { CLIENT_STAND_IN } from '../simulator/host/outside/stand-ins.ts';
import { hostOfLane } from '../simulator/kernel/host-lanes.ts';
import type { ProgressListener } from '../simulator/kernel/lane.ts';
import { passesEventFilter } from '../timeline/actions/event-filter.ts';
import { unitFiles } from '../timeline/actions/systemd-units.ts';
import { InlineExecutor } from '../workers/inline.ts';
import { programsOf } from './programs.ts';
import type { RunSpecification } from './specification.ts';

const BIN = '/usr/local/bin';
/** The directory on a simulated host from which `wget` takes the plugins' archives. */
export const ARCHIVES = '/usr/share/quorate/archives';

export async function createInlineExecutor(
  spec: RunSpecification,
  source: PluginSource,
  progress: ProgressListener | undefined,
): Promise<InlineExecutor> {
  const lanes = spec.cluster.hosts.map(({ index }) => index);
  const machines = await buildMachines(spec, lanes, source);
  for (const machine of machines) machine.progress = progress;
  return new InlineExecutor(machines);
}

/** Builds the machines of these lanes. If any plugin may hold state, each machine gets its own plugin objects. */
export async function buildMachines(
  spec: RunSpecification,
  lanes: readonly number[],
  source: PluginSource,
): Promise<Machine[]> {
  const { hosts, disk, epochMs, startup, limits, systemd } = spec.cluster;
  const firstRegistry = await loadClusterRegistry(spec, source);
  const shared = firstRegistry.plugins.every(isShareable) ? firstRegistry : undefined;
  const sharedPrograms = shared && programsOf(shared, spec);
  const images = imagesOf(spec, firstRegistry);
  const network = networkOptionsFor(spec);

  const machines: Machine[] = [];
  for (const lane of lanes) {
    const registry = shared ?? (await loadClusterRegistry(spec, source));
    // Lane 0 is the timeline, so the hosts' lanes start at 1.
    const host = hostOfLane(hosts, lane)!;
    const image = images.getOrInsertComputed(host.name, () => buildHostImage(spec, host, registry));
    const options: MachineOptions = {
      self: { lane: host.index, name: host.name, address: host.address, site: host.site },
      lookahead: spec.lookahead,
      disk,
      epochMs,
      startup,
      limits: {
        instant: SIZE_LIMITS.eventsAtOnce.most,
        events: limits.events,
        bytes: limits.bytes,
      },
      network,
      programs: sharedPrograms ?? programsOf(registry, spec),
      keepsCalls: host.roles.some((role) => spec.recordedRoles?.includes(role)),
      keepsCallValues: spec.keepsCallValues,
      methodAliases: spec.cluster.finding?.methodAliases,
      services: [
        ...registry.plugins.flatMap((plugin) => plugin.services ?? []),
        ...(spec.clientHosts?.includes(host.name) ? [CLIENT_STAND_IN.name] : []),
      ],
      standIns: standInOptions(spec, registry),
    };
    const trees = systemd ? [...image, unitFiles(systemd, host, registry, image)] : image;
    machines.push(new Machine({ ...options, passesEventFilter }, trees));
  }

  return machines;
}

function standInOptions(spec: RunSpecification, registry: Registry): MachineOptions['standIns'] {
  const [outsideHost] = spec.outside;
  if (!outsideHost) return undefined;

  return {
    outsideLane: outsideHost.lane,
    assignedRoles: new Set(spec.cluster.hosts.flatMap(({ roles }) => roles)),
    hasRealNetwork: spec.cluster.network.isolated,
    hasRealDisk: spec.cluster.disk.isolated,
    createRelay: servingDeclaration(registry)?.createRelay,
    pageStore: spec.pageStore,
  };
}

type Images = Map<string, readonly FileTree[]>;

/** Caches the last cluster's file system images by host. Reusable across runs, since the seed does not affect them. */
const lastImages = new WeakMap<Registry, { readonly plan: string; readonly images: Images }>();
const MAX_IMAGES_KEPT = 20;

function imagesOf({ cluster, image }: RunSpecification, registry: Registry): Images {
  if (cluster.hosts.length > MAX_IMAGES_KEPT) return new Map();
  const plan = JSON.stringify([image, cluster.name, cluster.hosts]);
  if (lastImages.get(registry)?.plan !== plan)
    lastImages.set(registry, { plan, images: new Map() });
  return lastImages.get(registry)!.images;
}

/** Caches registries by plugin names. Only for built-in plugins, which keep no state. */
const registries = new WeakMap<PluginSource, Map<string, Promise<Registry>>>();

/** @throws QuorateError errors of loading plugins */
export async function loadClusterRegistry(
  { cluster }: Pick<RunSpecification, 'cluster'>,
  source: PluginSource,
): Promise<Registry> {
  return addProgramRoles(await registryOfPlugins(cluster.plugins, source), cluster.programs);
}

function registryOfPlugins(plugins: readonly string[], source: PluginSource): Promise<Registry> {
  const load = async () => makeRegistry(await loadPluginsFrom(source, plugins, '/'));
  if (!areBuiltIn(plugins)) return load();
  const byPlugins = registries.get(source) ?? new Map<string, Promise<Registry>>();
  registries.set(source, byPlugins);
  return byPlugins.getOrInsertComputed(plugins.join(), load);
}

export function networkOptionsFor({ cluster, seed, outside }: RunSpecification): NetworkOptions {
  const peers = cluster.hosts.map(({ name, address, site, index }) => ({
    lane: index,
    name,
    address,
    site,
  }));
  const hosts = [...peers, ...outside.map((host) => ({ ...host, isOutside: true }))];
  const sharedNames = sharedNamesOf(cluster.hosts);
  const portObservers = outside.slice(0, 1);

  return {
    seed,
    hosts,
    portObservers,
    ...(sharedNames.size > 0 && { sharedNames }),
    ...cluster.network,
  };
}

/** Maps each alias that several hosts share, in lower case, to those hosts. */
function sharedNamesOf(hosts: readonly HostPlan[]): Map<string, string[]> {
  const owners = new Map<string, string[]>();
  for (const { name, aliases = [] } of hosts)
    for (const alias of aliases)
      owners.getOrInsertComputed(alias.toLowerCase(), () => []).push(name);
  return new Map([...owners].filter(([, names]) => names.length > 1));
}

/** Returns the file trees that make up a host's initial file system, in the order in which they are applied. */
export function buildHostImage(
  spec: RunSpecification,
  host: HostPlan,
  registry: Registry,
): FileTree[] {
  const { cluster, image } = spec;
  const trees: FileTree[] = [];
  for (const { image, archives } of registry.plugins) {
    for (const [name, tree] of Object.entries(archives ?? {})) {
      trees.push(prefixPaths(`${ARCHIVES}/${name}`, tree));
    }
    if (image?.bare) trees.push(image.bare(host, cluster));
  }
  for (const plugin of registry.plugins) trees.push(executablesOf(plugin));

  if (image !== 'bare') {
    for (const { image } of registry.plugins) {
      if (image?.configured) trees.push(image.configured(host, cluster));
    }
    for (const { path, text, includes } of Object.values(host.conf)) {
      // A file with a shebang is executable, as after `chmod +x`.
      const file = text.startsWith('#!') ? { text, executable: true } : text;
      trees.push({ ...includes, [path]: file });
    }
  }

  return trees;
}

/** For a plugin that defines no files, creates an executable in the PATH for each of its commands and roles. */
function executablesOf({ image, archives, commands, roles }: PluginDefinition): FileTree {
  if (image || archives) return {};
  const names = [...Object.keys(commands ?? {}), ...Object.keys(roles ?? {})];
  const file = (name: string) => ({ text: `${programHeader(name)}\n`, executable: true });
  return Object.fromEntries(names.map((name) => [`${BIN}/${name}`, file(name)]));
}

function prefixPaths(directory: string, tree: FileTree): FileTree {
  return Object.fromEntries(
    Object.entries(tree).map(([path, content]) => [`${directory}/${path}`, content]),
  );
}
