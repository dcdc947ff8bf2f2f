/** Writes JSON as Java libraries do, with Java's number formats and with duplicate keys allowed. */

import { doubleText, floatText } from './numbers.ts';

/** Text that is written to JSON unquoted, such as a number in Java's format. */
export class RawJson {
  constructor(private readonly text: string) {}

  toString(): string {
    return this.text;
  }
}

export type Json =
  null | boolean | number | bigint | string | RawJson | readonly Json[] | ReadonlyMap<string, Json>;

/** Values that are each written under the same key, producing duplicate keys in the JSON object. */
class Repeated {
  constructor(readonly values: readonly unknown[]) {}
}

export const repeatedMember = (...values: readonly unknown[]): unknown => new Repeated(values);

export const JAVA_LONG_MAX = new RawJson('9223372036854775807');

export const javaFloat = (value: number): RawJson => new RawJson(floatText(value));
export const javaDouble = (value: number): RawJson => new RawJson(doubleText(value));

/** Compact JSON, as Jettison and Jetty write it. */
export function json(value: unknown): string {
  if (value instanceof RawJson || typeof value === 'bigint') return `${value}`;
  if (Array.isArray(value)) return `[${value.map(json).join(',')}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const pairs = jsonMembers(value).map(
    ([name, member]) => `${JSON.stringify(name)}:${json(member)}`,
  );
  return `{${pairs.join(',')}}`;
}

/** Formats JSON like Jackson's `DefaultPrettyPrinter`. */
export function prettyJson(value: unknown, indent = ''): string {
  if (value instanceof RawJson || typeof value === 'bigint') return `${value}`;
  if (Array.isArray(value)) {
    const items = value.map((member) => prettyJson(member, indent));
    return items.length === 0 ? '[ ]' : `[ ${items.join(', ')} ]`;
  }
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const inside = `${indent}  `;
  const lines = jsonMembers(value).map(
    ([name, member]) => `${inside}${JSON.stringify(name)} : ${prettyJson(member, inside)}`,
  );
  return lines.length === 0 ? '{ }' : `{\n${lines.join(',\n')}\n${indent}}`;
}

/** Returns the entries of an object or map. Skips undefined values, and expands `Repeated` into one entry each. */
export function jsonMembers(value: object): [name: string, value: unknown][] {
  const entries: [string, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  return entries.flatMap(([name, member]): [string, unknown][] => {
    if (member instanceof Repeated) return member.values.map((item) => [name, item]);
    return member === undefined ? [] : [[name, member]];
  });
}
