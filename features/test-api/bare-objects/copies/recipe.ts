/** A recipe records an object as it is now, so that it can be copied later. */

import { types } from 'node:util';

/** What copies did, which decides afterwards whether they behaved like their original. */
export class Usage {
  /** The values that copies shared with the original. */
  readonly shared = new Set<unknown>();
  /** The keys of the variables that copies accessed. */
  readonly read = new Set<string>();
  readonly assigned = new Set<string>();
  /** Whether a copy assigned to a variable of a twin: a scope that equals another, and may be the same one. */
  hasGuessed = false;
  /** The twin scopes' variables that the latest copy assigned. */
  twins: { readonly key: string; read(): unknown }[] = [];
  /** Whether a copy needed something that the snapshot could not provide. */
  hasStrayed = false;

  /** @param joinsTwins whether twin scopes are taken to be the same scope, and so share one copy */
  constructor(readonly joinsTwins = false) {}
}

/** Returns a value's counterpart in the copy that is being made. */
export interface CopyOf {
  <T>(value: T): T;
  readonly usage: Usage;
}

export interface Recipe {
  /** The values that the object refers to. */
  readonly parts: readonly unknown[];
  /** The values that must not be copied, because code that is not copied uses them. Nor must anything that they reach. */
  readonly pinned?: readonly unknown[];
  /** The variables that a function names, by their keys. */
  readonly variables?: ReadonlyMap<string, unknown>;
  create(copyOf: CopyOf): object;
  /** Separate from `create`, because objects can refer to each other. */
  fill?(copy: object, copyOf: CopyOf): void;
}

/**
 * Reuses the value itself. For stateless values, and for those that reloading a plugin file would not recreate either,
 * such as a library's function.
 */
export function unchanged(value: object): Recipe {
  return { parts: [], create: () => value };
}

/** For a value that cannot be copied. Copies can use it for as long as its parts stay the same. */
export function shared(value: object, parts: readonly unknown[]): Recipe {
  return { parts, pinned: [value], create: () => value };
}

/** The recipe of an object that `create` returns without its properties. Getters are copied, and never called. */
export function withProperties(base: Recipe, properties: PropertyDescriptorMap): Recipe {
  const keys = Reflect.ownKeys(properties);
  const values = keys.flatMap((key) => Object.values(properties[key]!));

  return {
    ...base,
    parts: [...base.parts, ...values],
    fill(copy, copyOf) {
      base.fill?.(copy, copyOf);
      for (const key of keys) {
        const fields = Object.entries(properties[key]!).map(([name, value]) => [
          name,
          copyOf(value),
        ]);
        // This leaves a fixed property as it is, such as the prototype of a class.
        Reflect.defineProperty(copy, key, Object.fromEntries(fields));
      }
    },
  };
}

export function propertiesOf(
  value: object,
  privateFields: ReadonlyMap<string, unknown> = new Map(),
): PropertyDescriptorMap {
  const properties: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(value);
  for (const [name, field] of privateFields)
    properties[publicName(name)] = { value: field, writable: true };
  return properties;
}

export function isObject(value: unknown): value is object {
  return Object(value) === value;
}

export function isClass(type: unknown): type is { prototype: object } {
  if (typeof type !== 'function' || types.isProxy(type)) return false;
  return Object.getOwnPropertyDescriptor(type, 'prototype')?.writable === false;
}

/** Only a constructor can create a private field, so a copy has an ordinary property in its place. */
export function publicName(privateName: string): string {
  return privateName.replace('#', '$private_');
}
