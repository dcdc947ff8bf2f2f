/** JSON as Java's libraries write it: with Java's numbers, and names that may repeat. */

import { doubleText, floatText } from './numbers.ts';

/** Text that stands for itself, such as a number that JavaScript would write in another way. */
export class Verbatim {
  constructor(private readonly text: string) {}

  toString(): string {
    return this.text;
  }
}

export type Json =
  | null
  | boolean
  | number
  | bigint
  | string
  | Verbatim
  | readonly Json[]
  | ReadonlyMap<string, Json>;

/** Several values under one name. */
class Repeated {
  constructor(readonly values: readonly unknown[]) {}
}

export const repeated = (...values: readonly unknown[]): unknown => new Repeated(values);

export const LARGEST_LONG = new Verbatim('9223372036854775807');

export const javaFloat = (value: number): Verbatim => new Verbatim(floatText(value));
export const javaDouble = (value: number): Verbatim => new Verbatim(doubleText(value));

/** Without blanks, as Jettison and Jetty write. */
export function json(value: unknown): string {
  if (value instanceof Verbatim || typeof value === 'bigint') return `${value}`;
  if (Array.isArray(value)) return `[${value.map(json).join(',')}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const pairs = members(value).map(([name, one]) => `${JSON.stringify(name)}:${json(one)}`);
  return `{${pairs.join(',')}}`;
}

/** In the layout of Jackson's `DefaultPrettyPrinter`. */
export function prettyJson(value: unknown, indent = ''): string {
  if (value instanceof Verbatim || typeof value === 'bigint') return `${value}`;
  if (Array.isArray(value)) {
    const items = value.map((one) => prettyJson(one, indent));
    return items.length === 0 ? '[ ]' : `[ ${items.join(', ')} ]`;
  }
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const inside = `${indent}  `;
  const lines = members(value).map(
    ([name, one]) => `${inside}${JSON.stringify(name)} : ${prettyJson(one, inside)}`,
  );
  return lines.length === 0 ? '{ }' : `{\n${lines.join(',\n')}\n${indent}}`;
}

/** Of an object or a map. Undefined members are left out. */
export function members(value: object): [name: string, value: unknown][] {
  const entries: [string, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  return entries.flatMap(([name, one]): [string, unknown][] => {
    if (one instanceof Repeated) return one.values.map((item) => [name, item]);
    return one === undefined ? [] : [[name, one]];
  });
}
