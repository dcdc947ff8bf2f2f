/** `process`: arguments, environment, signals, and the ways in which a program ends. */

import { EventEmitter } from 'node:events';
import { posix } from 'node:path';
import { inspect, types } from 'node:util';
import { type Signal, SystemError } from '../../../core/plugin/index.ts';
import { changeLaunchContext, launchContextOf } from '../../../core/plugin/internal.ts';
import { callError, checkCallback, fileError, topFrameLocation } from '../runtime/errors.ts';
import { noteNewerApi } from '../runtime/newer-apis.ts';
import { defineLazily } from '../runtime/real.ts';
import { refusal, refuseValues, refusingStubs } from '../runtime/refusal.ts';
import type { Callback, Runtime } from '../runtime/runtime.ts';
import { createInputStream, createOutputStream } from './console.ts';

/** The reported Node version. Fixed at the oldest supported release, so packages behave the same on every machine. */
const VERSION = '20.19.0';
const CAUGHT = ['SIGHUP', 'SIGINT', 'SIGTERM'];
const SIGNALS = { SIGHUP: 1, SIGINT: 2, SIGKILL: 9, SIGTERM: 15, SIGCONT: 18, SIGSTOP: 19 };
const EXIT = { uncaught: 1, handlerThrew: 7, unsettledAwait: 13, aborted: 134 };
export const MEMORY = {
  rss: 2 ** 26,
  heapTotal: 2 ** 25,
  heapUsed: 2 ** 24,
  external: 0,
  arrayBuffers: 0,
};
const FREE_BYTES = 2 ** 32;
const RESOURCES = `userCPUTime systemCPUTime maxRSS sharedMemorySize unsharedDataSize
  unsharedStackSize minorPageFault majorPageFault swappedOut fsRead fsWrite ipcSent ipcReceived
  signalsCount voluntaryContextSwitches involuntaryContextSwitches`.split(/\s+/);
const REFUSED = `assert binding dlopen initgroups loadEnvFile setegid seteuid
  setgid setgroups setuid _debugEnd _debugProcess _fatalException _kill _linkedBinding _rawDebug
  _startProfilerIdleNotifier _stopProfilerIdleNotifier _tickCallback`;

/** Key of the `process` method that receives the main script's promise if the script is an ES module. */
export const AWAIT_MAIN = Symbol('await main');

export type NodeProcess = ReturnType<typeof createProcess>;

export function createProcess(runtime: Runtime) {
  const { sys, loop, launch, project, global } = runtime;
  const startedMs = loop.monotonic();
  const id = () => (sys.user === 'root' ? 0 : 1_000);
  const own = Object.assign(new EventEmitter(), refusingStubs(runtime, 'process', REFUSED), {
    [Symbol.toStringTag]: 'process',
    title: 'node',
    version: `v${VERSION}`,
    versions: { node: VERSION, v8: '11.3.244.8-node.26', modules: '115' },
    release: { name: 'node' },
    features: {},
    config: { variables: {} },
    platform: 'linux',
    arch: 'x64',
    pid: sys.pid,
    ppid: sys.ppid,
    execPath: '/usr/bin/node',
    execArgv: [],
    argv0: 'node',
    argv: global.Array.of('/usr/bin/node', project.show(project.script), ...launch.args),
    env: new Proxy(launch.env, { set: (env, name, value) => Reflect.set(env, name, `${value}`) }),
    exitCode: undefined as number | string | undefined,
    stdout: createOutputStream(runtime, sys.stdout, 1),
    stderr: createOutputStream(runtime, sys.stderr, 2),
    getuid: id,
    geteuid: id,
    getgid: id,
    getegid: id,
    getgroups: () => global.Array.of(id()),
    umask: () => launchContextOf(sys).umask,
    cwd: () => sys.cwd,
    chdir(path: string) {
      const { statSync } = runtime.builtin<typeof import('node:fs')>('fs');
      if (!statSync(path).isDirectory()) throw fileError('ENOTDIR', 'chdir', path);
      sys.cwd = posix.resolve(sys.cwd, path);
    },
    uptime: () => (loop.monotonic() - startedMs) / 1_000,
    hrtime: hrtimeOf(runtime),
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
    cpuUsage: () => ({ user: 0, system: 0 }),
    resourceUsage: () => Object.fromEntries(RESOURCES.map((name) => [name, 0])),
    // Packages for metrics count these.
    getActiveResourcesInfo: () => global.Array.of(),
    _getActiveHandles: () => global.Array.of(),
    _getActiveRequests: () => global.Array.of(),
    constrainedMemory: () => 0,
    availableMemory: () => FREE_BYTES,
    report: refusingStubs(runtime, 'process.report', 'getReport writeReport'),
    debugPort: 9229,
    domain: null,
    _preload_modules: [],
    // Stacks always have the lines of the source.
    sourceMapsEnabled: false,
    setSourceMapsEnabled() {},
    openStdin: (): unknown => (Reflect.get(own, 'stdin') as NodeJS.ReadableStream).resume(),
    nextTick(task: Callback, ...values: unknown[]) {
      checkCallback(task);
      process.nextTick(task, ...values);
    },
    getBuiltinModule: (name: string) => runtime.builtin(name.replace(/^node:/, '')),
    emitWarning(text: string | Error, kind?: string | { type?: string }) {
      const name = (typeof kind === 'string' ? kind : kind?.type) ?? 'Warning';
      const warning = typeof text === 'string' ? Object.assign(new Error(text), { name }) : text;
      process.nextTick(() => own.emit('warning', warning));
    },
    kill: (pid: number, signal?: string | number) => kill(runtime, pid, signal),
    abort: () => sys.exit(EXIT.aborted),
  });

  own.on('warning', (warning) => own.stderr.write(`(node:${sys.pid}) ${warning}\n`));
  defineLazily(own, 'stdin', () => createInputStream(runtime));
  refuseValues(runtime, own, 'process', 'allowedNodeEnvironmentFlags moduleLoadList');
  catchSignals(runtime, own);

  if (!/^((Etc\/)?(UTC|GMT))?$/.test(launch.env.TZ ?? '')) {
    sys.caveat({ notModelled: `TZ=${launch.env.TZ}`, what: 'the local time of Node is UTC' });
  }
  return Object.assign(own, endings(runtime, own));
}

