/**
 * `org.apache.hadoop.conf.Configuration` of one process, read once at startup. Load order:
 * core-default, core-site, then the default and site files of each system. Later values override
 * earlier ones unless an earlier file marks them `final`.
 */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import {
  assumeBackport,
  type IncludeReader,
  isVersionInRange,
  type KeyInRelease,
  msg,
  noteDifference,
  readHadoopXml,
  remembered,
  UNUSED_VALUE,
  unitIn,
} from '../../../core/plugin/internal.ts';
import { ioError, JavaException } from '../../../core/stdlib/java/index.ts';
import { dirname, resolvePath } from '../../zookeeper/api.ts';
import { type Logger, loggerOf } from '../log/logger.ts';
import { HADOOP_DIFFERENCES } from '../unmodelled-differences.ts';
import { expandVariables } from './expand.ts';
import type { HadoopKey } from './hadoop-key.ts';
import { CORE_SITE, defaultIn, type HadoopSite, hasKey } from './hadoop-site.ts';
import { keysInRelease } from './release-keys.ts';
import { readsName } from './undeclared-keys.ts';
import { readLong } from './values.ts';

/** The only keys of `core-site.xml` that just one system declares. Other daemons must not take them for ignored. */
const OF_YARN = /^hadoop\.zk\.(?!kerberos|server)/;
const LINES_WITHOUT_COMMA = /[^,\s][ \t]*\n\s*[^,\s]/;
const PARSING = 'com.ctc.wstx.exc.WstxParsingException';

/** A configuration property, with its variables not yet expanded. */
export interface Property {
  readonly name: string;
  readonly value: string;
  readonly isFinal: boolean;
  /** The file that set the property, such as `hdfs-site.xml` or `hdfs-default.xml`. */
  readonly source: string;
}

export class Configuration {
  /** The deprecation warnings that were already logged. */
  private readonly deprecations = new Set<string>();
  /** Values from the files, without defaults; undefined hides a default. */
  private readonly values = new Map<string, string | undefined>();
  private readonly finals = new Set<string>();
  /** The keys that a file sets under a name that the release does not have yet. */
  private readonly laterNames = new Set<string>();
  /** Key -> the file that set it. A key without an entry was set by the program. */
  private readonly sources = new Map<string, string>();
  /** Cache of parsed values for keys read without suffixes. Every change clears it. */
  private readonly known = new Map<HadoopKey<unknown>, unknown>();
  private readonly system: ReadonlyMap<string, string>;
  private readonly log: Logger;
  private readonly releaseKeys: readonly ReadonlyMap<string, KeyInRelease>[];

  private constructor(
    private readonly sys: System,
    private readonly sites: readonly HadoopSite[],
  ) {
    const user = sys.env.get('USER') ?? 'root';
    this.system = new Map([
      ['user.name', user],
      ['user.home', sys.env.get('HOME') ?? `/${user}`],
      ['user.dir', sys.cwd],
      ['java.io.tmpdir', '/tmp'],
    ]);
    this.log = loggerOf(sys);
    this.releaseKeys = sites
      .filter(({ isPartial }) => !isPartial)
      .map(({ releaseKeys, file }) => keysInRelease(releaseKeys, file, sys.release.versions));
  }

  /**
   * Loads `core-site.xml`, then `sites`. A missing file counts as empty, and a repeated one comes without its defaults.
   * @throws JavaException RuntimeException
   */
  static load(sys: System, ...sites: readonly HadoopSite[]): Configuration {
    const all = [CORE_SITE, ...sites];
    const configuration = new Configuration(sys, [...new Set(all)]);
    for (const [at, site] of all.entries()) {
      if (all.indexOf(site) === at) configuration.addDefaults(site);
      configuration.addFile(sys, `${site.folder(sys.env)}/${site.file}`);
    }
    return configuration;
  }

  /** A value with its variables expanded. Accepts deprecated names and logs a warning. */
  get(name: string): string | undefined {
    const value = this.expanded(this.getRaw(this.currentName(name)));
    // `quorate assess` dropped this value because `undeclared-keys.ts` does not keep the key. Warn that results may differ.
    if (value === UNUSED_VALUE)
      this.sys.caveat({
        notModelled: name,
        what: msg`[value-left-out] its value was omitted from the simulated cluster`,
        isProperty: true,
      });
    return value;
  }

  /** Parses the first key set among `key.ns.nn`, `key.ns`, `key` (`DFSUtil.addKeySuffixes`). @throws JavaException */
  read<T>(key: HadoopKey<T>, ...suffixes: readonly string[]): T {
    if (suffixes.length > 0) return this.parsed(key, suffixes);
    if (!this.known.has(key)) this.known.set(key, this.parsed(key, suffixes));
    return this.known.get(key) as T;
  }

