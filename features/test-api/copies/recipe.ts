/** A recipe records an object as it is now, so that it can be copied later. */

import { types } from 'node:util';

/**
 * Why a copy may behave differently from its original:
 * - `shared`: it is about to use a value that cannot be copied, such as a generator, and might modify it;
 * - `guessed`: it assigns to a variable that another function may or may not share.
 */
export type Flaw = 'shared' | 'guessed';

export interface CopyOf {
  <T>(value: T): T;
  onFlaw(flaw: Flaw): void;
}

export interface Recipe {
  /** The values that the object refers to. */
  readonly parts: readonly unknown[];
  create(copyOf: CopyOf): object;
  /** Separate from `create`, because objects can refer to each other. */
  fill?(copy: object, copyOf: CopyOf): void;
}

/** For what a plugin file would not get afresh either, such as a library's function, and for values without state. */
export function unchanged(value: object): Recipe {
  return { parts: [], create: () => value };
}

/** The recipe of an object that `create` returns without its properties. Getters are copied, and never called. */
export function withProperties(base: Recipe, properties: PropertyDescriptorMap): Recipe {
  const keys = Reflect.ownKeys(properties);
  const values = keys.flatMap((key) => Object.values(properties[key]!));
  return {
    parts: [...base.parts, ...values],
    create: base.create,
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
