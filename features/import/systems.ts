/** A catalog of the built-in plugins' files, keys and roles, which keeps product knowledge out of the importer. */

import { basename } from 'node:path';
import { unique } from '../../core/base/util/lists.ts';
import type {
  ConfigurationFile,
  ConfPlan,
  HostPlan,
  ImageLayout,
  ImageVolume,
  ImportHints,
  NamedHost,
  PluginDefinition,
} from '../../core/plugin/declarations/define.ts';
import type {
  Ask,
  DaemonAddress,
  DaemonReport,
  NoAnswer,
  PublishedKey,
} from '../../core/plugin/declarations/published.ts';
import {
  releaseDifferencesFor,
  runningProducts,
  simulatedVersion,
} from '../../core/plugin/declarations/releases.ts';
import {
  currentKeyName,
  matchesNamePattern,
  typeOfKey,
} from '../../core/plugin/keys/configuration-keys.ts';
import { IMPORT_SOURCE } from '../../core/plugin/loading/loader.ts';
import {
  BUILT_IN_PLUGINS,
  makeRegistry,
  type Registry,
} from '../../core/plugin/loading/registry.ts';
import { withSubPlugins } from '../../core/plugin/loading/reserved.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import { plainContext, type Type } from '../../core/plugin/values/type.ts';
import { masterRoleQuorums } from '../../core/scenario/single-points.ts';
import { sortByDependencies } from '../../core/scenario/validate/start-roles.ts';
import { setKey } from '../../core/stdlib/formats/edit-keys.ts';
import {
  addToHadoopXml,
  type NamedValues,
  readHadoopXml,
  writeHadoopXml,
} from '../../core/stdlib/formats/hadoop-xml.ts';
import { readProperties } from '../../core/stdlib/formats/properties.ts';

/** Words in the names of helper containers, which run no daemon themselves. */
const HELPER =
  /(^|[^a-z])(init|format|setup|client|cli|exporter|ui|web|proxy|navigator|test)([^a-z]|$)/i;
