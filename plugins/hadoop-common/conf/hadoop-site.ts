/** The keys and defaults of one site file. tools/record/HadoopKeys.java extracts them from the Apache release. */

import { matchesNamePattern, memoize } from '../../../core/plugin/internal.ts';
import { commonKeys } from '../keys.ts';
import known from '../known-keys.json' with { type: 'json' };
import hadoopReleases from '../release-keys.json' with { type: 'json' };
import type { KeyTable } from './hadoop-key.ts';
import { confDirOf } from './places.ts';
import type { ReleaseKeys } from './release-keys.ts';
import { OTHER_KEYS } from './undeclared-keys.ts';

export interface HadoopSite {
  readonly file: string;
  readonly keys: KeyTable;
  /** The names of all keys, in which `*` is a wildcard. */
  readonly names: readonly string[];
  /** Values of `*-default.xml`. */
  readonly defaults: ReadonlyMap<string, string>;
  /** Deprecated name -> current name. */
  readonly renamed: ReadonlyMap<string, string>;
  /** Whether it has only the keys of one program, and so cannot tell which others are simulated. */
  readonly isPartial: boolean;
  /** How the names and defaults of other releases differ. */
  readonly releaseKeys: ReleaseKeys;
  /** Returns the directory that holds the site file, given a process's environment. */
  folder(env: ReadonlyMap<string, string>): string;
}

/** The content of a `known-keys.json`. */
interface KnownKeys {
  readonly keys: Readonly<Record<string, string | null>>;
  readonly renamed: Readonly<Record<string, string>>;
}

export function hadoopSite(
  file: string,
  keys: KeyTable,
  { keys: all, renamed }: KnownKeys = { keys: {}, renamed: {} },
  folder: HadoopSite['folder'] = confDirOf,
  releaseKeys: ReleaseKeys = hadoopReleases,
): HadoopSite {
  const listed = Object.keys(all);
  const defaults = new Map<string, string>();
  for (const name of listed) if (all[name]) defaults.set(name, all[name]);

  return {
    file,
    keys,
    names: listed.concat(OTHER_KEYS),
    defaults,
    renamed: new Map(Object.entries(renamed)),
    isPartial: listed.length === 0,
    releaseKeys,
    folder,
  };
}

export const CORE_SITE = hadoopSite('core-site.xml', commonKeys, known);

/** The files that the daemon or client of a role loads after `core-site.xml`, in order. */
export type RoleFiles = readonly HadoopSite[];

export function fileNamesOf(sites: RoleFiles): string[] {
  return [CORE_SITE, ...sites].map(({ file }) => file);
}

/** The value of a key in the site's `*-default.xml`. A partial site knows it only for the keys that it declares. */
export function defaultIn(site: HadoopSite, key: string): string | undefined {
  const declared = site.isPartial ? site.keys[key]?.default : undefined;
  return site.defaults.get(key) ?? (declared || undefined);
}

const patternsOf = memoize(({ names }: HadoopSite) => names.filter((name) => name.includes('*')));

/** Whether the site declares or lists a key. */
export function hasKey(site: HadoopSite, key: string): boolean {
  if (Object.hasOwn(site.keys, key) || site.names.includes(key)) return true;
  return patternsOf(site).some((pattern) => matchesNamePattern(pattern, key));
}
