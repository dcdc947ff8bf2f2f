/**
 * Tracks which services each stand-in could break, so that such a failure is not blamed on the user's files. A stand-in
 * is a value or file that the import supplies where the source has none, or none that can be simulated.
 */

import { unique, uniqueBy } from '../../core/base/util/lists.ts';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { MissingConf, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { idOf, statementOf } from '../../core/plugin/declarations/statement.ts';
import { rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import { CLUSTER_FILE } from './imported.ts';

const OWN_VALUES = 'the real values, in the cluster file that `quorate init --conf` writes';
const YAML_KEY = /^[\s-]*(\S+):(?:\s|$)/;

/** Whether the assumption is the import's own choice, rather than something that the source states. */
export function isStandIn({ affects }: Assumption): boolean {
  // Splitting one machine's servers into separate hosts keeps all their properties, so it is not a stand-in.
  if (affects?.verdicts === 'machine') return false;
  return affects?.verdicts !== 'none' || ['equivalent', 'guess'].includes(affects.because);
}

/** Sets each stand-in's `touches`: the services of the plugin that adds it, and of the plugins that own its files. */
export function withTouched(
  missing: readonly MissingConf[],
  author: PluginDefinition,
  plugins: readonly PluginDefinition[],
): MissingConf[] {
  return missing.map((entry) => {
    const files = Object.keys(entry.conf);
    if (files.length === 0 || !isStandIn(entry)) return entry;

    const owners = plugins.filter(({ configuration = {} }) =>
      files.some((file) => file in configuration),
    );
    const supply = entry.supply ?? entry.guess?.supply;
    const touches = servicesOf([author, ...owners], plugins);
    return { ...entry, ...(supply && { supply }), touches };
  });
}

/** The names of the services that these plugins are a part of. */
export function servicesOf(
  parts: readonly PluginDefinition[],
  plugins: readonly PluginDefinition[],
): string[] {
  return plugins.flatMap(({ name, service, requires = {} }) => {
    const isPart = (part: PluginDefinition) =>
      rootPluginOf(part.name) === name || (!part.service && part.name in requires);
    return service && parts.some(isPart) ? service.name : [];
  });
}

/** The keys that an assumption sets, and the files whose whole text it gives. */
export function assumedNames({ conf = {} }: Assumption & Partial<MissingConf>): string[] {
  return Object.entries(conf).flatMap(([file, keys]) =>
    typeof keys === 'string' ? file : Object.keys(keys),
  );
}

/**
 * Returns the assumptions whose property, file or host is mentioned in the error.
 * @param imported the same assumptions with their properties, which a cluster file does not keep
 */
export function standInsNamedIn(
  error: string,
  assumed: readonly Assumption[],
  imported: readonly Assumption[] = [],
): Assumption[] {
  const words = new Set(error.match(/[\w./-]*\w/g));
  return assumed.filter((assumption) => {
    const { id, names } = statementOf(assumption);
    const assignedNames = imported
      .filter((candidate) => idOf(candidate) === id)
      .flatMap(assumedNames);
    return [...names, ...assignedNames].some((name) => words.has(name));
  });
}

/**
 * Merges the stand-ins that could break `service` (any service, if undefined) into one assumption, if there are any.
 */
export function standInsOf(
  assumed: readonly Assumption[],
  service: string | undefined,
): Assumption | undefined {
  const touching = assumed.filter(({ touches }) =>
    touches?.some((name) => name === (service ?? name)),
  );
  if (touching.length === 0) return undefined;

  const supplies = unique(touching.map(({ supply = OWN_VALUES }) => supply));
  return {
    why: uniqueBy(touching, idOf)
      .map(({ why }) => why)
      .join(' '),
    supply: supplies.join('; or '),
  };
}

/** The assumptions that set the key at a place in the written cluster file. */
export function assumptionsAt(
  { file, line }: Span,
  clusterLines: readonly string[],
  missing: readonly MissingConf[],
): MissingConf[] {
  if (file !== CLUSTER_FILE) return [];
  const [, key] = YAML_KEY.exec(clusterLines[line - 1] ?? '') ?? [];
  return missing.filter(({ conf }) =>
    Object.values(conf).some((keys) => typeof keys !== 'string' && Object.hasOwn(keys, key ?? '')),
  );
}
