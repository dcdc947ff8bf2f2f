/**
 * Reproduces the iteration order of Java's hash tables, which clients see in listings of znodes and files.
 * Keys are ordered by bucket, then by insertion. A table doubles when it is three quarters full.
 */

const FIRST_CAPACITY = 16;
const LOAD_FACTOR = 0.75;

/** `String.hashCode`. With `start` 1, it is `Arrays.hashCode` of the text's ASCII bytes. */
export function javaHash(text: string, start = 0): number {
  let hash = start;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(31, hash) + text.charCodeAt(i)) | 0;
  return hash;
}

const bucketOf = (hash: number, capacity: number): number =>
  (hash ^ (hash >>> 16)) & (capacity - 1);

/** The number of buckets of a `HashMap` that has grown to `size` keys. */
export function hashMapCapacity(size: number): number {
  let capacity = FIRST_CAPACITY;
  while (size > capacity * LOAD_FACTOR) capacity *= 2;
  return capacity;
}

/** Sorts `items`, given in insertion order, into the iteration order of a `HashMap` or `HashSet`. */
export function inHashOrder<T>(
  items: readonly T[],
  hashOf: (item: T) => number,
  capacity = hashMapCapacity(items.length),
): T[] {
  return items.toSorted((a, b) => bucketOf(hashOf(a), capacity) - bucketOf(hashOf(b), capacity));
}

/** Sorts `keys`, given in insertion order, into the iteration order of a `HashMap<Long, …>`. */
export function hashMapOrder(keys: readonly bigint[]): bigint[] {
  return inHashOrder(keys, (key) => Number(BigInt.asIntN(32, key ^ (key >> 32n))));
}

/**
 * Returns the distinct keys in the iteration order of `ConcurrentHashMap` and `Properties`. Unlike `HashMap`, these
 * reverse a bucket's keys on resize, except for the trailing run of keys that all move to the same new bucket.
 */
export function concurrentMapOrder(keys: readonly string[]): string[] {
  let order: string[] = [];
  let capacity = FIRST_CAPACITY;
  for (const added of new Set(keys)) {
    if (order.push(added) < capacity * LOAD_FACTOR) continue;
    const buckets = order.map((key) => bucketOf(javaHash(key), 2 * capacity));
    const lastIn = new Map(buckets.map((bucket, at) => [bucket, at]));
    const isParted = (at: number) => (lastIn.get(buckets[at]! ^ capacity) ?? -1) > at;
    const parted = order.filter((_, at) => isParted(at));
    order = [...parted.reverse(), ...order.filter((_, at) => !isParted(at))];
    capacity *= 2;
  }
  return inHashOrder(order, javaHash, capacity);
}

/** A Java `HashSet` of strings. As in Java, the table does not shrink when members are removed. */
export class JavaStringSet {
  private readonly members = new Map<string, number>();
  private listed: readonly string[] | undefined;

  /** @param capacity as in the Java constructor: a power of two */
  constructor(private capacity = FIRST_CAPACITY) {}

  /** `HashSet.clone`: the new table is sized for the current members, regardless of the source's capacity. */
  static cloneOf(source: JavaStringSet): JavaStringSet {
    if (source.size === 0) return new JavaStringSet();
    const minCapacity = Math.floor(source.size / LOAD_FACTOR + 1);
    let capacity = 1;
    while (capacity < minCapacity) capacity *= 2;
    const copy = new JavaStringSet(capacity);
    for (const member of source.list()) copy.add(member);
    return copy;
  }

  get size(): number {
    return this.members.size;
  }

  has(member: string): boolean {
    return this.members.has(member);
  }

  add(member: string): void {
    if (this.members.has(member)) return;
    this.members.set(member, javaHash(member));
    if (this.members.size > this.capacity * LOAD_FACTOR) this.capacity *= 2;
    this.listed = undefined;
  }

  delete(member: string): boolean {
    this.listed = undefined;
    return this.members.delete(member);
  }

  /** Returns the members in Java's order. The array is shared until the next change. */
  list(): readonly string[] {
    if (this.listed === undefined) {
      const entries = inHashOrder([...this.members], (entry) => entry[1], this.capacity);
      this.listed = entries.map((entry) => entry[0]);
    }
    return this.listed;
  }
}
