/** The recipes of data, class instances, proxies and bound functions. */

import { types } from 'node:util';
import type { Inspector } from './inspector.ts';
import {
  type CopyOf,
  isClass,
  propertiesOf,
  type Recipe,
  shared,
  withProperties,
} from './recipe.ts';

/** The controller of each copied signal. A controller cannot adopt a signal, so its copy is looked up here. */
const controllers = new WeakMap<object, AbortController>();

/**
 * Returns the recipe of an object. For an instance, that depends on who wrote its class. A user's class is copied too,
 * whereas a built-in or a library's class stays the prototype of the copy. An instance whose state cannot be recreated
 * is `shared`.
 *
 * Returns undefined for an object of Node or Quorate whose state is hidden, such as `process`. The caller then uses the
 * original, and does not watch it for changes.
 */
export function objectRecipe(value: object, inspector: Inspector): Recipe | undefined {
  if (types.isProxy(value)) return wrapperRecipe(value, inspector);
  if (ArrayBuffer.isView(value)) return viewRecipe(value);
  if (types.isPromise(value)) return promiseRecipe(value, inspector);
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === AbortController.prototype) {
    const { signal } = value as AbortController;
    return { parts: [signal], create: (copyOf) => controllers.get(copyOf(signal)) ?? value };
  }
  const type = constructorOf(prototype);
  const author = type && inspector.authorOf(type);
  if (author === 'quorate') return undefined;
  const contents = contentsRecipe(value, inspector);
  // A signal's copy comes from a new controller, so it has the private fields that Node 24 and later give it.
  const needsPrivateFields = author && prototype !== AbortSignal.prototype;
  const privateFields = needsPrivateFields
    ? inspector.privateFieldsOf(value)
    : new Map<string, unknown>();
  const properties = propertiesOf(value, privateFields);
  // A library's class is not copied, and its methods reject an object without their private fields.
  if (!contents || (author === 'library' && privateFields.size > 0)) {
    if (!type || !author || inspector.urlOf(type)!.startsWith('node:')) return undefined;
    return withProperties(shared(value, contents?.parts ?? []), properties);
  }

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
  return withProperties(instance, properties);
}

function constructorOf(prototype: object | null): object | undefined {
  if (!prototype || types.isProxy(prototype)) return undefined;
  return Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
}

/**
 * The recipe for what an object holds besides its properties, such as a Map's entries. Undefined if it cannot be
 * copied.
 */
function contentsRecipe(value: object, inspector: Inspector): Recipe | undefined {
  const tag = inspector.peek(value, Symbol.toStringTag);
  if (tag === 'AbortSignal') return { parts: [], create: createSignal };
  if (tag === 'WeakRef') {
    const target = (value as WeakRef<object>).deref();
    return target && { parts: [target], create: (copyOf) => new WeakRef(copyOf(target)) };
  }
  if (types.isAnyArrayBuffer(value)) {
    const saved = value.slice(0);
    return { parts: [], create: () => saved.slice(0) };
  }

  if (types.isNativeError(value)) return { parts: [], create: () => new Error() };
  if (types.isRegExp(value)) return { parts: [], create: () => new RegExp(value) };
  if (types.isDate(value)) {
    const time = value.getTime();
    return { parts: [time], create: () => new Date(time) };
  }

  if (Array.isArray(value)) return { parts: [], create: () => [] };
  if (types.isMap(value) || types.isWeakMap(value)) return mapRecipe(value, inspector);
  if (types.isSet(value) || types.isWeakSet(value)) return setRecipe(value, inspector);

  const isOrdinary = (tag === undefined || tag === 'EventTarget') && !types.isBoxedPrimitive(value);
  const isGlobal = [process.env, Object.prototype].includes(value);
  return isOrdinary && !isGlobal ? { parts: [], create: () => ({}) } : undefined;
}

function mapRecipe(map: object, inspector: Inspector): Recipe {
  const entries = types.isMap(map) ? [...map] : weakEntriesOf(map, inspector);

  return {
    parts: entries.flat(),
    create: () => (types.isMap(map) ? new Map() : new WeakMap()),
    fill(copy: Map<unknown, unknown>, copyOf) {
      for (const [key, item] of entries) copy.set(copyOf(key), copyOf(item));
    },
  };
}

function setRecipe(set: object, inspector: Inspector): Recipe {
  const items = types.isSet(set) ? [...set] : weakEntriesOf(set, inspector).map(([, item]) => item);

  return {
    parts: items,
    create: () => (types.isSet(set) ? new Set() : new WeakSet()),
    fill(copy: Set<unknown>, copyOf) {
      for (const item of items) copy.add(copyOf(item));
    },
  };
}

function weakEntriesOf(collection: object, inspector: Inspector): unknown[][] {
  const [entries = []] = inspector.slotsOf<[{ key?: object; value: unknown }[]]>(collection, [
    'Entries',
  ]);
  return Array.from(entries, ({ key, value }) => [key, value]);
}

function createSignal(): AbortSignal {
  const controller = new AbortController();
  controllers.set(controller.signal, controller);
  return controller.signal;
}

/** Only the original of a pending promise can be settled, so a copy that waits for it shares it. */
function promiseRecipe(promise: Promise<unknown>, inspector: Inspector): Recipe {
  const [state, result] = inspector.slotsOf(promise, ['PromiseState', 'PromiseResult']);

  const create = (copyOf: CopyOf) => {
    if (state === 'pending') {
      const then: typeof promise.then = (...handlers) => {
        copyOf.usage.shared.add(promise);
        return promise.then(...handlers);
      };
      return Object.assign(Object.create(Promise.prototype), { then });
    }
    // The result may refer to the promise, but objects are filled only after this returns.
    if (state === 'fulfilled') return Promise.resolve(copyOf(result));

    const copy = Promise.reject(copyOf(result));
    copy.catch(() => {});
    return copy;
  };

  return { parts: [state, result], create };
}

function viewRecipe(view: ArrayBufferView): Recipe {
  const { buffer, byteOffset, byteLength } = view;
  // Buffer's constructor is deprecated, so create the type that the tag names (Uint8Array), and set the prototype
  // later.
  const type = Reflect.get(globalThis, Reflect.get(view, Symbol.toStringTag));
  const length = byteLength / (type.BYTES_PER_ELEMENT ?? 1);

  return {
    // The bytes are included as a string, so that `Snapshot.hasChanged` notices a write.
    parts: [buffer, Buffer.from(buffer, byteOffset, byteLength).toString('latin1')],
    create: (copyOf) =>
      Object.setPrototypeOf(
        new type(copyOf(buffer), byteOffset, length),
        Object.getPrototypeOf(view),
      ),
  };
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
