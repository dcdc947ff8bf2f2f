/** The processes of a host. An exit is a kernel event that releases all resources. */

import { assert } from '../../kernel/assert.ts';
import type { RandomStream } from '../../kernel/random.ts';
import { millisToMicros } from '../../kernel/time.ts';
import { ROOT } from '../disk/access.ts';
import { type Host, type HostProcesses, loginEnvironment, type StartOptions } from '../host.ts';
import { EVENT_KIND } from '../kinds.ts';
import {
  type ExitStatus,
  type ProcessInfo,
  type Program,
  type Signal,
  SystemError,
} from '../system.ts';
import { Process } from './process.ts';
import { ProcessSystem } from './process-system.ts';
import type { StartChange } from './start-changes.ts';
import { type Sink, textSource } from './streams.ts';
import { Substitutions } from './substitutions.ts';

const FIRST_PID = 1_000;
const SIGNAL_NUMBER: Readonly<Record<Signal, number>> = {
  HUP: 1,
  INT: 2,
  KILL: 9,
  TERM: 15,
  STOP: 19,
  CONT: 18,
};

export class ProcessTable implements HostProcesses {
  readonly living = new Map<number, Process>();
  readonly logs = new Map<string, string>();
  readonly startTimes = new Map<string, Program['startup']>();
  readonly startChanges = new Map<string, StartChange>();
  readonly substitutions = new Substitutions();
  hasHadRealDaemon = false;
  private readonly hooks = new Map<string, Set<string>>();
  private nextPid = FIRST_PID;

  constructor(
    private readonly machine: Host,
    private readonly startups: RandomStream,
    private readonly exits: RandomStream,
  ) {}

  start(name: string, argv: readonly string[], options: StartOptions): Process {
    const { machine } = this;
    const program = machine.options.programs.get(name);
    if (!program) throw new SystemError('ENOEXEC', name);

    assert(machine.powered, 'only a host with power starts processes');
    const { ppid, user = ROOT } = options;
    const process = new Process(this.nextPid++, ppid, program, argv, user);
    process.startChange = this.startChanges.get(name);
    process.java = options.java;
    process.mainClass = options.mainClass;
    process.startedMicros = machine.lane.now;
    for (const hook of this.hooks.get(name) ?? []) process.setHook(hook, true);
    this.living.set(process.pid, process);

    const { jvm, kind } = program;
    const terminal = options.terminal?.name ?? '';
    const data = { program: name, role: kind === 'role', jvm, ppid, argv: [...argv], terminal };
    process.startEvent = machine.lane.emit(EVENT_KIND.started, data, process.pid);

    const sys = new ProcessSystem(machine, process, options);
    if (options.terminal) process.workingDirectory = () => sys.cwd;

    const load = () =>
      machine.lane.at(machine.lane.now + (options.startsAtOnce ? 0 : this.startupOf(program)), () =>
        machine.enter(process, () => this.runMain(process, sys)),
      );

    const parent = this.living.get(ppid);
    if (parent?.stopped && machine.lane.current === parent) this.holdChild(parent, process, load);
    else load();
    return process;
  }

  get hasRealProcess(): boolean {
    return [...this.living.values()].some(({ forwardSignal }) => forwardSignal);
  }

  get mayHaveRealServer(): boolean {
    return this.hasHadRealDaemon || this.hasRealProcess;
  }

  setHook(program: string, hook: string, open: boolean): void {
    const enabled = this.hooks.get(program) ?? new Set();
    if (open) enabled.add(hook);
    else enabled.delete(hook);
    this.hooks.set(program, enabled);
    for (const process of this.living.values()) {
      if (process.program.name === program) process.setHook(hook, open);
    }
  }

  startService(
    program: string,
    argv: readonly string[],
    env: Readonly<Record<string, string>> = {},
  ): void {
    const { logWarnings, lane } = this.machine;
    const logFile = `(${program})`;
    const output: Sink = {
      write: (data) => logWarnings.recordOutput(logFile, lane.now, data),
      close: () => {},
    };
    this.start(program, argv, {
      ppid: 1,
      env: new Map([...loginEnvironment(this.machine.options.self.name), ...Object.entries(env)]),
      cwd: '/',
      streams: { stdin: textSource(''), stdout: output, stderr: output, logFile },
    });
  }

