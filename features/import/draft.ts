/** Loads drafts of the cluster file during an import, to reuse the loader's validation and merging of files. */

import { SIZE_LIMITS } from '../../core/base/errors/limits.ts';
import type { FileKey, HostPlan, NamedHost } from '../../core/plugin/declarations/define.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { ClusterModel } from '../../core/scenario/cluster-model.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import type { ImportInput, ImportProblems } from '../source-files/input.ts';
import { type ClusterEntries, formatClusterFile } from './cluster-file.ts';
import type { DiscoveredHost } from './hosts.ts';
import { CLUSTER_FILE } from './imported.ts';
import type { ConfLayers } from './layers.ts';
import type { PluginChoice } from './plugins.ts';

/** A dummy host, which gets the files that are shared by all hosts. */
const OTHER_HOST = 'any-other-host';

/** The configuration files known so far for each host. */
export interface DraftHostFiles {
  of(host: DiscoveredHost): HostPlan;
  /** The shared files, for hosts without host-specific ones. */
  readonly anywhere: HostPlan;
  readonly named: readonly NamedHost[];
  /** Where a host's files set a property. Undefined if the user's files do not have it. */
  placeOf(host: DiscoveredHost, property: FileKey): Span | undefined;
}

export interface LoadedDraft {
  readonly plan: ClusterModel;
  readonly origins: LoadedCluster['origins'];
  /** The text of each file, keyed by its path in the project. */
  readonly files: ReadonlyMap<string, string>;
  /** All that the loader has read, such as included files, by their paths from the project. */
  readonly loaded: ReadonlyMap<string, string>;
}

/** Thrown to abort an import with these problems. */
export class ImportAborted {
  constructor(readonly result: ImportProblems) {}
}

type Entries = Omit<ClusterEntries, 'plugins' | 'conf'>;

export class DraftLoader {
  constructor(
    private readonly input: ImportInput,
    readonly choice: PluginChoice,
    readonly layers: ConfLayers,
    private readonly into: string,
  ) {}

  /** Loads only the hosts with host-specific files, plus a dummy for the shared files. @throws ImportAborted */
  async files(): Promise<DraftHostFiles> {
    const { layers } = this;
    const hosts = [OTHER_HOST, ...layers.hostsWithOwn].map((name) => ({
      name,
      words: {},
      conf: layers.ofHost(name),
    }));

    // Load in batches: the loader treats hosts without roles as one ZooKeeper ensemble, whose size is limited.
    const drafts: LoadedDraft[] = [];
    for (let at = 0; at < hosts.length; at += SIZE_LIMITS.ensemble.most) {
      drafts.push(await this.load({ hosts: hosts.slice(at, at + SIZE_LIMITS.ensemble.most) }));
    }
    const loaded = drafts.flatMap(({ plan }) => plan.hosts);
    const origins = new Map(drafts.flatMap((draft) => [...draft.origins]));

    // Leaves out the files that plugins generate from roles, and the addresses that the loader assigns.
    const sourceFiles = layers.files;
    const plans = loaded.map((host): HostPlan => {
      const files = Object.entries(host.conf).filter(([name]) => sourceFiles.has(name));
      return { ...host, address: '', conf: Object.fromEntries(files) };
    });
    const anywhere = plans[0]!;

    const byName = new Map(plans.map((host) => [host.name, host]));
    return {
      anywhere,
      named: plans.flatMap((host) =>
        this.choice.loaded.flatMap((plugin) => plugin.namedHosts?.(host) ?? []),
      ),
      of: ({ name, address = '', aliases }) => ({
        ...(byName.get(name) ?? anywhere),
        name,
        address,
        aliases: [...aliases],
      }),
      placeOf({ name }, { file, key }) {
        const origin = (origins.get(name) ?? origins.get(OTHER_HOST))?.get(file)?.get(key);
        if (origin?.kind !== 'written' || origin.at.file === CLUSTER_FILE) return undefined;
        const { at } = layers.locateInSource({ code: '', message: '', at: origin.at });
        return layers.derived.has(at.file) ? undefined : at;
      },
    };
  }

  /** @throws ImportAborted */
  async load(entries: Entries): Promise<LoadedDraft> {
    const result = await this.tryLoad(entries);
    if ('plan' in result) return result;
    throw new ImportAborted(result);
  }

  async tryLoad(entries: Entries): Promise<LoadedDraft | ImportProblems> {
    const { layers } = this;
    const plugins = this.choice.listed.map(({ name }) => name);
    const files = new Map([
      [CLUSTER_FILE, formatClusterFile({ ...entries, plugins, conf: layers.ofCluster() })],
    ]);
    for (const [path, { text }] of layers.derived) files.set(path, text);

    const { loaded, problems, sources } = await loadScenarios([CLUSTER_FILE], {
      cwd: this.into,
      files: this.input.sources.files,
      texts: new Map([...this.input.edited, ...files]),
    });
    const cluster = loaded.find((item) => 'origins' in item);
    if (cluster && problems.length === 0)
      return { plan: cluster.model, origins: cluster.origins, files, loaded: sources };

    // Remove duplicates, since problems in several extracted files can map to the same line of the user's files.
    const located = problems.map((problem) => layers.locateInSource(problem));
    return {
      problems: [...new Map(located.map((problem) => [JSON.stringify(problem), problem])).values()],
      sources: new Map([...sources, ...this.input.sources.texts]),
    };
  }
}
