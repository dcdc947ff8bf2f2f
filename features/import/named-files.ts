/** Puts files of the source at the paths by which its configuration names them, such as a JAAS file or a list of hosts. */

import { basename, dirname, posix } from 'node:path';
import {
  type Assumption,
  stated,
  weighedAsGuess,
} from '../../core/plugin/declarations/assumption.ts';
import type {
  HostPlan,
  ImportSource,
  PluginDefinition,
} from '../../core/plugin/declarations/define.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { ImportInput } from '../source-files/input.ts';
import type { DraftHostFiles, DraftLoader } from './draft.ts';
import type { DiscoveredHost, HostRegistry } from './hosts.ts';
import type { ConfFile, Mount, SourceContents, StartedContainer } from './reading.ts';
import { servicesOf } from './stand-ins.ts';
import type { PluginCatalog } from './systems.ts';
import { assume } from './wordings.ts';

type FileContent = Pick<ConfFile, 'text' | 'path'>;

export class NamedFiles {
  readonly #placed = new Set<string>();
  /** The paths of needed files that the source lacks, each with the plugin that needs it. */
  readonly #missing = new Map<string, PluginDefinition>();
  /** The paths for which several different files fit equally well, each with the names of these. */
  readonly #ambiguous = new Map<string, readonly string[]>();
  readonly #confDirectories: ReadonlySet<string>;

