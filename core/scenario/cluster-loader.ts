/** Loads a cluster: follows `cluster:` and `extends:`, loads its plugins, and checks the result. */

import { resolve } from 'node:path';
import { msg, type Text } from '../base/errors/message.ts';
import { allErrors, QuorateError } from '../base/errors/quorate-error.ts';
import type { PluginDefinition } from '../plugin/declarations/define.ts';
import type { Versions } from '../plugin/declarations/releases.ts';
import { BASE_PLUGIN, type PluginSource } from '../plugin/loading/plugin-source.ts';
import { addProgramRoles, makeRegistry, type Registry } from '../plugin/loading/registry.ts';
import { builtInPluginOf } from '../plugin/loading/reserved.ts';
import { didYouMean } from '../plugin/values/names.ts';
import { collectInto, formatList, report } from '../plugin/values/problem.ts';
import type { MapNode, Problem, ScalarNode, SourceNode, Span } from '../plugin/values/source.ts';
import type { Waiver } from '../rules/waiver.ts';
import {
  type ComposeCluster,
  type ComposeReader,
  clusterOfComposeFile,
  composePaths,
  mergeAdditions,
} from './compose.ts';
import { documentChecker } from './document-schemas.ts';
import { listPackagedClusters } from './load/packaged-clusters.ts';
import { PluginList } from './load/plugin-list.ts';
import { type ParsedYaml, readYaml } from './load/read-yaml.ts';
import type { Sources } from './load/sources.ts';
import type { ClusterModel } from './model.ts';
import { CLUSTER_NAMES, isClusterName, NAME_PREFIX, tuningOf } from './named-clusters.ts';
import {
  type ImportedSource,
  importedDirectoryOf,
  readCorrections,
  type SourceImporter,
} from './source.ts';
import type { UptimeSetting } from './uptime.ts';
import { claimedRoles } from './validate/claimed-roles.ts';
import { readCluster } from './validate/cluster.ts';
import { droppedDaemons, droppedDefaults } from './validate/dropped-daemons.ts';
import { HostLayers } from './validate/host-layers.ts';
import { InvalidConfValue } from './validate/invalid-conf-value.ts';
import { mergeClusters, withHost } from './validate/merge.ts';
import type { ConfOrigins } from './validate/origins.ts';
import { hasCommands, readPrograms } from './validate/programs.ts';
import type { ScopeContext, StepSources } from './validate/scope-context.ts';
import { entryOf, expectMap, scalarsAt } from './validate/shape.ts';
import { ClusterTooLarge, findUnstartableEnsemble } from './validate/size.ts';
import { overrideProductVersions } from './validate/software.ts';
import { readStages, type Stages } from './validate/stages.ts';
import { addedVoters, pluginsWithoutDaemons } from './validate/surprises.ts';
import { rejectTypos } from './validate/suspect-names.ts';
import { Warnings } from './validate/warnings.ts';

export interface LoadedCluster {
  readonly model: ClusterModel;
  /** The source of the cluster, merged with the files that it extends. */
  readonly root: MapNode;
  readonly registry: Registry;
  readonly stages: Stages;
  readonly origins: ConfOrigins;
  /** The source location of each role listed under `roles:`, keyed by host and role: `m1 QuorumPeerMain`. */
  readonly claims: ReadonlyMap<string, Span>;
  readonly warnings: readonly Problem[];
  /** The warnings that the cluster disables. */
  readonly without: ReadonlySet<string>;
  readonly waivers: readonly Waiver[];
  /** Those that `without` has kept out of `warnings`. */
  readonly waivedWarnings: readonly Problem[];
  readonly written: StepSources;
  /** Set if the cluster is too large for any stage but `bare`. */
  readonly tooLarge?: Problem | undefined;
  /** Set if the cluster was imported. */
  readonly imported?: ImportedSource;
}

/** Plugin -> plugins that it loads implicitly, for cluster files that use `hdfs-ha` without listing it. */
const IMPLIED_PLUGINS: Readonly<Record<string, readonly string[]>> = {
  'hadoop-common': ['hdfs-ha'],
  journalnode: ['hdfs-ha'],
};

const DEFAULT_PLUGINS = ['zookeeper'];
const PROGRAMS_PLUGIN = 'node';

