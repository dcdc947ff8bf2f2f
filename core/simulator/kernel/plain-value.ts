/** The values that lanes exchange and traces store, and their type tags in the encoding. */

export type PlainValue =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | readonly PlainValue[]
  | { readonly [key: string]: PlainValue };

export const TYPE_TAG = {
  null: 0,
  false: 1,
  true: 2,
  int: 3,
  negative: 4,
  float: 5,
  bigint: 6,
  string: 7,
  bytes: 8,
  list: 9,
  map: 10,
} as const;