  /** @param cause the signal that killed the process, or `POWER` for a power loss */
  end(process: Process, status: ExitStatus, cause: string = status.signal ?? ''): void {
    const isForced = cause === 'KILL' || cause === 'POWER';
    if (isForced) return this.release(process, status, cause);
    if (!process.alive) return;

    const { lane } = this.machine;
    const isOwnExit = cause === '' && lane.current === process;
    if (isOwnExit && process.stopped) return process.held.add(() => this.end(process, status));

    const { exitDelay } = process.program;
    if (!exitDelay || !process.wasAskedToExit) return this.release(process, status, cause);

    this.halt(process);
    const delayUs = drawMicros(this.exits, exitDelay);
    lane.at(lane.now + delayUs, () => this.release(process, status, cause));
  }

  /** Ends the code of a process. Until `release`, it keeps its pid, ports and locks, and answers nothing. */
  private halt(process: Process): void {
    process.alive = false;
    for (const timer of process.timers.all) {
      process.timers.remove(timer);
      this.machine.lane.cancel(timer.event);
    }
    process.deferred.length = 0;
  }

  private release(process: Process, status: ExitStatus, cause: string): void {
    if (!this.exists(process)) return;

    const { lane, net } = this.machine;
    this.halt(process);
    const data = { program: process.program.name, code: status.code, signal: cause };
    lane.emit(EVENT_KIND.exited, data, process.pid, this.machine.audit.takeDeletion(process));
    for (const { fileInspector } of this.living.values()) fileInspector?.onCommandExit();

    this.machine.callLog.processEnded(process);
    if (cause !== 'POWER') net.release(process);
    for (const file of process.files) file.release();
    process.files.clear();
    for (const lock of process.fileLocks ?? []) lock.close(process);
    this.living.delete(process.pid);
    for (const child of this.living.values()) if (child.ppid === process.pid) child.ppid = 1;
    for (const notify of process.onExit) notify(status);
  }

  /** Resolves in `waiter` when the living `process` ends. */
  exitOf(process: Process, waiter: Process): Promise<ExitStatus> {
    const { machine } = this;
    return machine.promise(waiter, (resolve) => {
      process.onExit.push((status) => machine.post(waiter, () => resolve(status)));
    });
  }

  endAll(): void {
    const { lane } = this.machine;
    const { cause } = lane;
    for (const process of [...this.living.values()]) {
      lane.cause = cause;
      this.end(process, { code: 128 + SIGNAL_NUMBER.KILL, signal: 'KILL' }, 'POWER');
    }
    lane.cause = cause;
    assert(this.living.size === 0, 'no process survives a power loss');
  }

  signal(process: Process, signal: Signal, sender?: Process): void {
    if (!this.exists(process)) return;
    if (process.successor && this.exists(process.successor)) {
      this.signal(process.successor, signal, sender);
      // SIGKILL ends both, so that the parent's own parent sees a death by signal.
      if (signal !== 'KILL') return;
    }
    this.machine.audit.signalled(process, signal, sender);
    this.deliver(process, signal);
  }

  /** Unlike `alive`, this stays true during the program's `exitDelay`. */
  private exists(process: Process): boolean {
    return this.living.get(process.pid) === process;
  }

  private deliver(process: Process, signal: Signal): void {
    const code = 128 + SIGNAL_NUMBER[signal];
    if (signal === 'KILL') return this.end(process, { code, signal });
    if (!process.alive) return;
    if (process.forwardSignal) return process.forwardSignal(signal);
    if (signal === 'STOP') return this.stop(process);
    if (signal === 'CONT') return this.continue(process);
    const handler = process.handlers.get(signal);
    // A JVM installs no handler for a signal that is ignored at its start.
    const keepsDisposition = !handler || process.java !== undefined;
    if (keepsDisposition && process.launchContext.ignoredSignals.includes(signal)) return;

    process.wasAskedToExit = process.running;
    if (handler && process.running) this.machine.enter(process, handler);
    else if (process.stopped) process.pendingSignals.push(signal);
    else this.end(process, { code, signal });
  }

