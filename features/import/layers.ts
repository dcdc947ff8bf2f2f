/**
 * Turns the files of a source into the layers of `conf:`: one for the cluster, and one for each host that differs.
 *
 * A layer is one entry of `conf:` in the cluster file, and later layers override earlier ones. The user's files are
 * referenced in place. A file that exists only inside the source, such as a ConfigMap entry, is "derived": it gets a
 * path under `imported/`.
 */

import { basename, posix, resolve } from 'node:path';
import { relativeReference } from '../../core/base/util/paths.ts';
import type { MissingConf } from '../../core/plugin/declarations/define.ts';
import type { Problem, Span } from '../../core/plugin/values/source.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import type { ImportInput } from '../source-files/input.ts';
import type { HostRegistry } from './hosts.ts';
import type { ConfFile } from './reading.ts';
import type { PluginCatalog } from './systems.ts';

/** A folder path, or inline files. For inline files, `why` explains an assumed value and is empty for user input. */
export type ConfLayer = string | Pick<MissingConf, 'why' | 'conf'>;

/** The folder for files that were extracted from a source, such as a ConfigMap. */
const DERIVED = 'imported';
/** Captures the file name of an include: `a.xml` in `href="a.xml"`, `"./a.xml"` or `"file:/etc/hadoop/a.xml"`. */
const INCLUDED_FILE = /\bhref\s*=\s*["'](?:\.\/|(?:file:)?\/(?:[^"']*\/)?)?([\w.-]+)["']/g;

export class ConfLayers {
  /** The files that were extracted from the source, keyed by their path in the project. */
  readonly derived = new Map<string, ConfFile>();
  /** The files and keys that plugins add. */
  readonly assumed: MissingConf[] = [];
  /** The paths in `derived`, by the name and the text of their files. */
  readonly #paths = new Map<string, string>();
  /** The default version of each file, by name. Hosts use it unless they have their own version. */
  readonly #shared = new Map<string, ConfFile>();
  /** The files that differ from the shared version, by host and then by file name. */
  readonly #filesByHost = new Map<string, Map<string, ConfFile>>();
  /** The hosts to which the source gives a version of a file, by its name. */
  readonly #owners = new Map<string, Set<string>>();

