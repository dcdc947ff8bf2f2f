/** A process as seen by its host. System calls of a dead process never return. */

import type { ProcessContext } from '../../kernel/lane.ts';
import type { Cause, EventRef } from '../../kernel/trace.ts';
import { HeldEffects } from '../control/held-effects.ts';
import type { FileInspector } from '../disk/file-inspector.ts';
import type { HeldFile } from '../disk/held-file.ts';
import type { JavaDnsCache } from '../network/java-dns-cache.ts';
import type { Published } from '../published.ts';
import { PendingAwaits } from '../records/awaits.ts';
import type { GapOwner } from '../records/gaps.ts';
import type {
  Connection,
  ExitStatus,
  Program,
  Signal,
  SocketAddress,
  TraceValue,
} from '../system.ts';
import type { FileLock } from './file-lock.ts';
import { type LaunchContext, PLAIN_LAUNCH } from './launch-context.ts';
import type { StartChange } from './start-changes.ts';
import { TimerList } from './timer-list.ts';

/** Thrown by system calls of a dead process to unwind it. Programs never see it. */
export class ProcessEnded extends Error {
  constructor() {
    super('this process has ended');
    this.name = 'Gone';
  }
}

/** A shared instance, because capturing a stack trace is slow and this one is never read. */
export const PROCESS_ENDED = new ProcessEnded();

/** Enough to reach the caller through the layers of a client. */
const CALL_SITE_FRAMES = 20;

export function callSite(): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = CALL_SITE_FRAMES;
  const site = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return site;
}

export interface HeldSocket {
  readonly state: Connection['state'];
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
  abandon(): void;
  resetBothEnds(): void;
  setHeld(isHeld: boolean): void;
}

export interface WatchedOutput {
  /** For collected output: called at each write. */
  onWrite?: () => void;
}

export class Process {
  java: readonly string[] | undefined;
  mainClass: string | undefined;
  /** The changes that were in effect when it was started. */
  startChange: StartChange | undefined;
  launchContext: LaunchContext = PLAIN_LAUNCH;
  startedMicros = 0;
  dnsCache: JavaDnsCache | undefined;
  /** Name in reports: `QuorumPeerMain (pid 1203)`. */
  readonly title: string;
  /** Set for the shell of a terminal. */
  workingDirectory: (() => string) | undefined;
  /** False once its code has ended. The process itself may outlast that by its program's `exitDelay`. */
  alive = true;
  /** True once SIGTERM, SIGINT or SIGHUP has reached its `main`. */
  wasAskedToExit = false;
  stopped = false;
  stoppedMs = 0;
  /** The child that stands for this process after an `exec`, and gets its signals. */
  successor: Process | undefined;
  /** Set for the stand-in of a real process. It takes every signal but SIGKILL, and so never stops itself. */
  forwardSignal: ((signal: Signal) => void) | undefined;
  /** See `SpawnOptions.missing`. */
  missing: Set<string> | undefined;
  readonly pauseHandlers: ((pausedMs: number) => void)[] = [];
  /** True once `main` has started. Before that, the process is loading (JVM start-up). */
  running = false;
  /** True if any event may resume code after an `await`, so the lane must drain microtasks each time. */
  awaits = false;
  context: ProcessContext | undefined;

  readonly timers = new TimerList();
  readonly sockets = new Set<HeldSocket>();
  readonly files = new Set<HeldFile>();
  fileLocks: Set<FileLock> | undefined;
  readonly handlers = new Map<string, () => void>();
  trapsBrokenPipe = false;
  /** The standard output and error that a real process would still hold open. */
  readonly outputs: { stdout?: WatchedOutput | undefined; stderr?: WatchedOutput | undefined } = {};
  readonly hooks = new Set<string>();
  readonly views = new Map<string, (argument: string) => TraceValue>();
  readonly commands = new Map<string, (argument: TraceValue) => void>();
  readonly pendingSignals: Signal[] = [];
  readonly onExit: ((status: ExitStatus) => void)[] = [];
  /** Events that were due while the process was stopped, in order. */
  readonly deferred: { readonly run: () => void; readonly cause: Cause | undefined }[] = [];
  readonly held = new HeldEffects();
  /** The file that receives standard output. Read by `log` checks. */
  logFile: string | undefined;
  /** That file itself, which may have lost its name. */
  log: HeldFile | undefined;
  /** Frees resources outside the simulation if the run ends while the process is still alive. */
  release: (() => void) | undefined;
  lastCall = 'none';
  /** Set by each reading of a clock. Whoever wants to know about one clears it first. */
  hasReadClock = false;
  /** Where the calls that failed were made. Stacks are slow, so only a user's role has them. */
  readonly callSites: WeakMap<Error, Error> | undefined;
  /** Only a user's role has them, like `callSites`. */
  readonly pendingAwaits: PendingAwaits | undefined;
  lastStateEvent: EventRef | undefined;
  lastObserved: EventRef | undefined;
  startEvent: EventRef | undefined;
  published: Published = {};
  fileInspector: FileInspector | undefined;
  /** Whether it stands in for a real process that runs as a role of its host. */
  isRealDaemon = false;
  /** Writes an uncaught failure to the standard error of the process. */
  writeStderr: (text: string) => void = () => {};

  /**
   * Called by every system call. An armed fault may kill the process at this point.
   * @throws ProcessEnded if this process is dead or is not the running process
   */
  enterSyscall: (call: string) => void = () => {};
  /** Called when a system call has taken effect. @throws ProcessEnded if an armed fault kills the process here */
  leaveSyscall: (call: string) => void = () => {};

  constructor(
    readonly pid: number,
    public ppid: number,
    readonly program: Program,
    readonly argv: readonly string[],
    readonly user: string,
  ) {
    this.callSites = program.keepsCallSites ? new WeakMap() : undefined;
    this.pendingAwaits = program.keepsCallSites ? new PendingAwaits() : undefined;
    this.title = `${program.name} (pid ${pid})`;
  }

  /** A daemon answers for its own scripts, whoever has started it. */
  get gapOwner(): GapOwner {
    const inherited = this.program.kind === 'role' ? undefined : this.launchContext.gapOwner;
    return inherited ?? { program: this.program.name };
  }

  get isPrivileged(): boolean {
    return this.user === 'root' || this.program.setuid === true;
  }

  /** Runs an effect of this process now or, if a fault has just paused the process, when it is resumed. */
  whenRunning(effect: () => void): void {
    if (this.stopped) this.held.add(effect);
    else effect();
  }

  setHook(name: string, open: boolean): void {
    if (open) this.hooks.add(name);
    else this.hooks.delete(name);
  }
}
