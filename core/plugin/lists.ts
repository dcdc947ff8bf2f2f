/** Helpers for arrays. */

/** Removes the falsy items, so that optional items can be written as `condition && item`. */
export function compact<T>(items: readonly (T | false | 0 | '' | undefined)[]): T[] {
  return items.filter((item): item is T => Boolean(item));
}

/** Keeps only the first item with each key. */
export function uniqueBy<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  const seen = new Set<unknown>();
  return items.filter((item) => {
    const key = keyOf(item);
    return !seen.has(key) && seen.add(key);
  });
}