  private parsed<T>(key: HadoopKey<T>, suffixes: readonly string[]): T {
    if (this.sys.release.missingKeys.includes(key.name)) {
      const fixed = this.expanded(this.defaultOf(key.name));
      return (fixed === undefined ? undefined : key.parse(fixed)) as T;
    }

    this.checkUnit(key.name);
    for (let count = suffixes.length; count >= 0; count--) {
      const name = [key.name, ...suffixes.slice(0, count)].join('.');
      const value = this.get(name);
      const isBlank = value === '' && (key.kind === 'text' || key.kind === 'class');
      if (value === undefined || isBlank) continue;

      if (key.kind === 'list' && LINES_WITHOUT_COMMA.test(value))
        noteDifference(this.sys, HADOOP_DIFFERENCES.listWithoutCommas);
      if (name === 'fs.defaultFS' && value !== value.trim()) this.notePaddedFileSystem();
      return key.parse(value);
    }
    return (key.default === undefined ? undefined : key.parse(key.default)) as T;
  }

  /** `FileSystem.getDefaultUri` trims the value in 3.4.0, but not in 3.3.6. */
  private notePaddedFileSystem(): void {
    const { hadoop } = this.sys.release.versions;
    if (hadoop !== undefined && isVersionInRange(hadoop, { since: '3.4' })) return;

    this.sys.caveat({
      notModelled: msg`[padded-default-fs] whitespace around fs.defaultFS`,
      what: msg`[padded-uri-rejected] before Hadoop 3.4, the real program rejects the URI`,
      isLenient: true,
    });
  }

  /** @throws JavaException if the value has a unit, and the release reads the key as a plain number */
  checkUnit(name: string): void {
    const { release } = this.sys;
    if (!release.keysWithoutUnit?.includes(name)) return;

    const isRead = release.formerNames?.[name] ? !this.laterNames.has(name) : this.isKnown(name);
    const value = this.expanded(this.values.get(name));
    if (!isRead || !value || value === UNUSED_VALUE) return;

    const hasUnit = /^[+-]?\d+[a-z]+$/i.test(value.trim());
    if (hasUnit && assumeBackport(this.sys, unitIn(name))) return;
    readLong(value);
  }

  set(name: string, value: string): void {
    this.known.clear();
    this.values.set(this.currentName(name), value);
    this.sources.delete(this.currentName(name));
  }

  unset(name: string): void {
    this.known.clear();
    this.values.set(this.currentName(name), undefined);
  }

  *entries(): Iterable<readonly [name: string, value: string]> {
    for (const { name, value } of this.properties()) yield [name, this.expanded(value)!];
  }

  /** All properties, as `writeXml` writes them. */
  *properties(): Iterable<Property> {
    const defaults = new Map(
      this.sites.flatMap(({ file, defaults }) =>
        [...defaults.keys()].map((name) => [name, defaultsOf(file)] as const),
      ),
    );
    for (const name of new Set([...defaults.keys(), ...this.values.keys()])) {
      const value = this.getRaw(name);
      if (value === undefined) continue;
      const own = this.sources.get(name) ?? 'programmatically';
      const source = this.values.has(name) ? own : (defaults.get(name) ?? own);
      yield { name, value, isFinal: this.finals.has(name), source };
    }
  }

  /** The values that are not defaults, with their variables unexpanded. */
  *written(): Iterable<readonly [name: string, value: string]> {
    for (const [name, value] of this.values) if (value !== undefined) yield [name, value];
  }

  /** The declaration of a key, if Quorate models it, and its default. */
  about(name: string): { readonly declared?: HadoopKey<unknown>; readonly usual?: string } {
    const declared = this.sites.findLast(({ keys }) => Object.hasOwn(keys, name))?.keys[name];
    const usual = this.releaseDefault(name) ?? declared?.default ?? this.defaultOf(name);
    return { declared, usual };
  }

  /** Whether Hadoop knows this key but the simulation ignores it. */
  isWithoutEffect(name: string): boolean {
    const declared = this.about(name).declared ?? this.withoutSuffixes(name);
    if (declared) return declared.inert === true;
    return this.isKnown(name) && !readsName(name) && !OF_YARN.test(name);
  }

  /** Whether the release has this key. */
  isKnown(name: string): boolean {
    return this.inRelease(name)?.exists ?? this.sites.some((site) => hasKey(site, name));
  }

  /** The declaration of `key` for a name such as `key.nameservice`. */
  private withoutSuffixes(name: string): HadoopKey<unknown> | undefined {
    for (let end = name.lastIndexOf('.'); end > 0; end = name.lastIndexOf('.', end - 1)) {
      const prefix = name.slice(0, end);
      const site = this.sites.find(({ keys }) => keys[prefix]?.suffixed);
      if (site) return site.keys[prefix];
    }
    return undefined;
  }

