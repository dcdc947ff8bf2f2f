/** Hadoop's configuration files in a cluster file. Several plugins may declare keys of one file. */

import { type ConfigurationFile, type Type, t } from '../../../core/plugin/index.ts';
import { lazy } from '../../../core/plugin/internal.ts';
import type { HadoopKey, KeyTable } from './hadoop-key.ts';
import { CORE_SITE, type HadoopSite } from './hadoop-site.ts';
import { HADOOP_CONF_DIR } from './places.ts';
import { keysInRelease } from './release-keys.ts';
import {
  affectsRecovery,
  isSimulatedValue,
  readsName,
  undeclaredFacts,
} from './undeclared-keys.ts';
import { readBool, UNIT_NAMES } from './values.ts';

const FORMS: Readonly<Record<'number' | 'float' | 'size' | 'class' | 'classes', string>> = {
  class: 'class',
  classes: 'list of classes',
  number: 'whole number',
  float: 'number',
  size: 'size, as `64m`',
};

function typeOf(key: HadoopKey<unknown>): Type<unknown> {
  const spec = {
    about: key.inert ? `${key.about}; has no effect in the simulation` : key.about,
    optional: true,
    facts: key,
    ...(key.default !== undefined && key.default !== '' && { default: key.default }),
    ...(key.unit !== undefined && { unit: UNIT_NAMES[key.unit] }),
  } as const;

  switch (key.kind) {
    case 'text':
    case 'list':
      return t.text(spec);
    case 'choice':
      return t.oneOf(key.choices ?? [], spec);
    case 'bool':
      return inAnyCase(t.oneOf(['true', 'false'], spec));
    case 'time': {
      const kind = key.bare ? 'number without a unit' : 'time, as `30s`';
      return t.form({ kind, parse: key.parse }, spec);
    }
    default:
      return t.form({ kind: FORMS[key.kind], parse: key.parse }, spec);
  }
}

/** Makes a boolean type case-insensitive, because Hadoop also accepts `True` and `FALSE`. */
function inAnyCase(type: Type<unknown>): Type<unknown> {
  return {
    ...type,
    read(node, context) {
      const isBool = node.kind === 'scalar' && readBool(node.text) !== undefined;
      return type.read(isBool ? { ...node, text: node.text.trim().toLowerCase() } : node, context);
    },
  };
}

/** Returns the schema type of each key. A key that accepts id suffixes also gets a `*` wildcard entry. */
function typesOf(table: KeyTable): Readonly<Record<string, Type<unknown>>> {
  const types = Object.values(table).flatMap((key) => {
    const type = key.inert ? { ...typeOf(key), inert: true } : typeOf(key);
    const own = [key.name, type] as const;
    return key.suffixed ? [own, [`${key.name}.*`, type] as const] : [own];
  });
  return Object.fromEntries(types);
}

/** @param readWith files read by the same programs, whose keys are also valid here */
export function siteFile(
  { file, keys, names, renamed, defaults, releaseKeys }: HadoopSite,
  readWith: readonly string[] = [],
): ConfigurationFile {
  const usual = (key: string) =>
    keys[key]?.default ?? defaults.get(key) ?? CORE_SITE.defaults.get(key);
  // Only validation needs the types. Programs read the keys themselves.
  const types = lazy(() => typesOf(keys));

  return {
    format: 'hadoop-xml',
    path: `${HADOOP_CONF_DIR}/${file}`,
    get keys() {
      return types();
    },
    renamed: Object.fromEntries(renamed),
    known: () => names,
    defaultOf: (key) => defaults.get(key),
    inRelease: (versions) => keysInRelease(releaseKeys, file, versions),
    factsOf: undeclaredFacts,
    readWith,
    bearsOnRecovery: (key, value) =>
      !isSimulatedValue(key, value ?? '') &&
      affectsRecovery(key, value !== undefined && value.trim() !== usual(key) && !readsName(key)),
    reads: readsName,
  };
}

/** A file without keys, such as `workers`. */
export function textFile(name: string): ConfigurationFile {
  return { format: 'text', path: `${HADOOP_CONF_DIR}/${name}`, keys: {} };
}
