/** Copies a user's function or class by compiling its source again, inside copies of the scopes around it. */

import { resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { getOrCreate } from '../../../core/base/util/maps.ts';
import type { Inspector, Scope, Variables } from './inspector.ts';
import { isSelfContainedMock } from './mocks.ts';
import {
  type CopyOf,
  isClass,
  isObject,
  propertiesOf,
  publicName,
  type Recipe,
  unchanged,
  withProperties,
} from './recipe.ts';

const IDENTIFIERS = /[\p{ID_Continue}$]+/gu;
const PRIVATE_NAMES = /#[\p{ID_Continue}$]+/gu;
const ARROW_HEAD = /^(async\s*)?(\(|[\w$]+\s*=>)/;
const EXTENDS = /^(class\b[^{]*?\bextends )[^{]+/;
const BASE_CLASS = '__quorateBase';
/** A fault with `in` sees only frames that have a path, and coverage tools skip this directory. */
const FILE_OF_COPIES = resolve('/node_modules/copied-plugin.js');

/** Evaluates the source. `this` is that of an arrow function, and the scopes are innermost first. */
type Factory = (this: unknown, ...scopes: object[]) => object;

interface KnownScope {
  readonly variables: Variables;
  /** The positions of the functions that lie directly in it. */
  readonly positions: Set<string>;
}

export class FunctionRecipes {
  private readonly scopesByName = new Map<string, KnownScope[]>();

  /** The recipes of scopes and modules are added to `recipes`. */
  constructor(
    private readonly inspector: Inspector,
    private readonly recipes: Map<unknown, Recipe>,
  ) {}

  /** Undefined for a function that cannot be copied. `holder` is the object that refers to it. */
  recipeOf(target: object, holder: object): Recipe | undefined {
    if (this.inspector.authorOf(target) !== 'user' && !isSelfContainedMock(target))
      return unchanged(target);
    const source = sourceOf(target);
    // The inspector does not show an arrow function's `this`. For a class field, it is the holder.
    const capturesThis = ARROW_HEAD.test(source) && hasCode(source, /\bthis\b/g);
    if (capturesThis && !this.isFieldOf(holder, source)) return undefined;
    // A copy belongs to no file, so it could not resolve the path.
    if (hasCode(source, /\bimport\(/g)) return undefined;

    const { position, scopes: seen } = this.inspector.closureOf(target);
    const factory = compile(
      withPublicNames(source).replace(EXTENDS, `$1${BASE_CLASS}`),
      seen.length + 2,
    );
    if (!factory) return undefined;
    const scopes = seen.map((scope, depth) =>
      this.identify(scope, depth === 0 ? position : undefined),
    );
    // A subclass does not capture its base class, so a further scope provides it. The last has the test's globals.
    const base = isClass(target) ? Object.getPrototypeOf(target) : undefined;
    const outer = variablesRecipe({ [BASE_CLASS]: base, globalThis, global: globalThis });
    const create = (copyOf: CopyOf) => {
      try {
        const self = capturesThis ? copyOf(holder) : undefined;
        return factory.call(self, ...scopes.map(copyOf), outer.create(copyOf), globalThis);
      } catch {
        // A class or a computed name can use variables that no closure has kept.
        copyOf.onFlaw('shared');
        return target;
      }
    };
    const recipe = { parts: [base, ...this.capturedBy(source, scopes)], create };
    const properties = propertiesOf(target, this.inspector.privateFieldsOf(target));
    if (!isClass(target)) return withProperties(recipe, properties);
    const { prototype: _fixed, ...statics } = properties;
    return withProperties(withPatches(recipe, target.prototype, source), statics);
  }

  private isFieldOf(holder: object, source: string): boolean {
    const classes = this.inspector
      .chainOf(holder)
      .map((link) => this.inspector.peek(link, 'constructor'));
    return classes.some((type) => typeof type === 'function' && sourceOf(type).includes(source));
  }

  /** Vitest turns each import into a property of such an object. */
  private isModule(value: unknown): value is Variables {
    return isObject(value) && this.inspector.peek(value, Symbol.toStringTag) === 'Module';
  }

  /**
   * The inspector gives scopes no identity, so equal ones count as the same. The exception is a function that occurs
   * twice, which suggests two calls of the function around it. That is a guess, which matters once a variable changes.
   */
  private identify({ name, variables }: Scope, position: string | undefined): Variables {
    const known = getOrCreate(this.scopesByName, name, (): KnownScope[] => []);
    const equal = known.filter((other) => haveSameValues(other.variables, variables));
    let scope = equal.find((other) => !(position && other.positions.has(position)));
    if (!scope) {
      scope = { variables, positions: new Set() };
      known.push(scope);
      for (const one of [...equal, scope])
        this.recipes.set(one.variables, variablesRecipe(one.variables, equal.length > 0));
    }
    if (position) scope.positions.add(position);
    return scope.variables;
  }

  /** A scope also holds what its other functions use, so only the names in this function's source count. */
  private capturedBy(source: string, scopes: readonly Variables[]): unknown[] {
    const names = [...new Set(source.match(IDENTIFIERS))];
    const named = (variables: Variables) =>
      names.filter((name) => Object.hasOwn(variables, name)).map((name) => variables[name]);
    const captured = scopes.flatMap(named);
    const modules = captured.filter((value) => this.isModule(value));
    for (const module of modules) this.recipes.set(module, variablesRecipe(module));
    return [...captured, ...modules.flatMap(named)];
  }
}

/** Undefined if the source is valid only in its place, as with `import.meta`. */
function compile(source: string, scopeCount: number): Factory | undefined {
  const scopes = Array.from({ length: scopeCount }, (_, depth) => `$scope${depth}`);
  const entering = scopes
    .map((scope) => `with (${scope})`)
    .reverse()
    .join(' ');
  // A method or an accessor is valid only in an object literal.
  const asMember = `(({ value, get, set }) => value ?? get ?? set)(Object.values(Object.getOwnPropertyDescriptors({ ${source} }))[0])`;
  for (const expression of [source, asMember]) {
    try {
      const body = `${entering} return (() => { 'use strict'; return (${expression}); })();`;
      return compileFunction(body, scopes, { filename: FILE_OF_COPIES }) as Factory;
    } catch {
      // The source has another form.
    }
  }
  return undefined;
}

function sourceOf(target: object): string {
  return Function.prototype.toString.call(target);
}

/** Asks V8's parser: a control character is valid only in a string, a comment or a regular expression. */
function isCodeAt(source: string, index: number): boolean {
  const plain = source.replaceAll('#', '$');
  return !compile(`${plain.slice(0, index)}\x01${plain.slice(index)}`, 0);
}

function hasCode(source: string, pattern: RegExp): boolean {
  return [...source.matchAll(pattern)].some(({ index }) => isCodeAt(source, index));
}

function withPublicNames(source: string): string {
  return source.replace(PRIVATE_NAMES, (name, index) =>
    isCodeAt(source, index) ? publicName(name) : name,
  );
}

/** Adds the members that were assigned to a class's prototype after its declaration, as by `vi.spyOn`. */
function withPatches(recipe: Recipe, prototype: object, source: string): Recipe {
  const patches = propertiesOf(prototype);
  for (const key of Reflect.ownKeys(patches)) {
    const { value, get, set } = patches[key]!;
    const member = value ?? get ?? set;
    if (typeof member === 'function' && source.includes(sourceOf(member))) delete patches[key];
  }
  const patched = withProperties(recipe, patches);
  return {
    ...patched,
    fill: (copy: { prototype: object }, copyOf) => patched.fill?.(copy.prototype, copyOf),
  };
}

/** Each variable is copied when it is read, since a class needs some of them while it is being created. */
function variablesRecipe(variables: Variables, isGuessed = false): Recipe {
  const create = (copyOf: CopyOf) => {
    const copy: Variables = Object.create(null);
    for (const name of Object.keys(variables)) {
      Object.defineProperty(copy, name, {
        configurable: true,
        enumerable: true,
        get: () => copyOf(variables[name]),
        set(value) {
          if (isGuessed) copyOf.onFlaw('guessed');
          Object.defineProperty(copy, name, { value, writable: true });
        },
      });
    }
    return copy;
  };
  return { parts: [], create };
}

function haveSameValues(first: Variables, second: Variables): boolean {
  return Object.keys(first).every((name) => Object.is(first[name], second[name]));
}
