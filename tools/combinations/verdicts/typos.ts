/** Misspells words and keys. */

import type { Dice } from '../draw/dice.ts';
import type { YamlMap } from '../draw/model.ts';

/** The keys of these maps are the user's own names, or properties, and not words of the language. */
const NAMING_KEYS = ['let', 'hosts', 'workloads', 'stages', 'startup', 'restart-times'];
/** Nothing below these is a word of the language. */
const FREE_KEYS = ['conf', 'set', 'env', 'each', 'site-pairs'];

/** Swaps, drops or doubles a letter. Neither text contains the other, so a search for one does not find the other. */
export function misspell(dice: Dice, word: string): string {
  const typos = [...word.matchAll(/[a-z](?=([a-z]))/gi)].flatMap(
    ({ 0: letter, 1: next, index }) => {
      const [start, end] = [word.slice(0, index), word.slice(index + 2)];
      return [next + letter, next, letter + letter + next].map((middle) => start + middle + end);
    },
  );
  const isDistinct = (typo: string) => !typo.includes(word) && !word.includes(typo);
  return dice.pick(typos.length > 0 ? typos.filter(isDistinct) : [`${word}x`]);
}

/** Misspells one of the words that occur in the strings of `value`, wherever it occurs. */
export function withMisspeltWord<T>(dice: Dice, value: T, words: readonly string[]): T {
  const text = JSON.stringify(value);
  const word = dice.pick(words.filter((candidate) => text.includes(candidate)));
  const typo = misspell(dice, word);
  return JSON.parse(text, (_, item) =>
    typeof item === 'string' ? item.replaceAll(word, typo) : item,
  );
}

/** Misspells one word of the language. Each distinct word is equally likely, however often it occurs. */
export function withMisspeltKey(dice: Dice, scenario: YamlMap): YamlMap {
  const copy = JSON.parse(JSON.stringify(scenario));
  const places = Map.groupBy(keywordsIn(copy), ({ key }) => key);
  const { map, key } = dice.pick(dice.pick([...places.values()]));

  map[misspell(dice, key)] = map[key];
  delete map[key];
  return copy;
}

interface KeyPlace {
  readonly map: Record<string, unknown>;
  readonly key: string;
}

function keywordsIn(value: unknown, hasNames = false): KeyPlace[] {
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => keywordsIn(item));

  const map = value as KeyPlace['map'];
  return Object.entries(map).flatMap(([key, item]) => [
    ...(hasNames ? [] : [{ map, key }]),
    ...(FREE_KEYS.includes(key) ? [] : keywordsIn(item, NAMING_KEYS.includes(key))),
  ]);
}
