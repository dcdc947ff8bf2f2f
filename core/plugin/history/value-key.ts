/** Compares the states and inputs of a model by value. */

/**
 * Returns a string that is the same for deeply equal values, ignoring the order of properties and of `Map`
 * and `Set` entries. @throws TypeError if the value's content cannot be inspected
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
  // Reject promises and objects with only private fields: with no readable content, they would all compare equal.
  if (type !== 'Object' || (entries.length === 0 && className !== 'Object')) {
    throw new TypeError(`a ${className} cannot be compared by value; use plain data`);
  }
  return `{${entries.map(([name, field]) => `${valueKey(name)}:${valueKey(field)}`).sort()}}`;
}

export function isEqual(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && valueKey(a) === valueKey(b));
}
