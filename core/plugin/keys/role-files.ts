/** Which roles load a configuration file, from the `files` that they declare. */

import { memoize } from '../../base/util/maps.ts';
import type { Registry } from '../loading/registry.ts';
import { typeOfKey } from './configuration-keys.ts';
import type { LoadedFile } from './loaded-files.ts';

/** Returns the file load order of each role that loads `file`. If no role lists it, falls back to its `readWith`. */
export function loadOrdersWith(file: string, registry: Registry): (readonly LoadedFile[])[] {
  const definitionOf = (name: string) => registry.configurationFiles.get(name)?.definition;
  const declared = rolesLoading(file, registry).map(
    (role) => registry.roles.get(role)!.definition.files!,
  );
  const orders = declared.length > 0 ? declared : [[...(definitionOf(file)?.readWith ?? []), file]];
  return orders.map((names) =>
    names.map((name) => ({
      name,
      hasDefault: (key) => definitionOf(name)?.defaultOf?.(key) !== undefined,
    })),
  );
}

interface MissedReaders {
  readonly readers: readonly string[];
  /** The file that declares the key. */
  readonly ownFile: string;
}

/**
 * Detects a property in the wrong file: returns the daemons that read `key`, if none of them loads `file`. Clients are
 * assumed to load the same files as the daemons.
 */
export function readersThatSkipFile(
  file: string,
  key: string,
  registry: Registry,
): MissedReaders | undefined {
  const find = () =>
    rolesLoading(file, registry).length === 0 ? [] : findReadersWithout(file, key, registry);
  return knownReaders(registry).getOrInsertComputed(`${file} ${key}`, find).at(0);
}

/**
 * A cache, since each key is checked for each group of hosts, and again in each round of wiring. Each list has at most
 * one item; an empty list records that nothing was found.
 */
const knownReaders = memoize((_: Registry) => new Map<string, MissedReaders[]>());

/**
 * The first file of the same format that declares the key's readers decides. A role that declares no `files` is assumed
 * to load `file`.
 */
function findReadersWithout(file: string, key: string, registry: Registry): MissedReaders[] {
  for (const [ownFile, { definition }] of registry.configurationFiles) {
    if (definition.format !== registry.configurationFiles.get(file)?.definition.format) continue;
    const readBy = typeOfKey(definition, key)?.facts?.readBy;
    if (!readBy) continue;
    const readers = readBy.filter((role) => registry.roles.has(role));
    const lacksFile = (role: string) =>
      registry.roles.get(role)!.definition.files?.includes(file) === false;
    return readers.length > 0 && readers.every(lacksFile) ? [{ readers, ownFile }] : [];
  }
  return [];
}

function rolesLoading(file: string, { roles }: Registry): string[] {
  return [...roles].flatMap(([role, { definition }]) =>
    definition.files?.includes(file) ? role : [],
  );
}
