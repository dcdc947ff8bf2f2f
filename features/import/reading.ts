/**
 * The contents of a source, in a form that all formats share.
 *
 * Throughout the importer, a `reading` is a `SourceContents`, a `copy` is a `ConfFile`, a `machine` is a host that the
 * source itself lists (`SourceHost`), and `systems` is the `PluginCatalog`.
 */

import { basename, dirname } from 'node:path';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { Statement } from '../../core/plugin/declarations/statement.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { EditedFiles } from '../source-files/document.ts';
import { type ImportInput, isDockerfile } from '../source-files/input.ts';
import type { Pod } from './pods.ts';
import type { PluginCatalog } from './systems.ts';

/** Reads one format. Returns undefined if the input is not in it. */
export type SourceReader = (
  input: ImportInput,
  systems: PluginCatalog,
) => SourceContents | undefined;

export interface SourceContents {
  /** A description of the source for messages, such as "the Compose file `compose.yaml`". */
  readonly source: string;
  readonly copies: readonly ConfFile[];
  /** The paths of the files that were used besides those of `copies`, such as a Compose file. */
  readonly documents?: readonly string[];
  /** The hosts, if the source lists them. */
  readonly machines?: readonly SourceHost[];
  /** Hosts that have their own folder of configuration files. The files may mention further hosts. */
  readonly directories?: readonly string[];
  /** Folders with the files of other clusters. */
  readonly foreign?: readonly string[];
  /** Lines that the source adds to `/etc/hosts`. */
  readonly addresses?: readonly { readonly name: string; readonly address: string }[];
  readonly assumptions?: readonly Assumption[];
  /** The text of non-configuration files such as scripts, keyed by file name. */
  readonly texts?: ReadonlyMap<string, string>;
  /** `software`, `isManaged` and `groups` are documented in `ImportSource`. */
  readonly software?: readonly string[];
  readonly isManaged?: boolean;
  readonly groups?: ReadonlyMap<string, readonly string[]>;
  /** True if `copies` were rebuilt from what daemons publish, so that their keys have no other place. */
  readonly isPublished?: boolean;
  /** True if running daemons know the racks of hosts, of which they may publish only some. */
  readonly usesRacks?: boolean;
  /** The versions that running daemons state. */
  readonly releases?: readonly { readonly role: string; readonly version: string }[];
  /** How long the last start of each role took, in milliseconds. */
  readonly startTimes?: Readonly<Record<string, number>>;
  /** Commands that save the pages of a running cluster. Empty unless one could not be read. */
  readonly saveCommands?: readonly string[];
  /** The plugins that have files, but whose daemons no container starts, by name. Undefined if that is not checked. */
  readonly unstarted?: ReadonlyMap<string, UnstartedSystem>;
  /** Returns a setter for the keys of a file that the source does not have yet. */
  editNew?(file: string): KeySetter;
}

export interface UnstartedSystem {
  readonly reason: Statement;
  /** The names of its files that no daemon reads. */
  readonly files: readonly string[];
}

export function isLeftover(fileName: string, { unstarted }: SourceContents): boolean {
  return [...(unstarted?.values() ?? [])].some(({ files }) => files.includes(fileName));
}

export interface SourceHost {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly address?: string | undefined;
  readonly rack?: string | undefined;
  /** The roles that the source starts here. */
  readonly roles: readonly string[];
  /** The roles that the host's name suggests. */
  readonly likely?: readonly string[];
  /** True if the host runs only `roles`. Otherwise a script may start more daemons. */
  readonly isExact?: boolean;
  /** True if the host is a guess. The source does not name it, and gives at most the size of its group. */
  readonly isGuessed?: boolean;
  /** If the size of the host's group is a guess: that group, and the input that would settle it. */
  readonly countFrom?: { readonly group: string; readonly supply: string } | undefined;
  /** The container image. It starts with `./` if the Compose project builds the image itself. */
  readonly kind?: string;
  readonly start?: StartContext;
  readonly pod?: Pod;
  /** True for a host-network container. It has its node's name and address, which the source does not give. */
  readonly hasNodeName?: boolean;
}

