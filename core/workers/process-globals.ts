/**
 * Gives each process of a user's plugin its own new globals and environment variables. The processes of a thread share
 * one `globalThis` and one `process.env`, so a host could otherwise read what another holds only in memory.
 *
 * Globals are swapped in and out whenever the process runs (own-globals.ts). Properties that a plugin adds to other
 * built-in objects become accessors, and `process.env` a proxy; both look up the running process's `ProcessMemory`.
 */

import type { Machine } from '../simulator/host/machine.ts';
import {
  annotateObservation,
  type HostObservation,
} from '../simulator/host/records/observations.ts';
import { additionsToBuiltIns, type PluginCode } from './built-in-objects.ts';
import type { InlineExecutor } from './inline.ts';
import { globalsOfLoading, OwnGlobals } from './own-globals.ts';

/** Variable or property -> value. A removed environment variable is undefined. */
type Values = Map<string | symbol, unknown>;

interface ProcessMemory {
  /** By the object that they are properties of. */
  readonly properties: Map<object, Values>;
  readonly environment: Values;
}

const memories = new WeakMap<object, ProcessMemory>();
let hosts: InlineExecutor | undefined;
/** The code of the plugins that have had a process in this run -> the first such program. */
const firstProgramOfPlugin = new Map<PluginCode, string>();
let isEnvironmentSeparate = false;
/** The calls of `keepingEnvironment` in progress, and how to undo them when the last one ends. */
let savedEnvironment: { calls: number; readonly restore: () => void } | undefined;

/** Names the hosts that this thread runs from now on. */
export function setHostsOfThread(executor: InlineExecutor | undefined): void {
  hosts = executor;
  firstProgramOfPlugin.clear();
}

/** The host whose process is running in this thread. */
export function runningMachine(): Machine | undefined {
  return hosts?.active;
}

/** The memory of the running process, if it has its own. */
function ownMemory(): ProcessMemory | undefined {
  const running = hosts?.active?.lane.current;
  return running && memories.get(running);
}

/** Must be called by a starting process, before it evaluates its plugin. */
export function separateRunningProcess(code: PluginCode): void {
  const machine = hosts?.active;
  const running = machine?.currentProcess;
  if (!machine || !running || memories.has(running)) return;
  memories.set(running, { properties: new Map(), environment: new Map() });
  if (code.usesGlobals) {
    running.context = new OwnGlobals();
    running.context.enter();
  }
  const program = running.program.name;
  if (!firstProgramOfPlugin.has(code)) firstProgramOfPlugin.set(code, program);
  for (const shared of sharedProperties(code, program)) annotateObservation(machine.lane, shared);
}

/** Reports the properties of built-in objects that this run's processes may have shared despite their separation. */
export function findSharedProperties(): HostObservation[] {
  return [...firstProgramOfPlugin].flatMap(([code, program]) => sharedProperties(code, program));
}

function sharedProperties(code: PluginCode, program: string): HostObservation[] {
  return additionsToBuiltIns(code)
    .filter(({ holder, key }) => !['function', 'symbol'].includes(typeof Reflect.get(holder, key)))
    .filter(({ holder, key }) => holder !== globalThis || !globalsOfLoading.has(key))
    .map(({ holder, name }) => ({
      program,
      observation: { kind: 'shared-property', name, isGlobal: holder === globalThis },
    }));
}

/** Turns a property into one of which each process has its own value. All other code shares `shared`. */
export function separateProperty(holder: object, key: string | symbol, shared: unknown): void {
  if (holder === globalThis) return void globalsOfLoading.add(key);

  let value = shared;
  Reflect.defineProperty(holder, key, {
    configurable: true,
    enumerable: false,
    get() {
      const memory = ownMemory();
      return memory ? memory.properties.get(holder)?.get(key) : value;
    },
    set(newValue: unknown) {
      const properties = ownMemory()?.properties;
      if (properties)
        properties.set(holder, (properties.get(holder) ?? new Map()).set(key, newValue));
      else value = newValue;
    },
  });
}

/** Keeps a process's changes of `process.env` to itself. Call it before a user's module can keep a reference. */
export function separateEnvironment(): void {
  if (isEnvironmentSeparate) return;

  isEnvironmentSeparate = true;
  const real = process.env;

  const visibleVariables = (): object => {
    const changes = ownMemory()?.environment;
    if (!changes?.size) return real;
    const variables = Object.entries({ ...real, ...Object.fromEntries(changes) });
    return Object.fromEntries(variables.filter(([, value]) => value !== undefined));
  };

  // Returns false if no process with its own memory is running. The change then goes to the real environment.
  const setForProcess = (name: string | symbol, value: string | undefined) =>
    ownMemory()?.environment.set(name, value) !== undefined;
  process.env = new Proxy(real, {
    get: (_, name) => Reflect.get(visibleVariables(), name),
    has: (_, name) => Reflect.has(visibleVariables(), name),
    ownKeys: () => Reflect.ownKeys(visibleVariables()),
    getOwnPropertyDescriptor: (_, name) =>
      Reflect.getOwnPropertyDescriptor(visibleVariables(), name),
    set: (_, name, value) => setForProcess(name, String(value)) || Reflect.set(real, name, value),
    deleteProperty: (_, name) =>
      setForProcess(name, undefined) || Reflect.deleteProperty(real, name),
  });
}

/** Whether the running process has set this variable itself, so that reading it is deterministic. */
export function isOwnVariable(name: string): boolean {
  return ownMemory()?.environment.has(name) ?? false;
}

/** Runs `work` in a thread that Quorate does not own, and leaves `process.env` as it was. Calls may overlap. */
export async function keepingEnvironment<T>(work: () => Promise<T>): Promise<T> {
  savedEnvironment ??= { calls: 0, restore: saveEnvironment() };
  const saved = savedEnvironment;
  saved.calls++;
  try {
    return await work();
  } finally {
    if (--saved.calls === 0) {
      savedEnvironment = undefined;
      saved.restore();
    }
  }
}

function saveEnvironment(): () => void {
  const [environment, values, wasSeparate] = [
    process.env,
    { ...process.env },
    isEnvironmentSeparate,
  ];
  return () => {
    process.env = environment;
    isEnvironmentSeparate = wasSeparate;
    for (const name of Object.keys({ ...environment, ...values })) {
      if (values[name] === undefined) delete environment[name];
      else if (environment[name] !== values[name]) environment[name] = values[name];
    }
  };
}