interface Ending extends EventEmitter {
  exitCode: number | string | undefined;
}

function endings({ sys, loop, launch, guest }: Runtime, own: Ending) {
  let isExiting = false;
  let isMainPending = false;
  let capture: Callback | null = null;

  const end = (code: number): never => {
    loop.flush(true);
    return sys.exit(code & 0xff);
  };

  const exit = (code = own.exitCode): never => {
    // An assignment would throw if the program has frozen `process`.
    const isStored = Reflect.set(own, 'exitCode', code);
    if (!isExiting) {
      isExiting = true;
      Reflect.set(own, '_exiting', true);
      own.emit('exit', Number(code ?? 0));
    }
    return end(Number((isStored ? own.exitCode : code) ?? 0));
  };

  const complain = (error: unknown) => {
    loop.flush(true);
    sys.stderr.write(`${describe(error)}\n`);
    const [text = ''] = (types.isNativeError(error) ? `${error}` : inspect(error)).split('\n');
    sys.observe('crashed', { role: launch.name, error: text, place: topFrameLocation(error) });
    noteNewerApi(sys, text);
  };

  const uncaught = (error: unknown, origin: unknown) => {
    try {
      own.emit('uncaughtExceptionMonitor', error, origin);
      if (capture) return void capture(error);
      if (own.emit('uncaughtException', error, origin) && !isExiting) return;
    } catch (second) {
      if (!guest.isAlive) return;
      complain(second);
      end(EXIT.handlerThrew);
    }

    complain(error);
    exit(EXIT.uncaught);
  };

  loop.onEvent = (event, value, detail) => {
    if (event === 'uncaughtException') uncaught(value, detail);
    if (event === 'unhandledRejection' && !own.emit(event, value, detail)) uncaught(value, event);
    // Forwards only listener leak warnings. Other warnings vary by Node version and fire only once per thread.
    const isLeak = event === 'warning' && (value as Error).name === 'MaxListenersExceededWarning';
    if (isLeak) own.emit(event, value);
  };
  loop.onIdle = () => {
    own.emit('beforeExit', Number(own.exitCode ?? 0));
    loop.run(() => {
      if (loop.isIdle) exit(own.exitCode ?? (isMainPending ? EXIT.unsettledAwait : undefined));
    });
  };

  const awaitMain = (main: Promise<unknown> | undefined) => {
    isMainPending = main !== undefined;
    const failed = (error: unknown) => loop.guarded(() => uncaught(error, 'uncaughtException'));
    void main?.catch(failed).then(() => {
      isMainPending = false;
    });
  };

  return {
    exit,
    reallyExit: end,
    _exiting: false,
    hasUncaughtExceptionCaptureCallback: () => capture !== null,
    setUncaughtExceptionCaptureCallback(callback: Callback | null) {
      capture = callback ?? null;
    },
    [AWAIT_MAIN]: awaitMain,
  };
}

function describe(error: unknown): string {
  if (!types.isNativeError(error)) return `Uncaught ${inspect(error)}`;
  // Strips the brackets that `inspect` puts around an error without stack frames, such as a syntax error.
  return inspect(error).replace(/^\[(.*)\]( \{.*\})?$/s, '$1$2');
}

/** A signal ends the process unless it has a listener. */
function catchSignals({ sys, loop, guest }: Runtime, own: EventEmitter): void {
  // Node resets the signals that it has inherited as ignored.
  changeLaunchContext(sys, { ignoredSignals: [] });

  const deliver = (name: keyof typeof SIGNALS) => () =>
    loop.run(() => own.emit(name, name, SIGNALS[name]));
  own.on('newListener', (name) => {
    if (CAUGHT.includes(name)) sys.onSignal(name.slice('SIG'.length), deliver(name));
  });
  own.on('removeListener', (name) => {
    const isLast = CAUGHT.includes(name) && own.listenerCount(name) === 0;
    if (isLast) guest.offSignal(name.slice('SIG'.length));
  });
  sys.onPause(deliver('SIGCONT'));
}

function kill(runtime: Runtime, pid: number, signal: string | number = 'SIGTERM'): true {
  const { sys, loop } = runtime;
  if (!sys.processes().some((info) => info.pid === pid)) throw callError('ESRCH', 'kill');
  if (signal === 0) return true;
  const [name] = Object.entries(SIGNALS).find((entry) => entry.includes(signal)) ?? [];
  if (name === undefined) throw refusal(runtime, `the signal ${signal}`);
  loop.flush(true);
  try {
    sys.kill(pid, name.slice('SIG'.length) as Signal);
  } catch (error) {
    throw error instanceof SystemError ? callError(error.code, 'kill') : error;
  }
  return true;
}

function hrtimeOf({ loop }: Runtime) {
  const bigint = () => BigInt(Math.round(loop.monotonic() * 1_000)) * 1_000n;
  const hrtime = ([seconds, nanos] = [0, 0]) => {
    const since = bigint() - BigInt(seconds) * 1_000_000_000n - BigInt(nanos);
    return [Number(since / 1_000_000_000n), Number(since % 1_000_000_000n)];
  };
  return Object.assign(hrtime, { bigint });
}
