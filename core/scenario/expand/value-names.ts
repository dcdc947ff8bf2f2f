/** Unique names for the values of a matrix or loop, for titles. */

import type { MapNode, SourceNode } from '../../plugin/values/source.ts';
import { entryOf, formatOneLine, truncate } from '../validate/shape.ts';
import { isVerb } from '../verbs/index.ts';

const MAX_NAME_LENGTH = 40;

export function uniqueValueNames(values: readonly SourceNode[]): string[] {
  const shortNames = values.map((value) => truncate(shortName(value), MAX_NAME_LENGTH));
  const longNames = values.map((value) => truncate(formatOneLine(value), MAX_NAME_LENGTH));
  const names = shortNames.map((name, at) => (isUnique(name, shortNames) ? name : longNames[at]!));
  return names.map((name, at) => {
    if (isUnique(name, names)) return name;
    const ordinal = names.slice(0, at + 1).filter((candidate) => candidate === name).length;
    return `${name} (${ordinal})`;
  });
}

function shortName(value: SourceNode): string {
  const nameOrVerb = value.kind === 'map' ? (scalarAt(value, 'name') ?? verbOf(value)) : undefined;
  return nameOrVerb ?? formatOneLine(value);
}

/** Returns `pause` for `{ fault: pause, host: old }`. */
function verbOf(map: MapNode): string | undefined {
  const verb = map.entries.find(({ key }) => isVerb(key))?.key;
  return verb === undefined ? undefined : scalarAt(map, verb);
}

function scalarAt(map: MapNode, key: string): string | undefined {
  const value = entryOf(map, key)?.value;
  return value?.kind === 'scalar' && !value.text.includes('\n') ? value.text : undefined;
}

function isUnique(name: string, names: readonly string[]): boolean {
  return names.indexOf(name) === names.lastIndexOf(name);
}
