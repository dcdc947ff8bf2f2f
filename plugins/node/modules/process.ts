/** `process`: arguments, environment, resources and signals. */

import { EventEmitter } from 'node:events';
import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { SystemError } from '../../../core/plugin/index.ts';
import {
  changeLaunchContext,
  launchContextOf,
  type Signal,
} from '../../../core/plugin/internal.ts';
import { callError, checkCallback, fileError } from '../runtime/errors.ts';
import { defineLazily } from '../runtime/real.ts';
import { refusal, refuseValues, refusingStubs } from '../runtime/refusal.ts';
import type { Callback, Runtime } from '../runtime/runtime.ts';
import { createInputStream, createOutputStream } from './console.ts';
import { EXIT, type ExitingProcess, ProcessExit } from './process-exit.ts';

/** Fixed, so that a run does not depend on the minor release of Node that runs Quorate. */
const VERSIONS = {
  node: '26.15.1',
  v8: '14.6.202.34-node.59',
  modules: '147',
  napi: '10',
  uv: '1.52.1',
  openssl: '3.5.10',
  icu: '78.3',
};
/** As in the official build. Packages choose their code by these, and unsimulated calls fail by name. */
const FEATURES = {
  inspector: true,
  debug: false,
  uv: true,
  ipv6: true,
  tls: true,
  tls_alpn: true,
  tls_sni: true,
  tls_ocsp: true,
  openssl_is_boringssl: false,
  cached_builtins: true,
  require_module: true,
  typescript: 'strip',
};
const CAUGHT = ['SIGHUP', 'SIGINT', 'SIGTERM'];
const SIGNALS = { SIGHUP: 1, SIGINT: 2, SIGKILL: 9, SIGTERM: 15, SIGCONT: 18, SIGSTOP: 19 };
const UTC_OR_UNSET = /^((Etc\/)?(UTC|GMT))?$/;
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
const REFUSED = `binding dlopen execve initgroups loadEnvFile setegid seteuid
  setgid setgroups setuid _debugEnd _debugProcess _fatalException _kill _linkedBinding _rawDebug
  _startProfilerIdleNotifier _stopProfilerIdleNotifier _tickCallback`;

/** Key of the `process` method that receives the main script's promise if the script is an ES module. */
export const AWAIT_MAIN = Symbol('await main');

export type NodeProcess = ReturnType<typeof createProcess>;

export function createProcess(runtime: Runtime) {
  const { sys, launch, project, global } = runtime;

  const simulated = Object.assign(new EventEmitter(), refusingStubs(runtime, 'process', REFUSED), {
    [Symbol.toStringTag]: 'process',
    title: 'node',
    version: `v${VERSIONS.node}`,
    versions: { ...VERSIONS },
    release: { name: 'node', lts: 'Lithium' },
    features: { ...FEATURES },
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
    ...accountMembers(runtime),
    ...fileSystemMembers(runtime),
    ...resourceMembers(runtime),
    report: refusingStubs(runtime, 'process.report', 'getReport writeReport'),
    debugPort: 9229,
    domain: null,
    _preload_modules: [],
    // Stacks always have the lines of the source.
    sourceMapsEnabled: false,
    setSourceMapsEnabled() {},
    openStdin: (): unknown => (Reflect.get(simulated, 'stdin') as NodeJS.ReadableStream).resume(),
    nextTick(task: Callback, ...values: unknown[]) {
      checkCallback(task);
      process.nextTick(task, ...values);
    },
    getBuiltinModule: (name: string) =>
      isBuiltin(name) ? runtime.builtin(name.replace(/^node:/, '')) : undefined,
    ref: (target: unknown) => process.ref(target),
    unref: (target: unknown) => process.unref(target),
    emitWarning(text: string | Error, kind?: string | { type?: string }) {
      const warning = toWarning(text, kind);
      process.nextTick(() => simulated.emit('warning', warning));
    },
    kill: (pid: number, signal?: string | number) => kill(runtime, pid, signal),
    abort: () => sys.exit(EXIT.aborted),
  });

  simulated.on('warning', (warning) => simulated.stderr.write(`(node:${sys.pid}) ${warning}\n`));
  defineLazily(simulated, 'stdin', () => createInputStream(runtime));
  refuseValues(runtime, simulated, 'process', 'allowedNodeEnvironmentFlags moduleLoadList');
  catchSignals(runtime, simulated);

  if (!UTC_OR_UNSET.test(launch.env.TZ ?? '')) {
    sys.caveat({
      notModelled: `TZ=${launch.env.TZ}`,
      what: 'the local time of Node is UTC',
      isProperty: true,
    });
  }
  return Object.assign(simulated, exitMembers(runtime, simulated));
}