/** How a container is started. */
export interface StartContext {
  readonly variables: ReadonlyMap<string, string>;
  readonly commands: readonly string[];
  /** The name of the service or workload. */
  readonly owner: string;
  /** The domain of a pod that has a name in DNS. */
  readonly domain?: string | undefined;
  /** Init containers come first. */
  readonly containers: readonly StartedContainer[];
}

export interface StartedContainer {
  readonly image: string;
  readonly command: readonly string[];
  readonly replacesEntrypoint: boolean;
  /** The commands of `postStart`, `pre_start` and the like. */
  readonly hooks: string;
  readonly isInit: boolean;
  readonly roles: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
  readonly mounts: readonly Mount[];
  /** Undefined if the source has no Dockerfile for the image. */
  readonly builtVolumes?: BuiltVolumes | undefined;
  /** The files that its daemon gets, if a script has written these files and set these variables. */
  confFiles(written: readonly ConfFile[], variables: ReadonlyMap<string, string>): ConfFile[];
}

/** The volumes that a Dockerfile declares. */
export interface BuiltVolumes {
  readonly paths: readonly string[];
  /** The image that it starts from, which may declare more. */
  readonly base: string;
}

export interface Mount {
  readonly target: string;
  /** The volume's name, or the path of a bind mount. Undefined for an anonymous volume. */
  readonly source?: string | undefined;
  /** The configuration files, by path below `target` ('' for a single file). If absent, the mount only hides others. */
  readonly files?: readonly { readonly path: string; readonly copy: ConfFile }[];
  /** Reads all its files, by such paths. */
  texts?(): ReadonlyMap<string, string>;
  /** The name of a volume to which the containers of a pod can write. */
  readonly volume?: string | undefined;
  /** True if its files outlive the container. */
  readonly isPersistent?: boolean;
  /** True if the files do not show that, as for an inline CSI volume, whose driver decides. */
  readonly mayBeTemporary?: boolean;
  readonly isReadOnly?: boolean;
  /** True if each pod gets its own volume of that name, from a claim template. */
  readonly isPerPod?: boolean;
}

/** One version of a configuration file, with the hosts that have it. */
export interface ConfFile {
  /** The file's name, such as `hdfs-site.xml`. */
  readonly name: string;
  readonly text: string;
  /** The path of the user's file. Set only if that file contains exactly `text`. */
  readonly path?: string | undefined;
  /** The path of the user's file from which `text` was made, with or without changes. */
  readonly origin?: string | undefined;
  /** Reads a sibling file, to resolve includes. Set only if there is no `path`. */
  readonly beside?: ((name: string) => string | undefined) | undefined;
  /** If undefined, this version applies to all hosts without a host-specific one. */
  readonly hosts?: readonly string[] | undefined;
  /** Maps a location in `text` to the user's files. `key` is the configuration key at or before that location. */
  locate?(at: Span, key: string | undefined): Span | undefined;
  readonly edit: KeySetter;
  /** The keys in `text` that come from a container's command line. */
  readonly argumentKeys?: readonly string[];
  /** The keys in `text` that come from a start script's options, or from a variable that lists several. */
  readonly explicitKeys?: readonly string[];
  /** Set if `text` is a guess. */
  readonly assumption?: Assumption | undefined;
}

/** Sets a key in the user's files. Returns the reason if that is not possible. */
export type KeySetter = (files: EditedFiles, key: string, value: string) => string | undefined;

export function keySetterFor(
  systems: PluginCatalog,
  name: string,
  paths: readonly string[],
): KeySetter {
  return (files, key, value) => {
    for (const path of paths) files.change(path, (text) => systems.withKey(name, text, key, value));
    return undefined;
  };
}

