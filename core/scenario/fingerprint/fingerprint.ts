/** The hash that decides whether results may be joined or reused. Everything counts unless the caller excludes it. */

import { createHash } from 'node:crypto';
import { memoize } from '../../base/util/maps.ts';

const LENGTH = 32;

/** Like the replacer of `JSON.stringify`: returns what to hash in place of a value, or undefined to exclude it. */
export type Replacer = (value: unknown) => unknown;

/** Hashes plain data. The order of keys and undefined fields do not count, so a new optional field changes nothing. */
export function fingerprint(data: unknown, replace: Replacer = (value) => value): string {
  // Thousands of hosts may share one configuration object.
  const hashObject = memoize((object: object): string => {
    if (object instanceof Uint8Array) return digest(object);
    if (object instanceof RegExp) return digest(String(object));
    if (Symbol.iterator in object)
      return digest(`[${Array.from(object as Iterable<unknown>, encode)}]`);

    const fields = Object.entries(object).flatMap(([key, value]) => {
      const encoded = encode(value);
      return encoded === 'undefined' ? [] : `${JSON.stringify(key)}:${encoded}`;
    });
    return digest(`{${fields.sort()}}`);
  });

  function encode(original: unknown): string {
    const value = replace(original);
    if (typeof value === 'object' && value !== null) return hashObject(value);
    return typeof value === 'string' ? JSON.stringify(value) : String(value);
  }

  return digest(encode(data));
}

function digest(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex').slice(0, LENGTH);
}