const MAX_NAME_WORDS = 3;
const APACHE_VERSION = /^\d+\.\d+\.\d+(-hadoop3)?$/;
const BOOLEAN_OR_REFERENCE = /^\s*(true|false)\s*$|\$\{/i;

interface NamedText {
  readonly name: string;
  readonly text: string;
}

export class PluginCatalog {
  /** The plugins, in dependency order. */
  readonly plugins: readonly PluginDefinition[];
  readonly files: ReadonlyMap<string, ConfigurationFile>;
  readonly hints: readonly ImportHints[];
  readonly otherNames: ReadonlyMap<string, string>;
  /** Maps each name that a daemon goes by to its role. */
  readonly #roles = new Map<string, string>();
  /** Caches, because most hosts have copies of the same files. */
  readonly #typesByKey = new Map<string, readonly Type<unknown>[]>();
  readonly #hostsByFiles = new Map<string, readonly NamedHost[]>();

  private constructor(readonly registry: Registry) {
    this.plugins = sortByDependencies(registry.plugins);
    this.files = new Map(
      [...registry.configurationFiles].map(([name, { definition }]) => [name, definition]),
    );
    this.hints = this.plugins.flatMap(({ importing }) => importing ?? []);
    this.otherNames = new Map(
      this.hints.flatMap(({ otherNames = {} }) => Object.entries(otherNames)),
    );
    const daemons = this.hints.flatMap(({ daemons = {} }) => Object.entries(daemons));
    for (const [role, { names }] of daemons) for (const name of names) this.#roles.set(name, role);
  }

  static async load(): Promise<PluginCatalog> {
    return new PluginCatalog(
      makeRegistry(await Promise.all(BUILT_IN_PLUGINS.map((name) => IMPORT_SOURCE.load(name)))),
    );
  }

  /** The plugins that have workloads. */
  get withWorkloads(): readonly PluginDefinition[] {
    return this.plugins.filter((plugin) =>
      withSubPlugins(plugin, this.plugins).some((part) => part.workloads),
    );
  }

  /** The roles of a plugin and its sub-plugins. */
  rolesOf(plugin: PluginDefinition): string[] {
    return withSubPlugins(plugin, this.plugins).flatMap(({ roles = {} }) => Object.keys(roles));
  }

  /** The configuration files of a plugin and its sub-plugins. */
  fileNamesOf(plugin: PluginDefinition): string[] {
    return withSubPlugins(plugin, this.plugins).flatMap(({ configuration = {} }) =>
      Object.keys(configuration),
    );
  }

  /** Returns the role with exactly this name, such as `HBASE_MASTER`, as a list of zero or one. */
  roleNamed(name: string): string[] {
    const role = this.#roles.get(wordsOf(name).join(''));
    return role === undefined ? [] : [role];
  }

  /** The roles whose names occur in a text, as in `hadoop-namenode-2`. The longest match wins. */
  rolesIn(text: string): string[] {
    const words = HELPER.test(text) ? [] : wordsOf(text);
    const roles = new Set<string>();
    for (let at = 0; at < words.length; at++) {
      for (let count = MAX_NAME_WORDS; count > 0; count--) {
        const role = this.#roles.get(words.slice(at, at + count).join(''));
        if (role === undefined) continue;
        roles.add(role);
        at += count - 1;
        break;
      }
    }
    return [...roles];
  }

  isMaster(role: string): boolean {
    return masterRoleQuorums(this.plugins).has(role);
  }

  isWorker(role: string): boolean {
    return this.plugins.some(({ service }) => service?.workers?.includes(role));
  }

  readServer(address: DaemonAddress, ask: Ask): Promise<DaemonReport | NoAnswer> {
    return this.hints.find(({ readServer }) => readServer)!.readServer!(address, ask);
  }

  /**
   * Whether a daemon's published default differs from the simulated one, as it may in a vendor or unmodelled release.
   */
  isOtherDefault(
    role: string,
    version: string | undefined,
    { key, value, from }: PublishedKey,
  ): boolean {
    const [product] = runningProducts(this.plugins, [role]);
    if (!product || !version) return false;

    const isSimulatedRelease =
      APACHE_VERSION.test(version) && simulatedVersion(product, version) === version;
    if (isSimulatedRelease) return false;

    // The defaults of a bundled client, such as HBase's for HDFS, are not those of the cluster.
    const file = from.replace('-default', '-site');
    const isFileOfProduct = this.plugins.some(
      ({ releases, configuration = {} }) => releases?.product === product && file in configuration,
    );
    const [type] = isFileOfProduct ? this.#declaredTypes(file, key) : [];
    if (!type || type.inert || type.kind === 'text' || value.includes('${')) return false;

    const simulatedDefault =
      releaseDifferencesFor(this.plugins, { [product.name]: version }).defaults[key] ??
      type.default;
    return (
      simulatedDefault !== undefined && value.trim() !== '' && value.trim() !== simulatedDefault
    );
  }

  get launchers(): string[] {
    return this.hints.flatMap(({ launchers = [] }) => launchers);
  }

  /** Removes the commands from a script whose effect the import already reproduces. */
  withoutKnownEdits(script: string): string {
    return this.hints.reduce((rest, hints) => hints.withoutKnownEdits?.(rest) ?? rest, script);
  }

  isStockImage(image: string): boolean {
    return this.hints.some(({ stockImages }) => stockImages?.test(image));
  }

  imageLayout(image: string): ImageLayout | undefined {
    return this.hints.flatMap((hints) => hints.imageLayout?.(image) ?? [])[0];
  }

  /** Undefined if they are unknown. */
  imageVolumes(image: string): readonly ImageVolume[] | undefined {
    return this.hints.map((hints) => hints.imageVolumes?.(image)).find(Boolean);
  }

  /** The declared name of a file, which a distribution may call otherwise. */
  declaredName(name: string): string {
    return this.otherNames.get(name) ?? name;
  }

  /**
   * Returns the paths of configuration files. An alternative file name counts only if no file has the standard name.
   */
  confFilesAmong(paths: readonly string[]): string[] {
    const names = new Set(paths.map((path) => basename(path)));
    const isConf = (name: string) =>
      this.files.has(name) || (this.otherNames.has(name) && !names.has(this.declaredName(name)));
    return paths.filter((path) => isConf(basename(path)));
  }

  hasKeys(file: string): boolean {
    return (this.files.get(file)?.format ?? 'text') !== 'text';
  }

  /** Whether a key of a file has an effect in a simulation. */
  isSimulated(file: string, key: string): boolean {
    return this.#declaredTypes(file, key).some(({ inert }) => !inert);
  }

  isAddress(key: string): boolean {
    return this.hints.some(({ addressKeys }) => addressKeys?.test(key));
  }

  /** Whether the key has a type or is an address, so that a placeholder is not a valid value. */
  needsValue(file: string, key: string): boolean {
    const isAddress = this.isAddress(key);
    return this.#declaredTypes(file, key).some(
      ({ kind, inert }) => !inert && (isAddress || kind !== 'text'),
    );
  }

  /** Whether a value has the type of its property. */
  accepts(file: string, key: string, text: string, at: Span): boolean {
    const problems: unknown[] = [];
    const [type] = this.#declaredTypes(file, key);
    type?.read(
      { kind: 'scalar', text, at },
      plainContext({ problem: (problem) => problems.push(problem) }),
    );
    return problems.length === 0;
  }

  /** Returns the default of a Hadoop boolean property if `value` is invalid, since the daemons then fall back to it. */
  defaultInsteadOf(file: string, key: string, value: string): string | undefined {
    const [type] = this.#declaredTypes(file, key);
    if (this.files.get(file)?.format !== 'hadoop-xml') return undefined;
    const isBoolean = type?.kind === 'choice' && /^(true|false)$/.test(type.default ?? '');
    return isBoolean && !BOOLEAN_OR_REFERENCE.test(value) ? type.default : undefined;
  }

  /** Returns the key's declarations in all files of the same format, since daemons read several files. */
  #declaredTypes(file: string, key: string): readonly Type<unknown>[] {
    const { format } = this.files.get(file) ?? {};
    return this.#typesByKey.getOrInsertComputed(`${format} ${key}`, () =>
      [...this.files.values()]
        .filter((other) => other.format === format)
        .flatMap((other) => typeOfKey(other, key) ?? []),
    );
  }

  /** Returns the file that a key belongs in, going by the plugin's declaration or else the list of upstream keys. */
  fileOf(key: string): string | undefined {
    const files = [...this.files].filter(([, { format }]) => format === 'hadoop-xml');
    const includesKey = (names: readonly string[]) =>
      names.some((name) => matchesNamePattern(name, key));
    const declaring =
      files.find(([, { keys }]) => includesKey(Object.keys(keys))) ??
      files.find(([, { known }]) => includesKey(known?.() ?? [])) ??
      files.find(([, { renamed = {} }]) => Object.hasOwn(renamed, key));
    return declaring?.[0];
  }

  /** Whether {@link keysIn} finds all keys of a text. False if the text is invalid or has includes. */
  isReadable(file: string, text: string): boolean {
    const read = this.files.get(file)?.format === 'hadoop-xml' ? readHadoopXml(text) : undefined;
    return !read || ('includes' in read && read.includes.length === 0);
  }

  /** Returns where the text of an XML file is malformed. */
  syntaxErrorIn(file: string, text: string): { readonly line: number } | undefined {
    const read = this.files.get(file)?.format === 'hadoop-xml' ? readHadoopXml(text) : undefined;
    return read && 'failure' in read ? read.failure : undefined;
  }

  /** Parses a file's keys with their line numbers, replacing deprecated names. Empty if the text is invalid. */
  keysIn(file: string, text: string): { key: string; value: string; line: number }[] {
    const { format, renamed = {} } = this.files.get(file) ?? {};
    if (format === 'properties') return readProperties(text);
    const read = format === 'hadoop-xml' ? readHadoopXml(text) : undefined;
    if (!read || 'failure' in read) return [];
    return read.properties.flatMap(({ name, value, nameAt: { line } }) =>
      value === undefined ? [] : [{ key: currentKeyName(name, renamed), value, line }],
    );
  }

  /** Sets a key in the text of a configuration file. */
  withKey(file: string, text: string, key: string, value: string): string {
    return setKey(text, this.files.get(file) ?? {}, key, value);
  }

  /** Formats a configuration file with these keys, appended to the text `below`. */
  formatFile(file: string, keys: NamedValues, below?: string): string {
    if (this.files.get(file)?.format === 'hadoop-xml') {
      return below === undefined ? writeHadoopXml(keys) : addToHadoopXml(below, keys);
    }
    const lines = [...keys].map(([key, value]) => `${key}=${value.replaceAll('\\', '\\\\')}\n`);
    return [below?.replace(/(?<!\n)$/, '\n'), ...lines].join('');
  }

  /** Parses configuration files into the `HostPlan` of an unnamed host, without the loader's validation. */
  parseUnchecked(files: Iterable<NamedText>): HostPlan {
    const conf: Record<string, ConfPlan> = {};
    for (const { name, text } of files) {
      const keys = Object.fromEntries(
        this.keysIn(name, text).map(({ key, value }) => [key, value]),
      );
      conf[name] = { name, path: this.files.get(name)?.path ?? name, text, keys };
    }
    return { name: '', address: '', index: 1, conf, roles: [] };
  }

  /** Returns the hosts that these files name. */
  hostsNamedIn(files: readonly NamedText[]): readonly NamedHost[] {
    const key = files.map(({ name, text }) => `${name}\0${text}`).join('\0');
    return this.#hostsByFiles.getOrInsertComputed(key, () => {
      const host = this.parseUnchecked(files);
      return this.plugins.flatMap((plugin) => plugin.namedHosts?.(host) ?? []);
    });
  }

  hostNamesIn(files: readonly NamedText[]): string[] {
    return this.hostsNamedIn(files).map(({ name }) => name);
  }

  /** Returns the distinct host names in groups of files, each of which is read on its own. */
  hostNamesInEach(groups: readonly (readonly NamedText[])[]): string[] {
    // Equal groups yield the same list, and each may name every host.
    const lists = unique(groups.map((files) => this.hostsNamedIn(files)));
    return unique(lists.flat().map(({ name }) => name));
  }
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[a-z]+/g) ?? [];
}