/** Caches parsed and loaded clusters by file, for all scenarios that are loaded together. */
export class ClusterCache {
  readonly read = new Map<string, ParsedYaml>();
  readonly loaded = new Map<string, LoadedCluster>();
  /** By the request, as JSON. */
  readonly imports = new Map<string, ReturnType<SourceImporter>>();
}

/** The settings and caches that all files of one command share. */
export interface LoadContext {
  readonly sources: Sources;
  readonly plugins: PluginSource;
  readonly use: ScopeContext['use'];
  readonly known: ClusterCache;
  /** The product versions from `--software`, which override the cluster's `software:`. */
  readonly software: Versions;
  readonly uptime?: UptimeSetting | undefined;
  readonly maxTime?: number | undefined;
  /** A host without roles that each cluster gets, unless it has one of that name. */
  readonly addedHost?: string | undefined;
  /** Parameter name -> its value on the command line. */
  readonly params: ReadonlyMap<string, string>;
  /** Absent in a browser, whose page has the files that the import wrote. */
  readonly importSource?: SourceImporter | undefined;
  /** Absent in a browser. */
  readonly readCompose?: ComposeReader | undefined;
  /** For a scenario of an earlier release: returns today's name of a built-in cluster, and any other name as it is. */
  readonly renameBuiltIn?: (name: string) => string;
}

interface MergedCluster {
  readonly map: MapNode;
  /** The built-in cluster at the end of the chain of `extends`. */
  readonly builtIn?: string | undefined;
  readonly imported?: ImportedSource | undefined;
  readonly composed?: ComposeCluster;
}

export class ClusterLoader {
  constructor(
    private readonly context: LoadContext,
    private readonly problems: Problem[],
  ) {}

  problem(problem: Problem): void {
    this.problems.push(problem);
  }

  /** Loads the value of `cluster:` in a scenario: a path, or a map with `extends:` and changes. */
  async clusterOf(file: string, node: SourceNode): Promise<LoadedCluster | undefined> {
    if (node.kind === 'scalar') {
      const clusterFile = this.#clusterFile(node, [file]);
      return clusterFile && this.#named(clusterFile.file, clusterFile.root, file);
    }
    const wanted = msg`[path-map-extends] a path, or a map with \`extends:\` or \`hosts:\``;
    const map = expectMap(node, '`cluster`', this, wanted);
    return map && this.loadCluster(file, map, [file]);
  }

