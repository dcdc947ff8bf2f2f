/** Compares the states and inputs of a model by value. */

/**
 * Returns a text that is the same for equal values. The order of properties, and of the entries of a `Map`
 * or a `Set`, does not count. @throws TypeError if the value has content that cannot be read
 */
export function valueKey(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (Object(value) !== value) return String(value);
  if (Array.isArray(value)) return `[${Array.from(value, valueKey)}]`;
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (type === 'Map' || type === 'Set') {
    return `${type}(${Array.from(value as Iterable<unknown>, valueKey).sort()})`;
  }
  if (type === 'Date') return `Date(${Number(value)})`;
  if (type.endsWith('Array')) return `${type}(${Array.from(value as Iterable<unknown>)})`;
  const entries = Object.entries(value as object);
  const className = Object.getPrototypeOf(value)?.constructor.name ?? 'Object';
  // Promises and objects with only private fields have no readable content, so they would all compare equal.
  if (type !== 'Object' || (entries.length === 0 && className !== 'Object')) {
    throw new TypeError(`a ${className} cannot be compared by value; use plain data`);
  }
  return `{${entries.map(([name, field]) => `${valueKey(name)}:${valueKey(field)}`).sort()}}`;
}

export function isEqual(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && valueKey(a) === valueKey(b));
}
