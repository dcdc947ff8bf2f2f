/** Operations on lists and records that Node 20 lacks. */

export function mapValues<T, U>(
  record: Readonly<Record<string, T>>,
  change: (value: T, key: string) => U,
): Record<string, U> {
  const entries = Object.entries(record).map(([key, value]) => [key, change(value, key)]);
  return Object.fromEntries(entries);
}

/** Returns the first item with the highest score, or undefined if there are no items. */
export function maxBy<T>(items: readonly T[], score: (item: T) => number): T | undefined {
  let best = items[0];
  for (const item of items) if (score(item) > score(best!)) best = item;
  return best;
}

/** Removes duplicates. Each item keeps the position of its first occurrence. */
export function unique<T>(items: readonly T[]): T[] {
  return [...new Set(items)];
}