  async #named(file: string, root: MapNode, from: string): Promise<LoadedCluster | undefined> {
    const cached = this.context.known.loaded.get(file);
    if (cached) return cached;
    const problems = this.problems.length;
    const cluster = await this.loadCluster(file, root, [from, file]);
    // An invalid cluster is not cached, so that each scenario reports its problems.
    if (cluster && this.problems.length === problems) this.context.known.loaded.set(file, cluster);
    return cluster;
  }

  /** Loads a cluster from its map. `chain` lists the files that led to this one, to detect cycles. */
  async loadCluster(
    file: string,
    map: MapNode,
    chain: readonly string[],
  ): Promise<LoadedCluster | undefined> {
    const layers = new HostLayers(this);
    const merged = await this.#extended([map], chain, layers);
    if (!merged) return undefined;

    const { builtIn, imported, composed } = merged;
    const extended = withHost(layers.applyTo(merged.map), this.context.addedHost);
    const plugins = await this.#loadPlugins(extended, composed);
    if (!plugins) return undefined;

    const { sources, software, use, maxTime } = this.context;
    const { registry, directories, named } = plugins;
    const root = overrideProductVersions(extended, software, registry);
    const warnings = new Warnings(root, registry, this);
    const checkDocument = await documentChecker(registry, directories, sources).catch((error) =>
      this.#reportError(error, entryOf(root, 'plugins')?.keyAt ?? root.at),
    );

    // Two checkouts of a project are the same cluster, whatever their directories are called.
    const fallbackName = entryOf(root, 'source') ? 'cluster' : nameFrom(file);
    const source = { file, fallbackName, root, reporter: warnings, sources, checkDocument };
    const origins: ConfOrigins = new Map();
    const claims = new Map<string, Span>();

    try {
      const read = readCluster({ ...source, ...plugins, origins, claims });
      if (!read) return undefined;
      const model = composed ? { ...read, compose: composed.plan } : read;

      const isClaimed = (host: string, role: string) => claims.has(`${host} ${role}`);
      const voters = addedVoters(model, layers.added, registry, origins, isClaimed);
      const dropped = droppedDaemons(model, layers.replaced, registry);
      const defaults = droppedDefaults(model, layers, { ...source, ...plugins });
      for (const clusterWarning of [
        ...pluginsWithoutDaemons(model, named),
        ...voters,
        ...dropped,
        ...defaults,
      ])
        warnings.warning(clusterWarning);

      const tooLarge = findUnstartableEnsemble(model.hosts, { registry, root, origins });
      if (!tooLarge) warnings.advise(model, origins);

      const written: StepSources = new Map();
      const isBareOnly = tooLarge !== undefined;
      const stages = readStages(
        { root, cluster: model, registry, use, written, isBareOnly, composed },
        this.problems,
      );

      const shownWarnings = warnings.found.filter(({ at }) => !imported?.isAtStandIn(at));
      rejectTypos(shownWarnings, this);
      const { without, waivers, waived: waivedWarnings } = warnings;
      const cluster = {
        model: {
          ...model,
          ...(builtIn && { builtIn, tuning: tuningOf(builtIn) }),
          ...(imported?.unsettled && { unsettled: imported.unsettled }),
          ...(maxTime !== undefined && { limits: { ...model.limits, time: maxTime } }),
        },
        root,
        registry,
        stages,
        origins,
        claims,
        without,
        waivers,
        waivedWarnings,
        written,
        tooLarge,
      };
      return { ...cluster, warnings: shownWarnings, ...(imported && { imported }) };
    } catch (error) {
      if (error instanceof ClusterTooLarge) return void this.problem(error.problem);
      if (!(error instanceof InvalidConfValue)) throw error;
      const { at, message: why } = error;
      const place = warnings.placeOf(at, origins);
      return report(this, 'cluster/conf-value', { name: at.file, why }, place);
    }
  }

  /**
   * Merges `maps[0]` with the clusters that it extends, recursively. The rest of `maps` are the clusters that extend
   * it, nearest first. They are passed down only because an import at the end of the chain needs the corrections of all
   * of them. Hosts are added to `layers` on the way back, so the base cluster's come first.
   */
  async #extended(
    maps: readonly [MapNode, ...MapNode[]],
    chain: readonly string[],
    layers: HostLayers,
  ): Promise<MergedCluster | undefined> {
    const [map] = maps;
    if (entryOf(map, 'compose')) return this.#composed(maps, layers);
    if (entryOf(map, 'source')) return this.#corrected(maps, layers);
    if (!entryOf(map, 'extends')) {
      const builtIn = [map.at.file].find(isClusterName);
      return layers.add(map) ? { map, builtIn } : undefined;
    }

    const [path] = scalarsAt(map, 'extends', this);
    const baseFile = path && this.#clusterFile(path, chain);
    const base =
      baseFile &&
      (await this.#extended([baseFile.root, ...maps], [...chain, baseFile.file], layers));
    if (!base || !layers.add(map)) return undefined;
    return { ...base, map: mergeClusters(base.map, map) };
  }

  /** Merges the first of `maps` with the import of its source. */
  async #corrected(
    maps: readonly [MapNode, ...MapNode[]],
    layers: HostLayers,
  ): Promise<MergedCluster | undefined> {
    const [map] = maps;
    const extension = entryOf(map, 'extends');
    if (extension) return report(this, 'cluster/source-and-extends', {}, extension.keyAt);

    const path = entryOf(map, 'source')!.value;
    if (path.kind !== 'scalar' || path.text === '' || path.text.includes('://'))
      return report(this, 'cluster/source-is-no-path', {}, path.at);

    const { sources, importSource } = this.context;
    const imported = importSource && (await this.#import(importSource, path, maps));
    if (importSource && !imported) return undefined;

    const file = `${importedDirectoryOf(path.at.file)}/cluster.yaml`;
    const read = sources.read(file);
    const base = read && 'text' in read ? readYaml(file, read.text).root : undefined;
    if (base?.kind !== 'map') return report(this, 'cluster/source-not-imported', {}, path.at);

    layers.addImported(base);
    if (!layers.add(map, imported?.isOtherVersion)) return undefined;
    return { map: mergeClusters(base, map), imported };
  }

  /** Merges the first of `maps` with the cluster that its Compose project describes. */
  async #composed(
    maps: readonly [MapNode, ...MapNode[]],
    layers: HostLayers,
  ): Promise<MergedCluster | undefined> {
    const [map] = maps;
    const { at } = entryOf(map, 'compose')!.value;
    const rival = entryOf(map, 'extends') ?? entryOf(map, 'source');
    if (rival)
      return report(
        this,
        'language/both',
        { keys: `\`compose\` and \`${rival.key}\`` },
        rival.keyAt,
      );

    const { sources, readCompose } = this.context;
    const paths = composePaths(map);
    if (!paths) return report(this, 'cluster/compose-is-no-path', {}, at);
    if (!readCompose) return report(this, 'cluster/compose-not-read', {}, at);

    const composed = await readCompose({ paths, additions: mergeAdditions(maps) }).catch((error) =>
      this.#reportError(error, at),
    );
    if (!composed) return undefined;

    for (const [name, text] of composed.sources) sources.texts.set(name, text);
    if ('problems' in composed) return void this.problems.push(...composed.problems);
    if (!layers.add(composed.root) || !layers.add(map)) return undefined;
    return { map: mergeClusters(composed.root, map), composed };
  }

  /** Adds the files that the import writes to the sources. */
  async #import(importSource: SourceImporter, { text, at }: ScalarNode, maps: readonly MapNode[]) {
    const { sources, known, software } = this.context;
    const request = {
      path: resolve(sources.directoryOf(at.file), text),
      into: resolve(sources.cwd, importedDirectoryOf(at.file)),
      corrections: readCorrections(maps, software),
    };
    const imported = await known.imports
      .getOrInsertComputed(JSON.stringify(request), () => importSource(request))
      .catch((error) => this.#reportError(error, at));
    if (!imported) return undefined;

    for (const [name, content] of 'problems' in imported ? imported.sources : imported.files)
      sources.texts.set(name, content);
    if (!('problems' in imported)) return imported;

    for (const problem of imported.problems) this.problem(problem);
    return undefined;
  }

  #clusterFile({ text: path, at }: ScalarNode, chain: readonly string[]) {
    const { sources, known, renameBuiltIn } = this.context;
    const resolved = sources.resolveCluster(at.file, path);
    const file = renameBuiltIn?.(resolved) ?? resolved;
    if (chain.includes(file)) {
      const cycle = [...chain.slice(chain.indexOf(file)), file].join(' → ');
      return report(this, 'cluster/cyclic-extends', { chain: cycle }, at);
    }

    const read = sources.read(file);
    if (!read) {
      const packaged = listPackagedClusters(path, sources.directoryOf(at.file), sources.files);
      return report(this, 'cluster/not-found', { path }, at, clusterNameHint(path, packaged));
    }
    if ('why' in read) return report(this, 'input/unreadable', { path, why: read.why }, at);

    const composeCluster = clusterOfComposeFile(file, read.text);
    if (composeCluster) return { file, root: composeCluster };

    const yaml = known.read.getOrInsertComputed(file, () => readYaml(file, read.text));
    for (const problem of yaml.problems) this.problem(problem);

    const wanted = msg`[map-hosts] a map with \`hosts:\``;
    const root =
      yaml.root && expectMap(yaml.root, msg`[cluster-file] a cluster file`, this, wanted);
    if (root && entryOf(root, 'timeline')) return report(this, 'cluster/is-scenario', { path }, at);
    return root && { file, root };
  }

  /** Reports a `QuorateError` at the given location. Rethrows anything else. */
  #reportError(error: unknown, at: Span): undefined {
    if (!(error instanceof QuorateError)) throw error;
    for (const { code, message, exit, detail, hint } of allErrors(error)) {
      this.problem({ code, message, at, hint: exit === 2 ? (detail ?? hint) : hint });
    }
  }

  /**
   * Loads plugins in this order: the base plugin, those under `plugins:` (or the defaults), those that the plugin
   * source adds, the built-in plugins of listed roles that are still unknown, and `node` if `programs` has commands.
   * Returns undefined after reporting a problem.
   */
  async #loadPlugins(root: MapNode, composed: ComposeCluster | undefined) {
    const { sources } = this.context;
    const at = entryOf(root, 'plugins')?.keyAt ?? root.at;

    const plugins = new PluginList(this.context.plugins, sources);
    const named = await this.#addRequestedPlugins(plugins, root, at);
    if (!named) return undefined;

    try {
      await addPluginsOfRoles(plugins, root);
      if (hasCommands(root)) await plugins.add(PROGRAMS_PLUGIN, at);

      const registry = makeRegistry(plugins.definitions);
      const { problem } = collectInto(this.problems);
      const programs = readPrograms({ cluster: root, registry, sources, problem, composed });
      if (!programs) return undefined;

      return {
        registry: addProgramRoles(registry, programs),
        directories: plugins.directories,
        named,
        programs,
        plugins: plugins.resolvedNames.filter((name) => name !== BASE_PLUGIN),
      };
    } catch (error) {
      return this.#reportError(error, at);
    }
  }

  /**
   * Returns the plugins that the user listed, with their locations, for the warning about plugins without daemons.
   * Returns undefined after reporting each plugin that fails to load.
   */
  async #addRequestedPlugins(
    plugins: PluginList,
    root: MapNode,
    listAt: Span,
  ): Promise<Map<PluginDefinition, Span> | undefined> {
    const written = scalarsAt(root, 'plugins', this);
    const defaults = entryOf(root, 'plugins') ? [] : DEFAULT_PLUGINS;
    const implicit = [...defaults, ...(this.context.plugins.added ?? [])];
    const requested = [
      { text: BASE_PLUGIN, at: root.at },
      ...written,
      ...implicit.map((text) => ({ text, at: listAt })),
    ];

    const locations = new Map<PluginDefinition, Span>();
    let isValid = true;
    for (const { text, at } of requested) {
      try {
        await plugins.add(text, at);

        const isWritten = written.some((node) => node.at === at);
        const plugin = isWritten && plugins.get(text, at);
        if (plugin && !locations.has(plugin)) locations.set(plugin, at);

        for (const implied of IMPLIED_PLUGINS[text] ?? []) await plugins.add(implied, at);
      } catch (error) {
        this.#reportError(error, at);
        isValid = false;
      }
    }

    return isValid ? locations : undefined;
  }
}

