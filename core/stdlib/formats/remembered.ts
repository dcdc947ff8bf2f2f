/**
 * Memoizes a parser, because every process of a cluster reads the same few files. The parser is
 * pure, so the cache cannot affect a run.
 */

/** Cache limits: enough for the files of a large cluster, without using much memory. */
const MAX_TEXTS = 2_000;
const MAX_TOTAL_LENGTH = 4_000_000;

/** @param read a pure function; callers must not modify its result */
export function remembered<T>(read: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  let totalLength = 0;
  return (text) => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;

    const result = read(text);
    totalLength += text.length;

    if (cache.size >= MAX_TEXTS || totalLength > MAX_TOTAL_LENGTH) {
      cache.clear();
      totalLength = text.length;
    }

    cache.set(text, result);
    return result;
  };
}
