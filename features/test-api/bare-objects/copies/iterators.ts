/** An iterator or a generator cannot be copied, so it and its copies each read the same log of its answers. */

import { isDeepStrictEqual, types } from 'node:util';
import type { Inspector } from './inspector.ts';
import { type CopyOf, isObject, type Recipe } from './recipe.ts';

type Method = (...args: unknown[]) => IteratorResult<unknown>;

export function isIterator(value: object, inspector: Inspector): boolean {
  if (types.isProxy(value) || !Object.isExtensible(value) || Object.hasOwn(value, 'next'))
    return false;
  const tag = inspector.peek(value, Symbol.toStringTag);
  return typeof tag === 'string' && /Generator$|Iterator/.test(tag);
}

export class IteratorLog {
  readonly calls: { input: unknown; answer: () => IteratorResult<unknown> }[] = [];
  private readonly methods: readonly (readonly [string, Method])[];

  /** Intercepts the iterator's methods until `release`. `onYield` gets each object before anyone can modify it. */
  constructor(
    private readonly iterator: object,
    private readonly onYield: (value: object) => void,
  ) {
    this.methods = ['next', 'return', 'throw']
      .filter((name) => name in iterator)
      .map((name) => [name, Reflect.get(iterator, name).bind(iterator)]);
    Object.defineProperties(iterator, this.reader());
  }

  release(): void {
    for (const [name] of this.methods) Reflect.deleteProperty(this.iterator, name);
  }

  recipe(inspector: Inspector): Recipe {
    const [own] = inspector.closureOf(this.iterator).scopes;
    const [body, self] = inspector.slotsOf(this.iterator, [
      'GeneratorFunction',
      'GeneratorReceiver',
    ]);
    const parts = [
      body,
      /\bthis\b/.test(String(body)) && self,
      ...Object.values(own?.variables ?? {}),
    ];
    const prototype = Object.getPrototypeOf(this.iterator);

    return {
      parts,
      pinned: parts,
      create: (copyOf) => Object.create(prototype, this.reader(copyOf)),
    };
  }

  /**
   * Returns `next`, `return` and `throw` methods with their own position in the log: for a copy, or, without `copyOf`,
   * for the original. The first reader to reach a position calls the real iterator, and later ones get the logged
   * answer. The log cannot answer a call with another method or other arguments. Such a call goes to the real iterator,
   * and a copy that makes it is marked with `hasStrayed`.
   */
  private reader(copyOf?: CopyOf): PropertyDescriptorMap {
    let position = 0;
    const read = (name: string, method: Method, ...args: unknown[]) => {
      const input = [name, args];
      this.calls[position] ??= { input, answer: this.ask(method, args) };

      const call = this.calls[position++]!;
      if (!isDeepStrictEqual(call.input, input)) {
        if (copyOf) copyOf.usage.hasStrayed = true;
        return method(...args);
      }

      const result = call.answer();
      return copyOf && !types.isPromise(result)
        ? { ...result, value: copyOf(result.value) }
        : result;
    };

    return Object.fromEntries(
      this.methods.map(([name, method]) => [
        name,
        { value: read.bind(null, name, method), configurable: true },
      ]),
    );
  }

  /** Calls the real iterator once, and returns a function that repeats its result or its exception. */
  private ask(method: Method, args: unknown[]): () => IteratorResult<unknown> {
    try {
      const result = method(...args);
      if (isObject(result.value)) this.onYield(result.value);
      return () => result;
    } catch (error) {
      return () => {
        throw error;
      };
    }
  }
}
