/**
 * Copies plugin objects with everything that they can reach, including the variables that their functions have
 * captured. It exists only for released tests that pass a bare object, which is deprecated.
 *
 * A value that cannot be copied is shared, with everything that it reaches. The copy is exact only while no shared
 * value changes. Equal traces do not prove that: a role may take its exit time from a shared queue when it starts, and
 * exit long after the compared run has ended.
 *
 * - A copy has its own variables, collections, classes, mocks, settled promises, event targets and abort controllers,
 *   and the globals that its code names.
 * - A generator or an iterator gives it the same answers, and may advance the original. What the generator's body uses
 *   is shared.
 * - Two closures of one function with equal variables are tried with separate and with common variables. The copy does
 *   not apply if the verdicts differ and the run does not show which is right.
 * - These are shared: a pending promise, a library's object with private fields, an instance with its own
 *   `Symbol.toStringTag`, a function with `import.meta.resolve` or with `import()` of a package or a computed path, and
 *   an arrow function with a method's `this`.
 * - These are shared too, and a change is noticed only if a trace differs: files, `process.env`, Node's other objects, a
 *   library's closures, the `this` of such an arrow function, globals with computed names, and anything beyond
 *   `MAX_OBJECTS`.
 *
 * Copying leaves V8's debugger enabled, because disabling it would erase the process's coverage counters.
 */

import { types } from 'node:util';
import { FunctionRecipes, globalsRecipe } from './functions.ts';
import { type Inspector, withInspector } from './inspector.ts';
import { IteratorLog, isIterator } from './iterators.ts';
import { mockRecipe } from './mocks.ts';
import { objectRecipe, wrapperRecipe } from './objects.ts';
import { isObject, type Recipe, shared, Usage, unchanged } from './recipe.ts';

/** Bounds the time that a large fixture costs. The objects nearest to the root come first. */
const MAX_OBJECTS = 20_000;

export class Snapshot<T extends object> {
  private readonly recipes = new Map<unknown, Recipe>([[globalThis, globalsRecipe()]]);
  private readonly functions = new FunctionRecipes(this.recipes);
  /** Each object that was read, with the one through which it was first reached. */
  private readonly holders = new Map<unknown, object>();
  private readonly logs = new Map<unknown, IteratorLog>();
  private readonly shared = new Set<unknown>();

  constructor(private readonly root: T) {
    this.add(root);
  }

  release(): void {
    for (const log of this.logs.values()) log.release();
  }

  /**
   * Creates a copy of the root as it was.
   *
   * Each object is created empty, and the outermost `copyOf` call fills it later, so cycles work. Captured variables
   * are copied on first use, so `copyOf` keeps running, and updating `usage`, after this method has returned.
   */
  copy(usage = new Usage(), onSharedFunction?: () => void): T {
    const copies = new Map<unknown, object>();
    // A queue in place of recursion, which a long linked list would overflow.
    const unfilled: (() => void)[] = [];
    let depth = 0;
    const copyOf = <V>(value: V): V => {
      const recipe = this.recipes.get(value);
      if (!recipe) return value;
      if (this.shared.has(value)) {
        if (recipe.variables) onSharedFunction?.();
        usage.shared.add(value);
        return value;
      }
      if (copies.has(value)) return copies.get(value) as V;

      depth++;
      const copy = recipe.create(copyOf);
      copies.set(value, copy);
      if (copy !== value) unfilled.push(() => recipe.fill?.(copy, copyOf));
      while (depth === 1 && unfilled.length > 0) unfilled.pop()!();
      depth--;
      return copy as V;
    };

    copyOf.usage = usage;
    usage.twins = [];
    return copyOf(this.root);
  }

  /**
   * Whether the copies behaved as independent ones would have. No shared value that they used may have changed. In
   * addition, a shared function uses the original's variables while copied functions use their own, so the two must not
   * have diverged: no copy may have assigned such a variable, or read one that the original has changed since.
   */
  isExact({ hasStrayed, shared, read, assigned }: Usage): boolean {
    if (hasStrayed || this.hasChanged(shared)) return false;
    return withInspector((inspector) =>
      [...this.shared].every((value) =>
        [...(this.recipes.get(value)?.variables ?? [])].every(([key, before]) => {
          if (assigned.has(key)) return false;
          return (
            !read.has(key) ||
            Object.is(before, this.read(value as object, inspector).variables?.get(key))
          );
        }),
      ),
    );
  }

  /** Whether the twin scopes' variables ended with the same primitive values in the latest copy as in the original. */
  endsAlike({ twins }: Usage): boolean {
    const functions = [...this.recipes].filter(([, { variables }]) =>
      twins.some(({ key }) => variables?.has(key)),
    );
    const now = withInspector((inspector) =>
      functions.map(([value]) => this.read(value as object, inspector).variables),
    );
    return twins.every(
      ({ key, read }) =>
        isObject(read()) || now.some((variables) => Object.is(variables?.get(key), read())),
    );
  }

  /** Whether anything that the values reached is different now. */
  hasChanged(values: Iterable<unknown> = [this.root]): boolean {
    return withInspector((inspector) =>
      this.reachOf(values).some((value) => {
        if (this.logs.has(value)) return this.logs.get(value)!.calls.length > 0;
        const before = this.recipes.get(value)!.parts;
        const now = this.read(value, inspector).parts;
        return now.length !== before.length || now.some((part, at) => !Object.is(part, before[at]));
      }),
    );
  }

  private *holdersOf(value: object): Generator<object> {
    // A root is its own holder.
    for (let held = value; this.holders.get(held) !== held; held = this.holders.get(held)!)
      yield this.holders.get(held)!;
  }

  private reachOf(values: Iterable<unknown>): object[] {
    const reached = new Set(values);
    for (const value of reached)
      for (const part of this.recipes.get(value)?.parts ?? []) reached.add(part);
    return [...reached].filter((value): value is object => this.holders.has(value));
  }

  /**
   * Records a recipe for everything that `root` reaches, breadth first. Objects beyond `MAX_OBJECTS` get none, so
   * copies use the originals, and changes to them go unnoticed.
   */
  private add(root: object): void {
    // The loop also visits the entries that it adds.
    const holderByValue = new Map<object, object>([[root, root]]);
    const pinned: unknown[] = [];
    withInspector((inspector) => {
      for (const [value, holder] of holderByValue) {
        if (this.recipes.has(value)) continue;
        this.holders.set(value, holder);
        if (isIterator(value, inspector))
          this.logs.set(value, new IteratorLog(value, (item) => this.add(item)));
        const recipe =
          this.logs.get(value)?.recipe(inspector) ?? this.read(value, inspector, this.functions);
        this.recipes.set(value, recipe);
        pinned.push(...(recipe.pinned ?? []));
        for (const part of recipe.parts.filter(isObject))
          if (holderByValue.size < MAX_OBJECTS && !holderByValue.has(part))
            holderByValue.set(part, value);
      }
    });
    for (const value of this.reachOf(pinned)) this.shared.add(value);
  }

  private read(
    value: object,
    inspector: Inspector,
    functions = new FunctionRecipes(new Map()),
  ): Recipe {
    if (!types.isProxy(value) && Array.isArray(value) && value.length > MAX_OBJECTS)
      return shared(value, [value.length]);
    if (typeof value !== 'function') return objectRecipe(value, inspector) ?? unchanged(value);
    return (
      mockRecipe(value, inspector) ??
      wrapperRecipe(value, inspector) ??
      functions.recipeOf(value, this.holdersOf(value), inspector)
    );
  }
}
