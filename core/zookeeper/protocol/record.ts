/** Declares a Jute record by its fields, in wire order. The type, reader and writer are derived. */

import type { Codec } from './jute.ts';

export type DecodedValue<C> = C extends Codec<infer T> ? T : never;

type Fields = Readonly<Record<string, Codec<unknown>>>;

export function record<const F extends Fields>(
  fields: F,
): Codec<{ readonly [K in keyof F]: DecodedValue<F[K]> }> & { readonly fields: F } {
  const codecs = Object.entries(fields).map(([name, codec]) => ({ name, codec }));
  return {
    fields,
    read(input) {
      const value: Record<string, unknown> = {};
      for (const { name, codec } of codecs) value[name] = codec.read(input);
      return value as { readonly [K in keyof F]: DecodedValue<F[K]> };
    },
    write(output, value) {
      for (const { name, codec } of codecs) codec.write(output, value[name]);
    },
  };
}

export const int: Codec<number> = {
  read: (input) => input.int(),
  write: (output, value) => output.int(value),
};
export const long: Codec<bigint> = {
  read: (input) => input.long(),
  write: (output, value) => output.long(value),
};
/** A long stored as a number: milliseconds since 1970, or a digest. */
export const longNumber: Codec<number> = {
  read: (input) => input.longNumber(),
  write: (output, value) => output.longNumber(value),
};
export const bool: Codec<boolean> = {
  read: (input) => input.bool(),
  write: (output, value) => output.bool(value),
};
export const buffer: Codec<Uint8Array | null> = {
  read: (input) => input.buffer(),
  write: (output, value) => output.buffer(value),
};
export const nullableText: Codec<string | null> = {
  read: (input) => input.string(),
  write: (output, value) => output.string(value),
};
/** A string. Null is decoded as an empty string. */
export const text: Codec<string> = {
  read: (input) => input.text(),
  write: (output, value) => output.string(value),
};
/** A string that must not be null, because the real server fails on null. */
export const presentText: Codec<string> = {
  read: (input) => input.presentText(),
  write: (output, value) => output.string(value),
};
/** Null reads as an empty list. */
export const texts: Codec<readonly string[]> = {
  read: (input) => input.strings(),
  write: (output, value) => output.strings(value),
};

export function nullableList<T>({ read, write }: Codec<T>): Codec<readonly T[] | null> {
  return {
    read: (input) => input.vector(read),
    write: (output, value) => output.vector(value, write),
  };
}

/** Returns a codec for a vector. Null is decoded as an empty list. */
export function list<T>({ read, write }: Codec<T>): Codec<readonly T[]> {
  return {
    read: (input) => input.vector(read) ?? [],
    write: (output, value) => output.vector(value, write),
  };
}