/** Reads one of the user's configuration files. Returns an empty list if it cannot be read. */
export function readConfFile(
  input: ImportInput,
  systems: PluginCatalog,
  path: string,
  name = systems.declaredName(basename(path)),
): ConfFile[] {
  const text = input.readRequired(path);
  return text === undefined
    ? []
    : [{ name, text, path, origin: path, edit: keySetterFor(systems, name, [path]) }];
}

/** Returns the file with another text. Locations still lead to the user's file. */
export function withText(input: ImportInput, copy: ConfFile, text: string): ConfFile {
  return text === copy.text ? copy : { ...withoutPath(input, copy), text };
}

/** Returns the file as one that is copied into the project. Locations still lead to the user's file. */
export function withoutPath(input: ImportInput, copy: ConfFile): ConfFile {
  const { path, locate } = copy;
  return {
    ...copy,
    path: undefined,
    locate: path ? (at) => ({ ...at, file: input.at(path).file }) : locate,
  };
}

/** A value with its location in the source. */
export interface LocatedValue {
  readonly value: string;
  at?(): Span;
}

/** Builds the configuration file that a tool would generate by appending these keys to `baseText`. */
export function confFileFromKeys(
  systems: PluginCatalog,
  name: string,
  keys: ReadonlyMap<string, LocatedValue>,
  edit: KeySetter,
  baseText?: string,
): ConfFile {
  const values = [...keys].map(([key, { value }]) => [key, value] as const);
  const text = systems.formatFile(name, values, baseText);
  return { name, text, edit, locate: (_at, key) => keys.get(key ?? '')?.at?.() };
}

/** Returns the copies that differ from every shared file. */
export function withoutSharedFiles(
  copies: readonly ConfFile[],
  shared: readonly ConfFile[],
): ConfFile[] {
  return copies.filter(
    ({ name, text }) => !shared.some((copy) => copy.name === name && copy.text === text),
  );
}

/** Keeps the last file of each name, at the position of the first. */
export function lastOfEachName(copies: readonly ConfFile[]): ConfFile[] {
  return [...new Map(copies.map((copy) => [copy.name, copy])).values()];
}

/** Whether the source starts a daemon on a host, or the host's name suggests one. */
export function mayRunDaemon({
  roles,
  likely = [],
}: Pick<SourceHost, 'roles' | 'likely'>): boolean {
  return roles.length + likely.length > 0;
}

/** The size limit in characters. Larger files are unlikely to be scripts or host tables, and are skipped. */
const MAX_TEXT_LENGTH = 1_000_000;

/** Returns name -> text for the source's small files. If several have the same name, the longest wins. */
export function readSmallFiles(input: ImportInput, reading: SourceContents): Map<string, string> {
  const { texts = new Map(), copies } = reading;
  const smallFiles = listSmallFiles(input, reading).map(
    ([path, text]) => [basename(path), text] as const,
  );
  const namedTexts = [
    ...smallFiles,
    ...texts,
    ...copies.map(({ name, text }) => [name, text] as const),
  ];
  return new Map(namedTexts.sort(([, a], [, b]) => a.length - b.length));
}

export function listSmallFiles(
  input: ImportInput,
  { foreign = [], machines = [] }: SourceContents,
): (readonly [path: string, text: string])[] {
  const scriptOrTableName =
    /^[^.]+$|\.(sh|py|map|data|txt|conf|cfg|env|include|exclude|hosts|table|list|properties|dynamic|\d+)$/;
  // If the user names a Compose file, the images that it builds still tell their releases.
  const buildsImages = machines.some(({ kind }) => kind?.startsWith('./'));
  const isBuiltDockerfile = (path: string) => buildsImages && isDockerfile(path);
  const candidates = input.file ? input.paths.filter(isBuiltDockerfile) : input.paths;
  const paths = candidates.filter(
    (path) =>
      (scriptOrTableName.test(basename(path)) || isDockerfile(path)) &&
      !foreign.includes(dirname(path)),
  );

  return paths
    .map((path) => [path, input.text(path) ?? ''] as const)
    .filter(([, text]) => text !== '' && text.length < MAX_TEXT_LENGTH);
}