  /** Returns the unexpanded value. `name` must be the key's current name, not a deprecated alias. */
  private getRaw(name: string): string | undefined {
    const value = this.values.get(name);
    if (value !== undefined || this.values.has(name)) return value;
    return this.defaultOf(name);
  }

  private releaseDefault(name: string): string | undefined {
    const { defaults } = this.sys.release;
    return Object.hasOwn(defaults, name) ? defaults[name] : this.inRelease(name)?.default;
  }

  private inRelease(name: string): KeyInRelease | undefined {
    return this.releaseKeys.find((keys) => keys.has(name))?.get(name);
  }

  private defaultOf(name: string): string | undefined {
    const site = this.sites.findLast(({ defaults }) => defaults.has(name));
    return this.releaseDefault(name) ?? site?.defaults.get(name);
  }

  private expanded(value: string | undefined): string | undefined {
    if (!value?.includes('$')) return value;
    const property = (name: string) => this.system.get(name) ?? this.getRaw(this.currentName(name));
    return expandVariables(value, { env: (name) => this.sys.env.get(name), property });
  }

  private currentName(name: string): string {
    const trimmed = name.trim();
    const current = this.renamed(trimmed);
    if (current === undefined) return trimmed;
    if (this.sys.release.formerNames?.[current] === trimmed) return current;

    const warning = `${trimmed} is deprecated. Instead, use ${current}`;
    if (!this.deprecations.has(warning)) {
      this.deprecations.add(warning);
      this.log.info('Configuration.deprecation', warning);
    }
    return current;
  }

  private renamed(name: string): string | undefined {
    return this.sites.find(({ renamed }) => renamed.has(name))?.renamed.get(name);
  }

  /** Applies a defaults file. As in Hadoop, `hdfs-default.xml` overrides values from `core-site.xml`. */
  private addDefaults(site: HadoopSite): void {
    for (const name of [...this.values.keys()]) {
      const usual = defaultIn(site, name);
      if (usual !== undefined)
        this.load(name, this.releaseDefault(name) ?? usual, defaultsOf(site.file));
    }
  }

  /** `addResource`: values of the file override earlier ones. A missing file is ignored. */
  addFile(sys: System, path: string): void {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const text = readIfExists(sys, path);
    if (text === undefined) return;

    const read = text.includes('include')
      ? readHadoopXml(text, includesBeside(sys, path))
      : readWhole(text);
    if ('failure' in read) {
      const { line, column, why, missing } = read.failure;
      const cause =
        missing === undefined
          ? new JavaException(
              PARSING,
              `${why}\n at [row,col,system-id]: [${line},${column},"file:${path}"]`,
            )
          : ioError(`${why} while loading 'file:${path}'`);
      this.log.error('conf.Configuration', `error parsing conf ${name}`, cause);
      throw new JavaException('java.lang.RuntimeException', cause.text);
    }

    for (const { name: written, value, final } of read.properties) {
      const key = this.renamed(written) ?? written;
      // A job's file is written by the simulation, with the current names.
      if (this.sites.some(({ file }) => file === name)) this.noteLaterName(written);
      if (value !== undefined) this.load(key, value, name);
      if (final) this.finals.add(key);
    }
  }

  /** Both names work here, so that one cluster file can be tried on several releases. */
  private noteLaterName(name: string): void {
    const { formerNames = {} } = this.sys.release;
    if (!Object.hasOwn(formerNames, name)) return;

    this.laterNames.add(name);
    const formerName = formerNames[name]!;
    const what = msg`[real-reads-former-name] this release ignores it and reads only \`${formerName}\``;
    this.sys.caveat({ notModelled: name, what, isProperty: true });
  }

  private load(key: string, value: string, file: string): void {
    this.known.clear();
    if (!this.finals.has(key)) {
      this.values.set(key, value);
      this.sources.set(key, file);
    } else if (this.values.get(key) !== value) {
      const text = `${file}:an attempt to override final parameter: ${key};  Ignoring.`;
      this.log.warn('conf.Configuration', text);
    }
  }
}

const readWhole = remembered((text) => readHadoopXml(text));

/** Maps a site file to its defaults file: `hdfs-site.xml` to `hdfs-default.xml`. */
const defaultsOf = (file: string): string => file.replace('site', 'default');

/** Returns a reader for `xi:include` that resolves paths relative to the including file. */
function includesBeside(sys: System, path: string): IncludeReader {
  return (href) => {
    const file = resolvePath(dirname(path), href.replace(/^file:(\/\/)?/, ''));
    const text = readIfExists(sys, file);
    return text === undefined ? undefined : { text, include: includesBeside(sys, file) };
  };
}

function readIfExists(sys: System, path: string): string | undefined {
  try {
    return sys.disk.readText(path);
  } catch (error) {
    if (error instanceof SystemError && error.code === 'ENOENT') return undefined;
    throw error;
  }
}
