/** How declared keys differ between releases: what the jars show, and what their declarations add. */

import {
  isVersionInRange,
  type ReleaseDifference,
  releaseLine,
} from '../../../core/plugin/internal.ts';
import type { HadoopKey } from './hadoop-key.ts';
import type { HadoopSite } from './hadoop-site.ts';
import { keysInRelease } from './release-keys.ts';

type Key = HadoopKey<unknown>;

export const RECORDED = 'the jars of each line';
const DEFAULTS = '`*-default.xml` in the jars';

/** Where a declaration has an entry for a release, it replaces what the jars show. */
export function keyDifferences(
  site: HadoopSite,
  keys: readonly Key[] = Object.values(site.keys),
): () => readonly ReleaseDifference[] {
  let differences: ReleaseDifference[] | undefined;
  return () =>
    (differences ??= keys.flatMap((key) => [
      ...recordedDifferences(site, key),
      ...(key.releases ?? []).map((own) => ({ source: DEFAULTS, ...own, key: key.name })),
    ]));
}

/** Joins neighbouring lines with the same difference into one range. */
function recordedDifferences(site: HadoopSite, key: Key): ReleaseDifference[] {
  const lines = site.releaseKeys.versions.map(releaseLine);
  const found = lines.map((line) => differenceIn(line, site, key));
  const texts = found.map((difference) => JSON.stringify(difference));
  return found.flatMap((difference, at) => {
    if (!difference || texts[at] === texts[at - 1]) return [];
    const before = lines.find((_, next) => next > at && texts[next] !== texts[at]);
    return { ...(at > 0 && { since: lines[at]! }), ...(before && { before }), ...difference };
  });
}

function differenceIn(
  line: string,
  { releaseKeys, file, renamed }: HadoopSite,
  key: Key,
): ReleaseDifference | undefined {
  const stateOf = (name: string, inFile: string) =>
    keysInRelease(releaseKeys, inFile, { [releaseKeys.product]: line }).get(name);
  const state = stateOf(key.name, key.file);
  if (!state) return undefined;

  const isDeclared = key.releases?.some((range) => isVersionInRange(line, range));
  if (isDeclared) return undefined;

  const source = RECORDED;
  if (state.exists) {
    const isOther = state.default !== undefined && !isDefault(key, state.default);
    return isOther ? { key: key.name, default: state.default, source } : undefined;
  }

  for (const [formerName, current] of renamed) {
    if (current === key.name && stateOf(formerName, file)?.exists)
      return { renamedKey: key.name, formerName, source };
  }
  return { key: key.name, default: key.default, isMissing: true, source };
}

/** Some releases write `60s` for `60`. */
function isDefault(key: Key, text: string): boolean {
  return key.default !== undefined && String(key.parse(text)) === String(key.parse(key.default));
}