  constructor(
    private readonly input: ImportInput,
    private readonly systems: PluginCatalog,
    private readonly into: string,
    copies: readonly ConfFile[],
    hosts: HostRegistry,
  ) {
    for (const copy of rankForSharing(copies, systems))
      if (!this.#shared.has(copy.name)) this.#shared.set(copy.name, copy);

    for (const copy of copies) {
      for (const name of (copy.hosts ?? []).flatMap((host) => hosts.find(host)?.name ?? []))
        this.add(copy, name);
    }
  }

  /** Gives a file to one host, or makes it the shared version. */
  add(copy: ConfFile, host?: string): void {
    if (host === undefined) {
      this.#shared.set(copy.name, copy);
      return;
    }
    this.#owners.getOrInsertComputed(copy.name, () => new Set<string>()).add(host);

    const hostFiles = this.#filesByHost.get(host) ?? new Map<string, ConfFile>();
    if (copy.text === this.#shared.get(copy.name)?.text) hostFiles.delete(copy.name);
    else this.#filesByHost.set(host, hostFiles.set(copy.name, copy));
  }

  /** Gives a host its own version of a script, which begins with this line. */
  prependLine(host: string, name: string, line: string): void {
    const original = this.#filesByHost.get(host)?.get(name) ?? this.#shared.get(name);
    const locate: ConfFile['locate'] = (at, key) => {
      if (!original || at.line === 1) return undefined;
      const inOriginal = { ...at, line: at.line - 1 };
      return original.path
        ? { ...inOriginal, file: this.nameOf(original.path) }
        : original.locate?.(inOriginal, key);
    };
    const text = `${line}\n${original?.text ?? ''}`;
    this.add({ name, text, locate, edit: () => 'It contains no properties.' }, host);
  }

  /** The keys from another container's command line that a host gets, because it has no version of their file. */
  inheritedArguments(host: string): string[] {
    return [...this.#shared.values()]
      .filter(({ name }) => !this.#owners.get(name)?.has(host))
      .flatMap(({ argumentKeys = [] }) => argumentKeys);
  }

  get hostsWithOwn(): readonly string[] {
    return [
      ...new Set([...this.#filesByHost.keys(), ...this.assumed.flatMap(({ host }) => host ?? [])]),
    ];
  }

  /** The names of the files that come from the source or from a plugin. */
  get files(): ReadonlySet<string> {
    return new Set([
      ...this.#shared.keys(),
      ...[...this.#filesByHost.values()].flatMap((hostFiles) => [...hostFiles.keys()]),
      ...this.assumed.flatMap(({ conf }) => Object.keys(conf)),
    ]);
  }

  /** The whole files that plugins add, by name or path. */
  get assumedTexts(): [string, string][] {
    return this.assumed
      .flatMap(({ conf }) => Object.entries(conf))
      .filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  }

  /** The user's files that containers mount at a path that the configuration names. Their own names may be others. */
  get mountedPaths(): string[] {
    const named = [...this.derived.values()].filter(({ name }) => posix.isAbsolute(name));
    if (named.length === 0) return [];

    return this.input.readPaths.filter((path) =>
      named.some(({ text }) => text && text === this.input.text(path)),
    );
  }

  ofCluster(): ConfLayer[] {
    const copies = [...this.#shared.values()];
    const sourceLayers =
      copies.length === 0 ? [] : [this.#wholeFolder(copies) ?? this.#layerListing(copies)];
    return [...sourceLayers, ...this.assumed.filter(({ host }) => host === undefined)];
  }

  /** Returns a host's layers. Repeats the assumed keys for a host-specific file, which replaces the shared layers. */
  ofHost(host: string): ConfLayer[] {
    const hostFiles = this.#filesByHost.get(host) ?? new Map<string, ConfFile>();
    const repeated = this.assumed.flatMap(({ conf, host: onlyHost }) => {
      const files = Object.entries(conf).filter(
        ([name]) => hostFiles.has(name) && onlyHost === undefined,
      );
      return files.length > 0 ? [{ why: '', conf: Object.fromEntries(files) }] : [];
    });
    const sourceLayers =
      hostFiles.size > 0 ? [this.#layerListing([...hostFiles.values()], host)] : [];
    return [...sourceLayers, ...repeated, ...this.assumed.filter((conf) => conf.host === host)];
  }

  /** Moves a problem in an extracted file to the location of the value in the source. */
  locateInSource(problem: Problem): Problem {
    const copy = this.derived.get(problem.at.file);
    if (!copy) return { ...problem, at: { ...problem.at, file: this.nameOf(problem.at.file) } };
    const key = this.systems
      .keysIn(copy.name, copy.text)
      .findLast(({ line }) => line <= problem.at.line)?.key;
    return { ...problem, at: copy.locate?.(problem.at, key) ?? problem.at };
  }

  /**
   * Whether the import assembled the value at this location, so that it appears verbatim in none of the user's files.
   */
  isComposed({ file, line }: Span): boolean {
    const copy = this.derived.get(file);
    const entry =
      copy && this.systems.keysIn(copy.name, copy.text).findLast((key) => key.line <= line);
    if (!entry) return false;
    const value = entry.value.trim().replace(/[^\w\s]/g, '\\$&');
    const wholeValue = new RegExp(`(^|[\\s="'>])${value}($|[\\s"'<,}\\]])`);
    return !this.input.readPaths.some((path) => wholeValue.test(this.input.text(path) ?? ''));
  }

  /** Converts one of the loader's project-relative paths to a path relative to the current folder. */
  nameOf(file: string): string {
    const path = resolve(this.into, file);
    return DISK_FILES.kindOf(path) && this.input.paths.includes(path)
      ? this.input.sources.nameOf(path)
      : file;
  }

  #layerListing(copies: readonly ConfFile[], host?: string): ConfLayer {
    const pathOf = (copy: ConfFile) => {
      if (copy.path) return relativeReference(this.into, copy.path);
      const pathOfEqualFile = this.#paths.get(contentKey(copy));
      const path = pathOfEqualFile ?? posix.join(DERIVED, host ?? '', posix.normalize(copy.name));
      if (!pathOfEqualFile) this.#derive(path, copy);
      return `./${path}`;
    };
    const sorted = copies.toSorted((a, b) => (a.name < b.name ? -1 : 1));
    return { why: '', conf: Object.fromEntries(sorted.map((copy) => [copy.name, pathOf(copy)])) };
  }

  /** Records a file as extracted from the source, along with the files that it includes. */
  #derive(path: string, copy: ConfFile): void {
    this.derived.set(path, copy);
    if (!this.#paths.has(contentKey(copy))) this.#paths.set(contentKey(copy), path);
    for (const [, name = ''] of copy.text.matchAll(INCLUDED_FILE)) {
      const text = copy.beside?.(name);
      const target = posix.join(posix.dirname(path), name);
      if (text !== undefined && !this.derived.has(target))
        this.#derive(target, { name, text, beside: copy.beside, edit: copy.edit });
    }
  }

  /** Returns the input folder as a layer, if the loader would find exactly these files in it. */
  #wholeFolder(copies: readonly ConfFile[]): string | undefined {
    const { input, systems } = this;
    const isInPlace = ({ path, name }: ConfFile) =>
      path && basename(path) === name && input.paths.includes(path);
    if (input.file || !input.isPlain || !copies.every(isInPlace)) return undefined;
    const confPaths = systems.confFilesAmong(input.paths);
    const isSame = confPaths.every(
      (path) => this.#shared.get(basename(path))?.text === input.text(path),
    );
    return isSame ? relativeReference(this.into, input.directory) : undefined;
  }
}

/**
 * Ranks the candidates for the shared version, which goes to hosts that lack the file, such as the client host. A
 * version that is tied to no host wins. Next comes the one with the most keys, then the one on the most hosts, then the
 * longest.
 */
function rankForSharing(copies: readonly ConfFile[], systems: PluginCatalog): ConfFile[] {
  const weight = (copy: ConfFile) =>
    copy.hosts ? systems.keysIn(copy.name, copy.text).length : Number.MAX_SAFE_INTEGER;

  const hostCountByText = new Map<string, number>();
  for (const { text, hosts: copyHosts = [] } of copies)
    hostCountByText.set(text, (hostCountByText.get(text) ?? 0) + copyHosts.length);

  const ranked = copies.map((copy) => ({
    copy,
    weight: weight(copy),
    share: hostCountByText.get(copy.text)!,
  }));
  ranked.sort(
    (a, b) => b.weight - a.weight || b.share - a.share || b.copy.text.length - a.copy.text.length,
  );
  return ranked.map(({ copy }) => copy);
}

function contentKey({ name, text }: ConfFile): string {
  return name + text;
}
