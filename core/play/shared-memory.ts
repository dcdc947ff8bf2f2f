/**
 * Finds the memory that hosts share through a plugin object, which cannot be evaluated again for each process. It
 * follows the variables that the plugin's functions name, and looks during the run which of their values change.
 */

import { fileURLToPath } from 'node:url';
import { types } from 'node:util';
import { wordsOf } from '../executor/built-in-objects.ts';
import type { ProgramMistake } from '../machine/mistakes.ts';
import type { PluginDefinition } from '../plugin/declarations/define.ts';
import { blankNonCode } from '../plugin/loading/module-state.ts';
import { unique } from '../util/lists.ts';
import { getOrCreate } from '../util/maps.ts';
import { toPosixPath } from '../util/paths.ts';
import { type Closure, ClosureReader } from './closures.ts';
import { isAssigned, isRead } from './variable-uses.ts';

/** A variable, or the contents of an object. */
interface Place {
  /** The variable through which the code reaches it, and the properties from there. */
  readonly path: readonly string[];
  readonly before: readonly unknown[];
  read(): readonly unknown[];
}

type Entry = readonly [name: string, value: unknown];

/** Bounds the work for a plugin that reaches a large table. What is nearest to its code comes first. */
const MAX_OBJECTS = 5_000;
const MAX_LOOKS = 30;
const NOT_FOLLOWED: readonly object[] = [globalThis, process, console];
/** The variables in which Vitest keeps an imported module. */
const MODULE_VARIABLE = /^__vi(te_ssr)?_import_\d+__$/;

const PACKAGE = toPosixPath(fileURLToPath(new URL('../../', import.meta.url))).replace(
  /dist\/$/,
  '',
);
const OWN_FOLDERS = ['core', 'plugins', 'dist'].map((folder) => `${PACKAGE}${folder}/`);

export class SharedMemory {
  private readonly changed: Place[] = [];
  private unchanged: Place[] = [];
  /** The code of all functions that the plugin reaches. */
  private readonly sources: string[] = [];
  private readonly pending: { readonly value: object; readonly path: readonly string[] }[] = [];
  /** Object -> the variable through which it was first reached. */
  private readonly seen = new Map<object, string | undefined>();
  /** Variable -> other names for what is in it: variables with the same object, or `this`. */
  private readonly aliases = new Map<string, Set<string>>();
  /** The files of the plugin's own functions. They may be in `node_modules`. */
  private readonly ownScripts = new Set<string>();
  private looks = 0;

  /** Runs `work`, which may call `look` at moments of its choice, and returns what it has changed. */
  static async watch<T>(
    plugins: readonly PluginDefinition[],
    work: (look: () => void) => Promise<T>,
  ): Promise<{ readonly value: T; readonly shared: readonly ProgramMistake[] }> {
    const reader = plugins.length > 0 ? ClosureReader.open() : undefined;
    if (!reader) return { value: await work(() => {}), shared: [] };
    try {
      const memories = plugins.map((plugin) => new SharedMemory(plugin, reader));
      const value = await work(() => {
        for (const memory of memories) if (memory.looks++ < MAX_LOOKS) memory.look();
      });
      return { value, shared: memories.flatMap((memory) => memory.finish()) };
    } finally {
      reader.close();
    }
  }

  private constructor(
    private readonly plugin: PluginDefinition,
    private readonly reader: ClosureReader,
  ) {
    const { roles, commands, workloads } = plugin;
    for (const programs of [roles, commands, workloads])
      for (const program of Object.values(programs ?? {})) this.reach(program, []);
    for (let at = 0; at < Math.min(this.pending.length, MAX_OBJECTS); at++)
      this.visit(this.pending[at]!.value, this.pending[at]!.path);
  }

  /** Also finds a value that will be as before by the end of the run, such as a queue that is emptied. */
  private look(): void {
    const isSame = ({ before, read }: Place) => {
      const now = read();
      return now.length === before.length && now.every((value, at) => Object.is(value, before[at]));
    };
    const same = new Set(this.unchanged.filter(isSame));
    this.changed.push(...this.unchanged.filter((place) => !same.has(place)));
    this.unchanged = [...same];
  }

  /** What the plugin only writes, such as a count for the test, cannot pass from one host to another. */
  private finish(): ProgramMistake[] {
    this.look();
    if (this.changed.length === 0) return [];
    const { faults, expectations, invariants, measures } = this.plugin;
    const ofTimeline = functionsIn([faults, expectations, invariants, measures]).map(codeOf);
    const code = [...this.sources, ...ofTimeline].join(';\n');
    const isUsed = (variable: string) =>
      [variable, ...(this.aliases.get(variable) ?? [])].some((name) => isRead(name, code));
    const read = this.changed.filter(({ path }) => path.length === 0 || isUsed(path[0]!));
    const names = unique(read.map(({ path }) => path.slice(0, 2).join('.') || 'this'));
    return names.map((name) => ({
      program: this.plugin.name,
      code: 'check/shared-memory',
      facts: { name },
      // The test may share it on purpose, and so its pass may be right.
      isMinor: true,
    }));
  }

  private reach(value: unknown, path: readonly string[]): void {
    if (!isObject(value) || NOT_FOLLOWED.includes(value) || types.isProxy(value)) return;
    // The position of a search is no state of the plugin.
    if (types.isRegExp(value)) return;
    if (this.seen.has(value)) return this.addAlias(this.seen.get(value), path[0]);
    this.seen.set(value, path[0]);
    this.pending.push({ value, path });
  }

