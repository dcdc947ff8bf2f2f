/** Finds the properties that a plugin has put on `globalThis`, `Math` and the like, which all hosts of a thread share. */

/** What the text of a plugin's files tells about it. */
export interface PluginCode {
  readonly usesGlobals: boolean;
  /** Whether it may reach an object that outlives its modules, other than by the name of a global. */
  readonly reachesSharedState: boolean;
  /** The words of its own files, without those of npm packages. */
  readonly words: ReadonlySet<string>;
}

export interface Addition {
  readonly holder: object;
  readonly key: string | symbol;
  /** For messages: `Math.notes`. */
  readonly name: string;
}

interface BuiltIn {
  /** `['Array', 'prototype']`. */
  readonly nameParts: readonly string[];
  readonly holder: object;
  /** The keys that count as native. Any other key with a plain value is an addition. */
  readonly ownKeys: ReadonlySet<string | symbol>;
}

const CLASSES =
  'Object Function Array String Number Map Set Promise Error RegExp Date Symbol Buffer';
const NAMESPACES = 'globalThis Math JSON Reflect console process';
/** Node's own properties of these objects look like added ones, since they are enumerable. */
const WITH_ENUMERABLE_NATIVE_KEYS = ['process', 'console', 'Error', 'Buffer', 'Buffer.prototype'];
/** Node and test runners keep properties on their functions. */
const WITH_NODE_METHODS = ['globalThis', 'process', 'console'];

let builtIns: readonly BuiltIn[] | undefined;

function listBuiltIns(): BuiltIn[] {
  const globalEntry = (name: string): [string, object] => [name, Reflect.get(globalThis, name)];
  const classes = CLASSES.split(' ').map(globalEntry);
  const prototypes = classes.map(([name, holder]): [string, object] => [
    `${name}.prototype`,
    Reflect.get(holder, 'prototype'),
  ]);

  const named = [...NAMESPACES.split(' ').map(globalEntry), ...classes];
  const methods = named.filter(([name]) => !WITH_NODE_METHODS.includes(name)).flatMap(methodsOf);

  return [...named, ...prototypes, ...methods].map(([name, holder]) => {
    const isNative = (key: string | symbol) =>
      WITH_ENUMERABLE_NATIVE_KEYS.includes(name) ||
      key === 'global' ||
      !Object.prototype.propertyIsEnumerable.call(holder, key) ||
      // Node loads some globals at their first use, and then replaces the getter.
      !hasPlainValue(holder, key);

    return {
      nameParts: name.split('.'),
      holder,
      ownKeys: new Set(Reflect.ownKeys(holder).filter(isNative)),
    };
  });
}

/** A function such as `JSON.parse` can hold properties too. */
function methodsOf([name, holder]: [string, object]): [string, object][] {
  return Object.entries(Object.getOwnPropertyDescriptors(holder)).flatMap(([key, { value }]) =>
    typeof value === 'function' && key !== 'prototype' ? [[`${name}.${key}`, value]] : [],
  );
}

/** Returns the properties with a plain value that the built-in objects do not have by themselves. */
export function allAdditions(): Addition[] {
  builtIns ??= listBuiltIns();
  return builtIns.flatMap(additionsTo);
}

/** Returns those additions that the plugin's code names. The others are those of Node, a test runner or another plugin. */
export function additionsToBuiltIns({ words, usesGlobals }: PluginCode): Addition[] {
  builtIns ??= listBuiltIns();
  return builtIns
    .filter(({ holder, nameParts }) =>
      holder === globalThis ? usesGlobals : nameParts.every((part) => words.has(part)),
    )
    .flatMap(additionsTo)
    .filter(({ key }) => wordsOf(nameOf(key)).every((word) => words.has(word)));
}

function additionsTo({ nameParts, holder, ownKeys }: BuiltIn): Addition[] {
  return Reflect.ownKeys(holder)
    .filter((key) => !ownKeys.has(key) && hasPlainValue(holder, key))
    .map((key) => ({ holder, key, name: [...nameParts, nameOf(key)].join('.') }));
}

export function wordsOf(text: string): string[] {
  return text.match(/[\p{L}\d_$]+/gu) ?? [];
}

function hasPlainValue(holder: object, key: string | symbol): boolean {
  return 'value' in Reflect.getOwnPropertyDescriptor(holder, key)!;
}

function nameOf(key: string | symbol): string {
  return typeof key === 'string' ? key : (key.description ?? 'Symbol()');
}
