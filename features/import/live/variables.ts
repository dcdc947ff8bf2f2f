/** Fills in the variables of `/conf`, whose XML has each value as it was written, such as `${zk.session}`. */

import type {
  NoAnswer,
  PublishedBean,
  PublishedKey,
  Question,
} from '../../../core/plugin/declarations/published.ts';
import { DEFAULTS_FILE } from '../sources/conf-page.ts';

/** The JSON form of `/conf` has expanded values. Hadoop 2.7 selects it by the query, later releases by a header. */
const FILLED_PAGE: Question = { kind: 'page', text: '/conf?format=json', isJson: true };
const VARIABLE = /\$\{([^}$\s]+)\}/g;

/**
 * Expands the variables that only the daemon can resolve. A value that refers only to other properties is kept, so that
 * it still follows later edits to them in a snapshot.
 * @param runtime the bean with the system properties, used as a fallback if the daemon has no JSON page
 */
export async function withVariablesFilled(
  keys: readonly PublishedKey[],
  runtime: PublishedBean,
  ask: (question: Question) => Promise<string | NoAnswer>,
): Promise<readonly PublishedKey[]> {
  const names = new Set(keys.map(({ key }) => key));
  const systemProperties = valuesByKey(runtime.SystemProperties);
  const needsDaemon = (value: string) =>
    [...value.matchAll(VARIABLE)].some(
      ([, name = '']) => systemProperties.has(name) || !names.has(name),
    );
  const unresolvedKeys = keys.filter(
    ({ from, value }) => !DEFAULTS_FILE.test(from) && needsDaemon(value),
  );
  if (unresolvedKeys.length === 0) return keys;

  const expandedValues = valuesIn(await ask(FILLED_PAGE));
  return keys.map((key) => {
    if (!unresolvedKeys.includes(key)) return key;
    const value =
      expandedValues.get(key.key) ??
      key.value.replace(VARIABLE, (reference, name) => systemProperties.get(name) ?? reference);
    return { ...key, value, isUnfilled: needsDaemon(value) };
  });
}

function valuesIn(page: string | NoAnswer): Map<string, string> {
  try {
    return valuesByKey(typeof page === 'string' && JSON.parse(page).properties);
  } catch {
    // A proxy may have dropped the header, and then the page is XML again.
    return new Map();
  }
}

function valuesByKey(list: unknown): Map<string, string> {
  const entries: { key: string; value: unknown }[] = Array.isArray(list) ? list : [];
  return new Map(
    entries.flatMap(({ key, value }) => (typeof value === 'string' ? [[key, value]] : [])),
  );
}