  private addAlias(variable: string | undefined, alias: string | undefined): void {
    if (variable && alias) getOrCreate(this.aliases, variable, () => new Set()).add(alias);
  }

  private watch(path: readonly string[], read: Place['read']): void {
    this.unchanged.push({ path, read, before: read() });
  }

  private visit(value: object, path: readonly string[]): void {
    // A built-in class that the code names can get a property, but its methods are of no interest.
    if (isNative(value) && path.length !== 1) return;
    if (typeof value === 'function' && !isNative(value)) {
      const closure = this.reader.closureOf(value);
      if (closure && path.length === 0) this.ownScripts.add(closure.script);
      if (closure && !this.isOfUser(closure.script)) return;
      if (closure) this.visitVariables(value, closure);
      if (path.length > 1) this.addAlias(path[0], 'this');
    }
    const hasPrivateFields = declaresPrivateFields(value);
    const entries = () => [
      ...entriesOf(value),
      ...(hasPrivateFields ? this.reader.privateFieldsOf(value) : []),
    ];
    // The definitions themselves are frozen, so they add nothing to a path.
    const isDefinition = path.length === 0 && Object.isFrozen(value);
    if (!isDefinition) this.watch(path, () => entries().flat());
    for (const [name, inner] of entries())
      this.reach(inner, isDefinition || name === '' ? path : [...path, name]);
    const prototype = Object.getPrototypeOf(value);
    if (!isNative(typeof prototype === 'function' ? prototype : prototype?.constructor))
      this.reach(prototype, path);
  }

  private visitVariables(value: object, closure: Closure): void {
    const code = codeOf(value);
    this.sources.push(code);
    const scopes = closure.scopes();
    const words = new Set(wordsOf(code));
    const isGlobalObject = (name: string) =>
      scopes.some((scope) => Object.getOwnPropertyDescriptor(scope, name)?.value === globalThis);
    const usesGlobals = [...words].some(isGlobalObject);
    for (const name of words) {
      const at = scopes.findIndex((scope) => Object.hasOwn(scope, name));
      const isGlobal = at === scopes.length - 1;
      if (usesGlobals && (at < 0 || isGlobal)) this.watch([name], () => [globalValue(name)]);
      if (at < 0) continue;
      const held = isGlobal ? globalValue(name) : scopes[at]![name];
      if (isModule(name, held)) this.visitImports(held, words);
      else this.reach(held, [name]);
      if (!isGlobal && isAssigned(name, code))
        this.watch([name], () => [closure.scopes()[at]?.[name]]);
    }
    if (words.has('process') && words.has('env'))
      this.watch(['process', 'env'], () => [JSON.stringify(process.env)]);
  }

  private visitImports(module: object, words: ReadonlySet<string>): void {
    for (const name of Object.keys(module))
      if (words.has(name)) this.reach(Reflect.get(module, name), [name]);
  }

  private isOfUser(script: string): boolean {
    const path = toPosixPath(script.startsWith('file:') ? fileURLToPath(script) : script);
    if (path.startsWith('node:') || OWN_FOLDERS.some((folder) => path.startsWith(folder)))
      return false;
    return !path.includes('/node_modules/') || this.ownScripts.has(script);
  }
}

function isObject(value: unknown): value is object {
  return typeof value === 'function' || (typeof value === 'object' && value !== null);
}

function codeOf(value: object): string {
  return blankNonCode(Function.prototype.toString.call(value), { keepsTemplates: true });
}

/** The functions among these definitions, at any depth. */
function functionsIn(value: unknown, seen = new Set<unknown>()): object[] {
  if (!isObject(value) || seen.has(value)) return [];
  seen.add(value);
  return typeof value === 'function'
    ? [value]
    : Object.values(value).flatMap((inner) => functionsIn(inner, seen));
}

function isNative(value: unknown): boolean {
  return (
    typeof value === 'function' &&
    Function.prototype.toString.call(value).endsWith('{ [native code] }')
  );
}

function isModule(name: string, value: unknown): value is object {
  return isObject(value) && (MODULE_VARIABLE.test(name) || types.isModuleNamespaceObject(value));
}

/** Without Node's own getters, which load modules or warn. */
function globalValue(name: string): unknown {
  return Object.getOwnPropertyDescriptor(globalThis, name)?.value;
}

function declaresPrivateFields(value: object): boolean {
  const type: unknown =
    typeof value === 'function' ? value : Object.getPrototypeOf(value)?.constructor;
  return (
    typeof type === 'function' && /^class\b.*#\w/s.test(Function.prototype.toString.call(type))
  );
}

/** The contents of an object, without calling its getters. Members of collections have no name. */
function entriesOf(value: object): Entry[] {
  if (ArrayBuffer.isView(value))
    return [['', Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('latin1')]];
  const members = types.isMap(value) || types.isSet(value) ? [...value.entries()].flat() : [];
  const properties = Reflect.ownKeys(value).map((key): Entry => {
    const { value: held, get } = Reflect.getOwnPropertyDescriptor(value, key)!;
    return [Array.isArray(value) ? '' : String(key), get ?? held];
  });
  return [...members.map((member): Entry => ['', member]), ...properties];
}