function accountMembers({ sys, global }: Runtime) {
  const id = () => (sys.user === 'root' ? 0 : 1_000);
  return {
    getuid: id,
    geteuid: id,
    getgid: id,
    getegid: id,
    getgroups: () => global.Array.of(id()),
  };
}

function fileSystemMembers(runtime: Runtime) {
  const { sys } = runtime;
  return {
    umask: () => launchContextOf(sys).umask,
    cwd: () => sys.cwd,
    chdir(path: string) {
      const { statSync } = runtime.builtin<typeof import('node:fs')>('fs');
      if (!statSync(path).isDirectory()) throw fileError('ENOTDIR', 'chdir', path);
      sys.cwd = posix.resolve(sys.cwd, path);
    },
  };
}

/** Only time is modelled. The other figures are fixed. */
function resourceMembers(runtime: Runtime) {
  const { loop, global } = runtime;
  const startedMs = loop.monotonic();

  return {
    uptime: () => (loop.monotonic() - startedMs) / 1_000,
    hrtime: hrtimeOf(runtime),
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
    cpuUsage: () => ({ user: 0, system: 0 }),
    threadCpuUsage: () => ({ user: 0, system: 0 }),
    resourceUsage: () => Object.fromEntries(RESOURCES.map((name) => [name, 0])),
    // Packages for metrics count these.
    getActiveResourcesInfo: () => global.Array.of(),
    _getActiveHandles: () => global.Array.of(),
    _getActiveRequests: () => global.Array.of(),
    constrainedMemory: () => 0,
    availableMemory: () => FREE_BYTES,
  };
}

/** Also lets the event loop end the process. */
function exitMembers(runtime: Runtime, simulated: ExitingProcess) {
  const ending = new ProcessExit(runtime, simulated);
  runtime.loop.onEvent = (event, value, detail) => ending.onEvent(event, value, detail);
  runtime.loop.onIdle = () => ending.onIdle();

  return {
    exit: (code = simulated.exitCode) => ending.exit(code),
    reallyExit: (code: number) => ending.exitAtOnce(code),
    _exiting: false,
    hasUncaughtExceptionCaptureCallback: () => ending.captureCallback !== null,
    setUncaughtExceptionCaptureCallback(callback: Callback | null) {
      ending.captureCallback = callback ?? null;
    },
    addUncaughtExceptionCaptureCallback(callback: Callback) {
      checkCallback(callback, 'fn');
      ending.addedCallbacks.unshift(callback);
    },
    finalization: finalizationOf(simulated),
    [AWAIT_MAIN]: (main: Promise<unknown> | undefined) => ending.awaitMain(main),
  };
}

/** No garbage is ever collected, so every registered callback runs when the process ends. */
function finalizationOf(simulated: EventEmitter) {
  const registrations = new WeakMap<object, DisposableStack>();

  const registerFor = (event: string) => (target: object, callback: Callback) => {
    const listener = () => callback(target, event);
    simulated.once(event, listener);
    registrations
      .getOrInsert(target, new DisposableStack())
      .defer(() => simulated.off(event, listener));
  };

  return {
    register: registerFor('exit'),
    registerBeforeExit: registerFor('beforeExit'),
    unregister(target: object) {
      registrations.get(target)?.dispose();
      registrations.delete(target);
    },
  };
}

function toWarning(text: string | Error, kind?: string | { type?: string }): Error {
  if (typeof text !== 'string') return text;
  const name = typeof kind === 'string' ? kind : kind?.type;
  return Object.assign(new Error(text), { name: name ?? 'Warning' });
}

/** A signal ends the process unless it has a listener. */
function catchSignals({ sys, loop, guest }: Runtime, simulated: EventEmitter): void {
  // Node resets the signals that it has inherited as ignored.
  changeLaunchContext(sys, { ignoredSignals: [] });

  const deliver = (name: keyof typeof SIGNALS) => () =>
    loop.run(() => simulated.emit(name, name, SIGNALS[name]));
  simulated.on('newListener', (name) => {
    if (CAUGHT.includes(name)) sys.onSignal(name.slice('SIG'.length), deliver(name));
  });
  simulated.on('removeListener', (name) => {
    const isLast = CAUGHT.includes(name) && simulated.listenerCount(name) === 0;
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
