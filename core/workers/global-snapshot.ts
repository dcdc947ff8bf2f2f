/** Remembers the properties of the built-in objects, such as `Math` and `URL`, to tell later whether code has changed them. */

type Properties = Map<string | symbol, PropertyDescriptor>;

/** Node defines these by getters too. Reading every such global would load large modules that few plugins use. */
const COMMON_LAZY_GLOBALS = ['process', 'Buffer', 'TextEncoder', 'TextDecoder'];
/** Node keeps its own counters in properties such as `process._eventsCount`. */
const INTERNAL_KEY = /^_/;

export class GlobalSnapshot {
  /** Undefined for a global that has not been read. */
  private readonly byName = new Map<string, Properties | undefined>();

  constructor() {
    for (const [name, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(globalThis))) {
      const isRead = 'value' in descriptor || COMMON_LAZY_GLOBALS.includes(name);
      this.byName.set(name, isRead ? propertiesOf(name) : undefined);
    }
  }

  /** Whether a global with one of these names is new, has changed, or cannot be compared. */
  mayHaveChanged(names: ReadonlySet<string>): boolean {
    return Object.getOwnPropertyNames(globalThis)
      .filter((name) => names.has(name) && Reflect.get(globalThis, name) !== globalThis)
      .some((name) => {
        const before = this.byName.get(name);
        return !before || !areSame(before, propertiesOf(name));
      });
  }
}

/** The empty key stands for the global itself, which code can replace. */
function propertiesOf(name: string): Properties {
  const value: unknown = Reflect.get(globalThis, name);
  const properties: Properties = new Map([['', { value }]]);
  if (value !== Object(value)) return properties;

  for (const key of Reflect.ownKeys(value as object))
    if (!INTERNAL_KEY.test(key.toString()) || name !== 'process')
      properties.set(key, Reflect.getOwnPropertyDescriptor(value as object, key)!);
  return properties;
}

function areSame(before: Properties, after: Properties): boolean {
  const isUnchanged = ([key, { value, get }]: [string | symbol, PropertyDescriptor]) =>
    after.has(key) && Object.is(after.get(key)!.value, value) && after.get(key)!.get === get;
  return before.size === after.size && before.entries().every(isUnchanged);
}
