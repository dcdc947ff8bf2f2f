/**
 * Works out what one running daemon has read from the user's files. A `Reader` is that daemon, with its view of them.
 *
 * A daemon publishes its configuration in memory, which mixes defaults, keys from the user's files ("written"), and
 * keys that it set at run time ("overwritten").
 */

import { basename } from 'node:path';
import type { DaemonReport, PublishedKey } from '../../../core/plugin/declarations/published.ts';
import { DEFAULTS_FILE, HIDDEN_VALUE, isSetByUser } from '../sources/conf-page.ts';
import type { PluginCatalog } from '../systems.ts';

export interface Setting {
  readonly file: string;
  readonly key: string;
  readonly value: string;
  /** False if the daemon set the key, so that the file may have another value, or none. */
  readonly isWritten: boolean;
}

export interface Reader {
  readonly host: string;
  readonly role: string;
  readonly settings: readonly Setting[];
  /** The files that the daemon has loaded. */
  readonly files: ReadonlySet<string>;
  /** The keys that the daemon set itself, or whose variables it has no value for. */
  readonly overwritten: ReadonlySet<string>;
}

/**
 * Selects the published keys that belong in the rebuilt files. A default is kept only if it differs from the simulated
 * default. Any other key is kept if it is written, assumed or an address, unless a plugin lists it in `runtimeKeys`.
 */
export function readerOf(
  host: string,
  { role, keys, version }: DaemonReport,
  systems: PluginCatalog,
): Reader {
  const unfilled = keys.filter((key) => lacksValue(key, systems));
  const visible = keys.filter((key) => !HIDDEN_VALUE.test(key.value) && !unfilled.includes(key));
  const { setByDaemon, runtimeKeys, restored } = runtimeChanges(visible, systems);

  const kept = visible.filter((key) => {
    if (isDefault(key)) return systems.isOtherDefault(role, version, key);
    if (runtimeKeys.includes(key.key)) return false;
    return isWrittenByUser(key, systems) || key.isAssumed || systems.isAddress(key.key);
  });

  return {
    host,
    role,
    settings: [...kept, ...restored].flatMap((key) => settingOf(key, systems) ?? []),
    files: new Set(keys.flatMap((key) => loadedFileOf(key, systems) ?? [])),
    overwritten: new Set([...setByDaemon, ...unfilled.map(({ key }) => key)]),
  };
}

/** Finds the keys that a daemon set itself. `restored` has their earlier values, where a plugin can tell them. */
function runtimeChanges(
  keys: readonly PublishedKey[],
  systems: PluginCatalog,
): { setByDaemon: string[]; runtimeKeys: string[]; restored: PublishedKey[] } {
  const nonDefault = keys.filter((key) => !isDefault(key));
  const values = new Map(nonDefault.map(({ key, value }) => [key, value]));
  const setByDaemon = nonDefault
    .filter((key) => !isWrittenByUser(key, systems))
    .map(({ key }) => key);

  return {
    setByDaemon,
    runtimeKeys: systems.hints.flatMap((hints) => hints.runtimeKeys?.(values, setByDaemon) ?? []),
    restored: systems.hints.flatMap((hints) => hints.keysBeforeStart?.(values, setByDaemon) ?? []),
  };
}

function settingOf(key: PublishedKey, systems: PluginCatalog): Setting | undefined {
  // A key from an included file belongs to the site file that has such keys.
  const file = sourceFileOf(key, systems) ?? systems.fileOf(key.key);
  if (!file) return undefined;

  const isWritten = isWrittenByUser(key, systems) || isDefault(key);
  return { file, key: key.key, value: key.value, isWritten };
}

function isDefault({ from }: PublishedKey): boolean {
  return DEFAULTS_FILE.test(from);
}

function isWrittenByUser(key: PublishedKey, systems: PluginCatalog): boolean {
  if (key.isAssumed || isDefault(key)) return false;
  return sourceFileOf(key, systems) !== undefined || isSetByUser(key.from);
}

/** The file that the key comes from, if a plugin declares that file. */
function sourceFileOf({ from }: PublishedKey, systems: PluginCatalog): string | undefined {
  const name = basename(from);
  return systems.hasKeys(name) ? name : undefined;
}

/** The file that a daemon with this key has loaded. One that has `hdfs-default.xml` also has `hdfs-site.xml`. */
function loadedFileOf(key: PublishedKey, systems: PluginCatalog): string | undefined {
  const siteFile = isDefault(key) ? key.from.replace('-default', '-site') : undefined;
  return sourceFileOf(key, systems) ?? siteFile;
}

export function lacksValue({ key, isUnfilled }: PublishedKey, systems: PluginCatalog): boolean {
  return isUnfilled === true && systems.needsValue(systems.fileOf(key) ?? '', key);
}