  /** `kill(2)`. A signal to the caller itself is delivered at once, any other in a new event. @throws SystemError */
  kill(caller: Process, pid: number, signal: Signal): void {
    const target = this.living.get(pid);
    if (!target) throw new SystemError('ESRCH', `(${pid})`);
    if (!caller.isPrivileged && caller.user !== target.user) {
      throw new SystemError('EPERM', `(${pid})`);
    }
    if (target === caller) return this.signal(target, signal, caller);
    const { lane } = this.machine;
    caller.whenRunning(() => lane.at(lane.now, () => this.signal(target, signal, caller)));
  }

  list(): ProcessInfo[] {
    return [...this.living.values()].map((process) => {
      const { pid, ppid, program, argv, java, mainClass, stopped, user } = process;
      const { name, jvm } = program;
      const elapsedMs = (this.machine.lane.now - process.startedMicros) / 1_000;
      const javaFields = { ...(java && { java }), ...(mainClass && { mainClass }) };
      return { pid, ppid, program: name, jvm, argv, elapsedMs, stopped, user, ...javaFields };
    });
  }

  /** A child that a paused process has started runs only if its parent is resumed. */
  private holdChild(parent: Process, child: Process, load: () => void): void {
    let isHeld = true;
    parent.held.add(() => {
      isHeld = false;
      load();
    });
    parent.onExit.push(() => {
      if (isHeld) this.signal(child, 'KILL');
    });
  }

  private runHeldEffects(process: Process): void {
    while (process.alive && !process.stopped && !process.held.isEmpty) process.held.runNext();
  }

  private runMain(process: Process, sys: ProcessSystem): void {
    const { machine } = this;
    process.running = true;
    const { program, argv } = process;
    const main = () => program.main(sys, argv.slice(1));
    const awaited = this.substitutions.awaitedBy(program.name, argv, sys.env);
    const result = awaited.length > 0 ? sys.awaitSubstitutions(awaited).then(main) : main();
    if (!(result instanceof Promise)) return this.end(process, { code: result ?? 0 });
    if (result === sys.never) return;
    process.awaits = true;
    machine.lane.markWoken();
    result.then(
      (code) => this.end(process, { code: code ?? 0 }),
      (error) => machine.handleError(process, error),
    );
  }

  private startupOf(program: Program): number {
    return drawMicros(
      this.startups,
      this.startTimes.get(program.name) ??
        this.machine.options.startup[program.name] ??
        program.startup,
    );
  }

  private stop(process: Process): void {
    if (process.stopped) return;
    process.stopped = true;
    process.held.onCaveat = (caveat) => this.machine.control.recordCaveat(process, caveat);
    process.stoppedMs = this.machine.clock.monotonicMicros(this.machine.lane.now) / 1_000;
    this.machine.lane.emit(EVENT_KIND.stopped, { program: process.program.name }, process.pid);
  }

  private continue(process: Process): void {
    if (!process.stopped) return;

    const { machine } = this;
    process.stopped = false;
    machine.lane.emit(EVENT_KIND.continued, { program: process.program.name }, process.pid);
    if (!process.held.isEmpty) machine.wake(process, () => this.runHeldEffects(process));

    const pausedMs = machine.clock.monotonicMicros(machine.lane.now) / 1_000 - process.stoppedMs;
    for (const handler of process.pauseHandlers) machine.post(process, () => handler(pausedMs));

    for (const signal of process.pendingSignals.splice(0)) {
      machine.lane.at(machine.lane.now, () => process.alive && this.deliver(process, signal));
    }

    for (const { run, cause } of process.deferred.splice(0)) {
      machine.lane.at(machine.lane.now, () => machine.enter(process, run), cause);
    }
  }
}

function drawMicros(random: RandomStream, { minMs, maxMs }: Program['startup']): number {
  const min = millisToMicros(minMs);
  return maxMs > minMs ? random.int(min, millisToMicros(maxMs)) : min;
}
