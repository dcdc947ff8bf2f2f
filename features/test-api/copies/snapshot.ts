/**
 * Copies plugin objects with everything that they can reach, including the variables that their functions have captured.
 * It exists only for released tests that pass a bare object, which is deprecated.
 *
 * A copy reports each `Flaw` before it takes effect. Equal traces cannot replace that: a role may first look up its
 * copied key in a shared `WeakSet` five minutes after the reported run has ended, and then miss it.
 */

import { types } from 'node:util';
import { FunctionRecipes } from './functions.ts';
import { Inspector } from './inspector.ts';
import { mockRecipe } from './mocks.ts';
import { objectRecipe, wrapperRecipe } from './objects.ts';
import { type CopyOf, isObject, type Recipe } from './recipe.ts';

/** Bounds the time that a large fixture costs. The objects nearest to the root come first. */
const MAX_OBJECTS = 20_000;

interface Snapshot<T> {
  /** Creates a copy of the root as it was. */
  copy(onFlaw: CopyOf['onFlaw']): T;
  /** Whether any part of the root that can be copied is different now. */
  hasChanged(): boolean;
}

export function takeSnapshot<T extends object>(root: T): Snapshot<T> {
  const recipes = readRecipes(root);
  return {
    copy: (onFlaw) => createCopier(recipes, onFlaw)(root),
    hasChanged() {
      const [before, now] = [partsOf(recipes), partsOf(readRecipes(root))];
      return now.length !== before.length || now.some((part, at) => !Object.is(part, before[at]));
    },
  };
}

function partsOf(recipes: ReadonlyMap<unknown, Recipe>): unknown[] {
  return [...recipes.values()].flatMap(({ parts }) => parts);
}

function readRecipes(root: object): Map<unknown, Recipe> {
  const inspector = new Inspector();
  const recipes = new Map<unknown, Recipe>();
  const functions = new FunctionRecipes(inspector, recipes);
  // Each object, with the one through which it was first reached. The loop also visits the entries that it adds.
  const holders = new Map<object, object>([[root, root]]);
  try {
    for (const [value, holder] of holders) {
      // A module already has its recipe.
      if (recipes.has(value)) continue;
      if (!types.isProxy(value) && Array.isArray(value) && value.length > MAX_OBJECTS) continue;
      const recipe =
        typeof value === 'function'
          ? (mockRecipe(value, inspector) ??
            wrapperRecipe(value, inspector) ??
            functions.recipeOf(value, holder))
          : objectRecipe(value, inspector);
      if (!recipe) continue;
      recipes.set(value, recipe);
      for (const part of recipe.parts.filter(isObject))
        if (holders.size < MAX_OBJECTS && !holders.has(part)) holders.set(part, value);
    }
  } finally {
    inspector.close();
  }
  return recipes;
}

function createCopier(recipes: ReadonlyMap<unknown, Recipe>, onFlaw: CopyOf['onFlaw']): CopyOf {
  const copies = new Map<unknown, object>();
  // A queue in place of recursion, which a long linked list would overflow.
  const unfilled: (() => void)[] = [];
  let depth = 0;
  function copyOf<T>(value: T): T {
    const recipe = recipes.get(value);
    if (!recipe && isObject(value)) onFlaw('shared');
    if (!recipe) return value;
    if (copies.has(value)) return copies.get(value) as T;
    depth++;
    const copy = recipe.create(copyOf);
    copies.set(value, copy);
    if (copy !== value) unfilled.push(() => recipe.fill?.(copy, copyOf));
    while (depth === 1 && unfilled.length > 0) unfilled.pop()!();
    depth--;
    return copy as T;
  }
  copyOf.onFlaw = onFlaw;
  return copyOf;
}
