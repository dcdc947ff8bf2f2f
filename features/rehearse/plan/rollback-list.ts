/** Merges the rollbacks into one list, so that an operator follows each of them from top to bottom. */

/**
 * Returns one list that contains every rollback as a subsequence, and each rollback's positions in it. An item is
 * repeated if a rollback needs it twice or in a different order. A new item is inserted right after its predecessor.
 *
 * For example, `[a]`, `[b, a]` and `[c, a]` give the list `[c, b, a]`, and the positions `[2]`, `[1, 2]` and `[0, 2]`.
 */
export function mergeRollbacks<T>(rollbacks: readonly (readonly T[])[], idOf: (item: T) => string) {
  const list: { readonly item: T; readonly id: string }[] = [];
  const entriesByRollback = rollbacks.map((rollback) => {
    const ids = rollback.map(idOf);
    // Hold entries rather than indexes, which later insertions would shift. An item without a match gets undefined.
    const entries = align(
      ids,
      list.map(({ id }) => id),
    ).map((at) => list[at]);

    for (const [at, item] of rollback.entries()) {
      if (entries[at]) continue;
      entries[at] = { item, id: ids[at]! };
      // The first item has no predecessor, so `indexOf` gives -1 and it goes to the front.
      list.splice(list.indexOf(entries[at - 1]!) + 1, 0, entries[at]);
    }
    return entries;
  });

  return {
    items: list.map(({ item }) => item),
    positions: entriesByRollback.map((rollback) => rollback.map((entry) => list.indexOf(entry!))),
  };
}

/** Returns the position in `list` of each id that is in a longest common subsequence, and else -1. */
function align(ids: readonly string[], list: readonly string[]): number[] {
  // `commonLength[i][j]` is the length of the longest common subsequence of the first i ids and the first j of `list`.
  const commonLength = Array.from({ length: ids.length + 1 }, () => Array(list.length + 1).fill(0));
  for (const [i, id] of ids.entries())
    for (const [j, listedId] of list.entries())
      commonLength[i + 1]![j + 1] =
        id === listedId
          ? commonLength[i]![j] + 1
          : Math.max(commonLength[i]![j + 1], commonLength[i + 1]![j]);

  // Match from the end, since the rollback from an earlier step is a suffix of the rollbacks from later steps.
  const positions = ids.map(() => -1);
  for (let [i, j] = [ids.length, list.length]; i > 0 && j > 0;) {
    if (ids[i - 1] === list[j - 1]) {
      i--;
      j--;
      positions[i] = j;
    } else if (commonLength[i - 1]![j] >= commonLength[i]![j - 1]) i--;
    else j--;
  }
  return positions;
}