/** Adds the built-in plugin of each listed role that no program or loaded plugin defines. */
async function addPluginsOfRoles(plugins: PluginList, root: MapNode): Promise<void> {
  const programs = entryOf(root, 'programs')?.value;
  const programNames = programs?.kind === 'map' ? programs.entries.map(({ key }) => key) : [];

  for (const { text, at } of claimedRoles(root)) {
    const pluginRoles = plugins.definitions.flatMap(({ roles = {} }) => Object.keys(roles));
    const isDefined = [...programNames, ...pluginRoles].some(
      (role) => role.toLowerCase() === text.toLowerCase(),
    );
    if (isDefined) continue;

    const builtIn = builtInPluginOf(text);
    if (builtIn !== undefined) await plugins.add(builtIn, at);
  }
}

/** For a path that may be meant as the name of a cluster. */
function clusterNameHint(path: string, packaged: readonly string[]): Text | undefined {
  if (packaged.length > 0) return suggestCluster(path, packaged);
  const isName = path.startsWith(NAME_PREFIX) || !/[./]/.test(path);
  if (!isName) return undefined;
  return suggestCluster(NAME_PREFIX + path.replace(NAME_PREFIX, ''), CLUSTER_NAMES);
}

function suggestCluster(name: string, known: readonly string[]): Text {
  const names = msg`[cluster-names] built-in clusters: ${formatList(known)}`;
  return didYouMean(name, known) ?? names;
}

/** Derives a cluster name: the folder name for a `cluster.yaml`, otherwise the file name without its extension. */
function nameFrom(file: string): string {
  const [fileName = '', directory] = file.split('/').reverse();
  const name = fileName.replace(/\.ya?ml$/, '');
  return name === 'cluster' && directory !== undefined ? directory : name;
}
