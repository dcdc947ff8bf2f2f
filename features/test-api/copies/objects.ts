/** The recipes of data, class instances, proxies and bound functions. */

import { types } from 'node:util';
import type { Inspector } from './inspector.ts';
import { isClass, propertiesOf, type Recipe, unchanged, withProperties } from './recipe.ts';

const VALUE_TYPES: readonly unknown[] = ['TextDecoder', 'TextEncoder', 'URL'];

/** Undefined for an object that cannot be copied, such as a promise, a generator or a `WeakMap`. */
export function objectRecipe(value: object, inspector: Inspector): Recipe | undefined {
  if (types.isProxy(value)) return wrapperRecipe(value, inspector);
  if (types.isTypedArray(value)) return typedArrayRecipe(value);
  const tag = inspector.peek(value, Symbol.toStringTag);
  if (VALUE_TYPES.includes(tag)) return unchanged(value);
  const contents = contentsRecipe(value, tag);
  if (!contents) return undefined;
  const prototype: object | null = Object.getPrototypeOf(value);
  const type = constructorOf(prototype);
  const author = type && inspector.authorOf(type);
  if (author === 'quorate') return unchanged(value);
  const privateFields = author ? inspector.privateFieldsOf(value) : new Map<string, unknown>();
  // A library's class is not copied, and its methods reject an object without their private fields.
  if (author === 'library' && privateFields.size > 0) return undefined;

  const keepsPrototype = type && author !== 'user';
  const instance: Recipe = {
    parts: [...contents.parts, ...(keepsPrototype ? [] : [isClass(type) ? type : prototype])],
    create: contents.create,
    fill(copy, copyOf) {
      contents.fill?.(copy, copyOf);
      if (keepsPrototype) Object.setPrototypeOf(copy, prototype);
      else Object.setPrototypeOf(copy, isClass(type) ? copyOf(type).prototype : copyOf(prototype));
    },
  };
  return withProperties(instance, propertiesOf(value, privateFields));
}

function constructorOf(prototype: object | null): object | undefined {
  if (!prototype || types.isProxy(prototype)) return undefined;
  return Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
}

/** What an object holds beside its properties. */
function contentsRecipe(value: object, tag: unknown): Recipe | undefined {
  if (types.isNativeError(value)) return { parts: [], create: () => new Error() };
  if (types.isRegExp(value)) return { parts: [], create: () => new RegExp(value) };
  if (types.isDate(value)) {
    const time = value.getTime();
    return { parts: [time], create: () => new Date(time) };
  }
  if (Array.isArray(value)) return { parts: [], create: () => [] };
  if (types.isMap(value)) {
    const entries = [...value];
    return {
      parts: entries.flat(),
      create: () => new Map(),
      fill(copy: Map<unknown, unknown>, copyOf) {
        for (const [key, item] of entries) copy.set(copyOf(key), copyOf(item));
      },
    };
  }
  if (types.isSet(value)) {
    const items = [...value];
    return {
      parts: items,
      create: () => new Set(),
      fill(copy: Set<unknown>, copyOf) {
        for (const item of items) copy.add(copyOf(item));
      },
    };
  }
  const isOrdinary = tag === undefined && !types.isBoxedPrimitive(value);
  const isGlobal = [globalThis, process.env, Object.prototype].includes(value);
  return isOrdinary && !isGlobal ? { parts: [], create: () => ({}) } : undefined;
}

function typedArrayRecipe(value: object): Recipe {
  // All typed arrays inherit this method. A Buffer's own `slice` would share its memory.
  const { slice } = Uint8Array.prototype;
  const saved = slice.call(value);
  return { parts: [Buffer.from(saved.buffer).toString('latin1')], create: () => slice.call(saved) };
}

/** Undefined unless the value is a proxy or a bound function. */
export function wrapperRecipe(value: object, inspector: Inspector): Recipe | undefined {
  if (types.isProxy(value)) {
    const [target, handler] = inspector.slotsOf<[object, object]>(value, ['Target', 'Handler']);
    // A revoked proxy has neither.
    if (!target || !handler) return undefined;
    return {
      parts: [target, handler],
      create: (copyOf) => new Proxy(copyOf(target), copyOf(handler)),
    };
  }
  type Binding = [(...args: unknown[]) => unknown, unknown, unknown[]];
  const [target, self, args = []] = inspector.slotsOf<Binding>(value, [
    'TargetFunction',
    'BoundThis',
    'BoundArgs',
  ]);
  if (!target) return undefined;
  return {
    parts: [target, self, ...args],
    create: (copyOf) => copyOf(target).bind(copyOf(self), ...args.map(copyOf)),
  };
}
