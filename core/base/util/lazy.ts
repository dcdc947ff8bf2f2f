/** Defers a computation that many threads never need. */

/** Returns a function that computes the value at its first call, and keeps it. */
export function lazy<T extends object>(compute: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= compute());
}