  constructor(
    private readonly input: ImportInput,
    private readonly reading: SourceContents,
    private readonly hosts: HostRegistry,
    private readonly plugins: readonly PluginDefinition[],
    private readonly systems: PluginCatalog,
  ) {
    this.#confDirectories = new Set(
      reading.copies.flatMap(({ path }) => (path ? dirname(path) : [])),
    );
  }

  /** Adds the named files to the draft, then those that they name in turn. @throws ImportAborted */
  async addTo(draft: DraftLoader, source: ImportSource): Promise<DraftHostFiles> {
    const files = await draft.files();
    const hostsWithFiles = draft.layers.hostsWithOwn.flatMap((name) => this.hosts.find(name) ?? []);
    const placedBefore = this.#placed.size;

    for (const plan of [files.anywhere, ...hostsWithFiles.map(files.of)])
      this.#addFilesNamedBy(plan, draft, source);

    return this.#placed.size > placedBefore ? this.addTo(draft, source) : files;
  }

  #addFilesNamedBy(plan: HostPlan, draft: DraftLoader, source: ImportSource): void {
    const presentPaths = Object.values(plan.conf).map(({ path }) => path);

    for (const plugin of this.plugins) {
      for (const { path, isNeeded } of plugin.importing?.namedFiles?.(plan, source) ?? []) {
        if (presentPaths.includes(path) || this.#placed.has(path) || this.#missing.has(path))
          continue;

        if (this.#place(path, draft)) this.#placed.add(path);
        else if (isNeeded) this.#missing.set(path, plugin);
      }
    }
  }

  get assumptions(): Assumption[] {
    const placed = assume('files-placed', { paths: [...this.#placed] });
    const missing = [...this.#missing].map(([path, plugin]) => ({
      ...weighedAsGuess(assume('missing-file', { path })),
      supply: `\`${posix.basename(path)}\`, next to the other files`,
      touches: servicesOf([plugin], this.plugins),
    }));

    const ambiguous = [...this.#ambiguous].map(([path, [chosen, ...rivals]]) => ({
      ...assume('ambiguous-file', { path, chosen: chosen! }),
      supply: `the directory without ${formatList(rivals)}, or with a directory for each host`,
    }));
    const unmounted = [...this.#placed].flatMap((path) => this.#unmounted(path) ?? []);

    return [
      ...(this.#placed.size > 0 ? [stated(placed)] : []),
      ...missing,
      ...ambiguous,
      ...unmounted,
    ];
  }

  /**
   * Returns an assumption if a container refers to this path without mounting it. A stock image contains none of the
   * user's files, so the real daemon may lack the file that the simulated one gets.
   */
  #unmounted(path: string): Assumption | undefined {
    const lacksMount = ({ image, variables, mounts, isInit }: StartedContainer) =>
      !isInit &&
      this.systems.isStockImage(image) &&
      [...variables.values()].some((value) => value.includes(`=${path}`)) &&
      !mounts.some((mount) => covers(mount, path));
    const host = this.hosts.all.find(({ machine }) => machine?.start?.containers.some(lacksMount));
    if (!host) return undefined;
    return {
      ...assume('unmounted-file', { host: host.name, path }),
      supply: 'a mount for that file',
    };
  }

  /**
   * Adds the file for `path` to the layers. Returns false if the source has no such file.
   *
   * A host gets the file that its container mounts there, or else one from the host's own directory. The shared version
   * is a file that belongs to no host, else the first host's, else an inline text such as a ConfigMap entry.
   */
  #place(path: string, { layers }: DraftLoader): boolean {
    const name = posix.basename(path);
    const candidates = this.input.paths.filter((other) => basename(other) === name);
    const candidatesByOwner = Map.groupBy(candidates, (other) => this.#ownerOf(other));
    const ownedBy = (host?: DiscoveredHost) => candidatesByOwner.get(host) ?? [];
    const hostFiles = this.hosts.all.flatMap((host) => {
      const hostFile = mountedAt(path, host) ?? this.#bestFor(path, ownedBy(host));
      return hostFile ? { ...hostFile, host: host.name } : [];
    });

    const inline = this.reading.texts?.get(name);
    const everyHostHasFile = hostFiles.length > 0 && hostFiles.length === this.hosts.all.length;
    // If the source lists the hosts and each has its own file, files that belong to no host are ignored.
    const unowned = this.#bestFor(path, everyHostHasFile && this.reading.machines ? [] : ownedBy());
    const shared = unowned ?? hostFiles[0] ?? (inline === undefined ? undefined : { text: inline });
    if (!shared) return false;

    const copyOf = (file: FileContent) => ({
      ...file,
      name: path,
      edit: () => 'It contains no properties.',
    });

    layers.add(copyOf(shared));
    for (const hostFile of hostFiles) layers.add(copyOf(hostFile), hostFile.host);
    return true;
  }

  /** The host in whose folder a file lies. */
  #ownerOf(file: string): DiscoveredHost | undefined {
    const directories = this.input.nameOf(file).split('/').slice(0, -1);
    return directories.map((name) => this.hosts.find(name)).find(Boolean);
  }

  /** Prefers the file whose folders end like those of the named path, then one beside the configuration. */
  #bestFor(named: string, candidates: readonly string[]): FileContent | undefined {
    const { input } = this;
    const ranked = candidates.flatMap((path) => {
      const text = input.text(path);
      const isBeside = this.#confDirectories.has(dirname(path));
      const rank = 2 * equalLastParts(named, input.nameOf(path)) + Number(isBeside);
      return text === undefined ? [] : { path, text, rank };
    });
    const [best] = ranked.sort((a, b) => b.rank - a.rank);
    if (!best) return undefined;

    const rivals = ranked.filter(({ rank, text }) => rank === best.rank && text !== best.text);
    const names = [best, ...rivals].map(({ path }) => input.nameOf(path));
    if (rivals.length > 0) this.#ambiguous.set(named, names);
    return best;
  }
}

/** The file that a container of the host has mounted at this path, whatever its name is outside. */
function mountedAt(path: string, { machine }: DiscoveredHost): FileContent | undefined {
  const text = (machine?.start?.containers ?? [])
    .flatMap(({ mounts }) => mounts)
    .filter((mount) => covers(mount, path))
    .map((mount) => mount.texts?.().get(path.slice(mount.target.length + 1)))
    .findLast((mounted) => mounted !== undefined);
  return text === undefined ? undefined : { text };
}

function covers({ target }: Mount, path: string): boolean {
  return `${path}/`.startsWith(`${target}/`);
}

/** Counts the trailing segments that two different paths share: 2 for `/etc/zk/jaas.conf` and `m1/zk/jaas.conf`. */
function equalLastParts(first: string, second: string): number {
  const parts = first.split('/').reverse();
  const secondParts = second.split('/').reverse();
  return parts.findIndex((part, at) => part !== secondParts[at]);
}
