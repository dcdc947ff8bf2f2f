/** Wraps global functions so that they throw inside a simulated process, and work normally outside. */

import { fileURLToPath } from 'node:url';
import { QuorateError } from '../base/errors/quorate-error.ts';
import type { Machine } from '../simulator/host/machine.ts';
import { callSitesOf, captureFrames, describeCallSites } from './call-site.ts';
import { compiledModule } from './compiled.ts';

export type Callable = (...parameters: unknown[]) => unknown;
/** The function that stands in for a trapped API. Stacks are read from its caller on. */
type TrapFunction = (...parameters: never[]) => unknown;
type Holder = Record<string, unknown>;

/** Returns the simulated machine whose process is running, or undefined between events. */
export type ActiveMachine = () => Machine | undefined;

export interface TrapRule {
  /** The API that programs should use instead. */
  readonly instead: string;
  /** If true, traps only calls from the user's files, since Node and npm packages use this API harmlessly. */
  readonly isCommon?: boolean;
  /** Allow the call while a module loads, so that it can read its files and settings. */
  readonly isForLoading?: boolean;
}

/** Selects the traps: all for `program`, fewer for `loading` (`whileLoading`), and none for `off`. */
type TrapMode = 'program' | 'loading' | 'off';

const FRAME_WITH_LINE_NUMBER = /:\d+:\d+\)?$/;
/** jiti is the module loader. */
const JITI_FRAME = /\bjiti\.cjs/;
const NODE_OR_PACKAGE_FRAME = /[ (]node:|node_modules|\.pnp\.cjs/;

const thread: { active: ActiveMachine; mode: TrapMode } = {
  active: () => undefined,
  mode: 'program',
};

export function setActiveMachineGetter(active: ActiveMachine): void {
  thread.active = active;
}

/** Whether the caller is a simulated process. */
export function isSimulated(): boolean {
  return simulatedMachine() !== undefined;
}

/** The machine of the caller, if that is a simulated process. */
export function simulatedMachine(): Machine | undefined {
  return thread.mode === 'off' ? undefined : thread.active();
}

/** Runs `work` of a simulated process with all traps off. */
export function withoutTraps<T>(work: () => T): T {
  return withMode('off', work);
}

/** Evaluates modules for a simulated process: they may read files, but no clock and no randomness. */
export function whileLoading<T>(work: () => T): T {
  return withMode('loading', work);
}

function withMode<T>(mode: TrapMode, work: () => T): T {
  const previousMode = thread.mode;
  thread.mode = mode;
  try {
    return work();
  } finally {
    thread.mode = previousMode;
  }
}

/** Traps functions and constructors, including nested ones such as `process.hrtime.bigint`. */
export function trap(
  holder: object,
  names: readonly string[],
  prefix: string,
  rule: TrapRule,
): void {
  for (const name of names) {
    wrapFunction(holder, name, (real) => {
      // Yarn's Plug'n'Play makes `fs.realpathSync.native` the function itself.
      if (real !== holder) trap(real, listFunctionNames(real), `${prefix}${name}.`, rule);
      const api = `${prefix}${name}()`;

      const apply = (_: unknown, self: unknown, parameters: unknown[]): unknown => {
        throwForbiddenCall(api, rule, apply);
        return Reflect.apply(real, self, parameters);
      };

      const construct = (_: unknown, parameters: unknown[], target: Callable): object => {
        throwForbiddenCall(`new ${api}`, rule, construct);
        return Reflect.construct(real, parameters, target);
      };

      return new Proxy(real, { apply, construct } as ProxyHandler<Callable>);
    });
  }
}

/** Like {@link trap}, for a member that Node loads when it is first read, which can take 50 ms. */
export function trapOnFirstUse(holder: object, name: string, prefix: string, rule: TrapRule): void {
  const real = Object.getOwnPropertyDescriptor(holder, name);
  if (!real) return;
  const restore = () => Object.defineProperty(holder, name, real) as Holder;
  Reflect.defineProperty(holder, name, {
    get() {
      withoutTraps(() => trap(restore(), [name], prefix, rule));
      return (holder as Holder)[name];
    },
    set(value: unknown) {
      restore()[name] = value;
    },
  });
}

/** Replaces a function, if this version of Node has it and lets it be replaced. */
export function wrapFunction(
  holder: object,
  name: string,
  wrap: (real: Callable) => Callable,
): void {
  const real = (holder as Holder)[name];
  if (typeof real !== 'function') return;
  const enumerable = Object.getOwnPropertyDescriptor(holder, name)?.enumerable ?? false;
  const value = wrap(real as Callable);
  Reflect.defineProperty(holder, name, { configurable: true, writable: true, enumerable, value });
  if (real.prototype?.constructor === real) real.prototype.constructor = value;
}

/** The functions of a module; by default all but its classes. */
export function listFunctionNames(holder: object, namePattern = /^[a-z]/): string[] {
  return Object.keys(holder).filter(
    (name) => namePattern.test(name) && typeof (holder as Holder)[name] === 'function',
  );
}

/**
 * Throws if a simulated process makes a call that `rule` forbids, and fails the run even if the program catches the
 * error. Otherwise returns, and the caller goes on to the real API.
 */
export function throwForbiddenCall(api: string, rule: TrapRule, trapFunction: TrapFunction): void {
  const machine = simulatedMachine();
  const isLoading = thread.mode === 'loading';
  if (!machine || (isLoading && rule.isForLoading)) return;
  if ((isLoading || rule.isCommon) && !isCalledByUser(trapFunction)) return;

  const process = machine.lane.current!.title;
  const host = machine.options.self.name;
  const error = new QuorateError('machine/trapped', { process, host, api, instead: rule.instead });

  // The place is a detail, since paths of the real machine must stay out of the trace.
  const place = withoutTraps(() => describeCallSites(callSitesOf(trapFunction, buildDirectory())));
  machine.lane.fail(error.code, error.parameters, place);
  throw error;
}

function buildDirectory(): string {
  return fileURLToPath(compiledModule(''));
}

/** Whether the direct caller is the user's code, and not Node, an npm package or Quorate's build. */
function isCalledByUser(trapFunction: TrapFunction): boolean {
  // jiti reads the clock for every module of every process, so spare it the formatting of a whole stack.
  if (thread.mode === 'loading' && isCalledByJiti(trapFunction)) return false;

  const caller = formatStack(trapFunction).find(isCallerFrame) ?? '';
  const build = withoutTraps(buildDirectory);
  return !NODE_OR_PACKAGE_FRAME.test(caller) && !caller.includes(build);
}

function isCalledByJiti(trapFunction: TrapFunction): boolean {
  const [caller] = captureFrames(trapFunction, 1);
  return caller?.getFileName()?.endsWith('jiti.cjs') ?? false;
}

/** Skips built-in frames, which have no line number, and jiti's frames, which only forward calls after loading. */
function isCallerFrame(frame: string): boolean {
  if (!FRAME_WITH_LINE_NUMBER.test(frame)) return false;
  return thread.mode !== 'program' || !JITI_FRAME.test(frame);
}

function formatStack(trapFunction: TrapFunction): string[] {
  const stackHolder: { stack?: unknown } = {};
  // Restore the default stack format: a simulated Node program installs one that omits Node's frames.
  const { prepareStackTrace } = Error;
  Reflect.set(Error, 'prepareStackTrace', undefined);
  Error.captureStackTrace(stackHolder, trapFunction);

  const frames = withoutTraps(() => String(stackHolder.stack)).split('\n');
  Error.prepareStackTrace = prepareStackTrace;
  return frames;
}
