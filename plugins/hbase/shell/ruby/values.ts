/** Values of the shell's language, and how it prints them. */

import { type Bytes, bytesOfText, textOfBytes } from '../../protocols/bytes.ts';

/** A Ruby value. Integers are bigints and floats are numbers. Strings are bytes, so `"\xff"` is a valid row key. */
export type Value =
  null | boolean | bigint | number | Bytes | Sym | readonly Value[] | Hash | RubyObject;

/** A Ruby hash. Keys are strings; a symbol key is stored with a leading colon. */
export type Hash = Map<string, Value>;

export class Sym {
  constructor(readonly name: string) {}
}

/** A range acts as the list of its values, but is printed as its bounds. */
export function asRange(values: readonly Value[], bounds: string): readonly Value[] {
  return Object.assign([...values], { bounds });
}

/** An object of the shell, such as a table. */
export interface RubyObject {
  readonly inspected: string;
  /** Runs a method, such as `t.put`. */
  call?(method: string, args: readonly Value[]): Promise<Value>;
}

export function isHash(value: Value | undefined): value is Hash {
  return value instanceof Map;
}

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

/** `Object#inspect`: the text that the shell prints after `=>`. */
export function inspect(value: Value): string {
  if (value === null) return 'nil';
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'number') return Number.isInteger(value) ? value.toFixed(1) : String(value);
  if (value instanceof Sym) return `:${value.name}`;
  if (isList(value) && 'bounds' in value) return String(value.bounds);
  if (isList(value)) return `[${value.map(inspect).join(', ')}]`;
  if (isHash(value)) {
    const keyText = (key: string) => (key.startsWith(':') ? key : quoted(key));
    const pairs = [...value].map(([key, item]) => `${keyText(key)}=>${inspect(item)}`);
    return `{${pairs.join(', ')}}`;
  }
  return typeof value === 'object' ? value.inspected : String(value);
}

/** `Object#to_s`, for `puts`, `"#{…}"` and arguments that are coerced to strings. */
export function rubyToString(value: Value): string {
  return textOfBytes(toBytes(value));
}

export function toBytes(value: Value): Bytes {
  if (value === null) return '';
  if (typeof value === 'string') return value;
  return bytesOfText(value instanceof Sym ? value.name : inspect(value));
}

/** The Ruby class of a value. */
export function rubyClassName(value: Value): string {
  if (value === null) return 'NilClass';
  if (typeof value === 'boolean') return value ? 'TrueClass' : 'FalseClass';
  if (typeof value === 'bigint') return 'Integer';
  if (typeof value === 'number') return 'Float';
  if (typeof value === 'string') return 'String';
  if (value instanceof Sym) return 'Symbol';
  if (isList(value)) return 'Array';
  return isHash(value) ? 'Hash' : 'Object';
}

const ESCAPES: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\x1b': '\\e',
};
/** Matches one UTF-8 character, or a single byte that is not valid UTF-8. */
const CHARACTER =
  /[\0-\x7f]|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;

function quoted(bytes: Bytes): string {
  const shown = bytes.replace(CHARACTER, (found, at: number) => {
    if (found === '#') return /^#[{$@]/.test(bytes.slice(at, at + 2)) ? '\\#' : '#';
    const character = textOfBytes(found);
    if (bytesOfText(character) !== found) {
      return [...found].map((byte) => `\\x${hex(byte, 2)}`).join('');
    }
    if (!/[\p{Cc}"\\]/u.test(character)) return character;
    return ESCAPES[character] ?? `\\u${hex(character, 4)}`;
  });
  return `"${shown}"`;
}

function hex(character: string, digits: number): string {
  return character.charCodeAt(0).toString(16).toUpperCase().padStart(digits, '0');
}
