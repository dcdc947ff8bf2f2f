/**
 * Tracks the processes that typed commands have left running, locally or through ssh. Daemons are not jobs.
 *
 * A process is in the foreground while it is in its session's set. The set is cleared when the command line ends or the
 * shell exits, so whatever still runs then becomes a background job, along with the children that it starts later.
 */

import type { Span } from '../../plugin/values/source.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { Transient } from '../../simulator/host/system.ts';
import type { RecordOf } from '../../simulator/kernel/trace.ts';
import type { TimelineHost } from '../timeline.ts';

/** These change nothing. If a shell waits for one of them, that shell is the job. */
const PASSIVE_PROGRAMS = ['sleep', 'tail', 'ping'];
const SHELLS = ['bash', 'sh', 'ssh'];

interface JobProcess {
  readonly lane: number;
  readonly program: string;
  /** The step that started it, or that started its ancestor. */
  readonly at: Span;
}

/** The shell of a terminal or of an ssh login, with the processes that its current command line has started. */
type Session = Set<TrackedProcess>;

interface TrackedProcess extends JobProcess {
  readonly startedAt: number;
  readonly parentKey: string;
  readonly session: Session;
}

/** Learns what typed command lines do while their step is waiting for them. */
export interface ForegroundListener {
  /** Called for each program that a line starts, directly or not. */
  onStart(program: string, args: readonly string[]): void;
  /** Called when a program ends for which the line itself has waited. */
  onCommandEnd(program: string, startedUs: number): void;
  /** Called when the line's shell or one of its programs has done more than read, or has left a job behind. */
  onChange(): void;
  /** Called when one of its programs has shown something that ends by itself. */
  onTransient(shown: Transient): void;
  /** Called when a program that the step at this place has started submits a job, also in the background. */
  onJobSubmit(at: Span): void;
}

export class BackgroundJobs {
  /** The job that has most recently started or ended a process. */
  lastActive: JobProcess | undefined;
  foregroundListener: ForegroundListener | undefined;
  /** Unlike `foregroundListener`, which belongs to the watch, every run has this one. */
  changeListener: Pick<ForegroundListener, 'onStart' | 'onChange'> | undefined;
  private readonly sessionsByTerminal = new Map<string, Session>();
  /** This and the following collections are keyed by `processKey`. */
  private readonly sessions = new Map<string, Session>();
  private readonly processes = new Map<string, TrackedProcess>();
  private readonly sshServers = new Set<string>();
  private readonly parentsOfDaemons = new Map<string, string>();

  constructor(
    timeline: TimelineHost,
    private readonly currentStep: () => Span,
    /** Called for each program that a typed command line starts, directly or not, with its lane and arguments. */
    private readonly onCommand: (commandLine: string) => void,
  ) {
    timeline.on(EVENT_KIND.started, (record) => this.started(record));
    timeline.on(EVENT_KIND.exited, ({ lane, pid }) => this.exited(processKey(lane, pid)));
    timeline.onProcessActed = (lane, pid) => {
      if (this.isOfCurrentLine(processKey(lane, pid))) this.reportChange();
    };
    timeline.onTransientShown = (lane, pid, shown) => {
      const key = processKey(lane, pid);
      const process = this.processes.get(key);
      if (process && shown === 'new-job') this.foregroundListener?.onJobSubmit(process.at);
      else if (this.isOfCurrentLine(key)) this.foregroundListener?.onTransient(shown);
    };
    timeline.on(EVENT_KIND.lineEnded, ({ lane, data }) => {
      const session = this.sessionsByTerminal.get(terminalKey(lane, data.terminal));
      // A job that stays behind may yet do anything.
      if (session && session.size > 0) this.reportChange();
      session?.clear();
    });
  }

  /** The processes that may still act, oldest first. */
  get pending(): TrackedProcess[] {
    // The ancestors of a running daemon, such as its start script, do not count as pending.
    const wrappers = new Set(
      [...this.parentsOfDaemons.values()].flatMap((key) => this.ancestry(key)),
    );
    return this.inBackground.filter(
      (process) => !PASSIVE_PROGRAMS.includes(process.program) && !wrappers.has(process),
    );
  }

  /** The `sleep` processes after which a job will continue. */
  get timers(): JobProcess[] {
    return this.inBackground.filter(
      ({ program, parentKey }) => program === 'sleep' && this.processes.has(parentKey),
    );
  }

  /** Whether a program has been working since before this time, as opposed to waiting for another program. */
  hasClientSince(time: number): boolean {
    const parents = new Set(
      this.inBackground.map(({ parentKey }) => this.processes.get(parentKey)),
    );
    return this.pending.some(
      (process) =>
        process.startedAt < time && !SHELLS.includes(process.program) && !parents.has(process),
    );
  }

  private get inBackground(): TrackedProcess[] {
    return [...this.processes.values()].filter((process) => !isInForeground(process));
  }

  private reportStart(program: string, args: readonly string[]): void {
    this.foregroundListener?.onStart(program, args);
    this.changeListener?.onStart(program, args);
  }

  private reportChange(): void {
    this.foregroundListener?.onChange();
    this.changeListener?.onChange();
  }

  private isOfCurrentLine(key: string): boolean {
    const process = this.processes.get(key);
    return process ? isInForeground(process) : this.sessions.has(key);
  }

  private ancestry(key: string): TrackedProcess[] {
    const process = this.processes.get(key);
    return process ? [process, ...this.ancestry(process.parentKey)] : [];
  }

  private started({ lane, pid, time, data }: RecordOf<'process/started'>): void {
    const key = processKey(lane, pid);
    const parentKey = processKey(lane, data.ppid);
    const { program } = data;
    if (this.isOfCurrentLine(parentKey)) this.reportStart(program, data.argv.slice(1));

    if (program === 'sshd') this.sshServers.add(key);
    else if (data.role === true) this.parentsOfDaemons.set(key, parentKey);
    else if (data.terminal || this.sshServers.has(parentKey)) {
      const session: Session = new Set();
      this.sessions.set(key, session);
      if (data.terminal) this.sessionsByTerminal.set(terminalKey(lane, data.terminal), session);
    } else {
      this.track(key, { lane, program, parentKey, startedAt: time });
      if (this.processes.has(key)) this.onCommand(`${lane} ${data.argv}`);
    }
  }

  private track(key: string, fields: Omit<TrackedProcess, 'at' | 'session'>): void {
    const parent = this.processes.get(fields.parentKey);
    const session = parent?.session ?? this.sessions.get(fields.parentKey);
    if (!session) return;
    const process = { ...fields, session, at: parent?.at ?? this.currentStep() };
    this.processes.set(key, process);
    if (!parent || isInForeground(parent)) session.add(process);
    else this.lastActive = process;
  }

  private exited(key: string): void {
    const process = this.processes.get(key);
    if (process && !isInForeground(process)) this.lastActive = process;
    else if (process && this.sessions.has(process.parentKey))
      this.foregroundListener?.onCommandEnd(process.program, process.startedAt);
    process?.session.delete(process);
    this.sessions.get(key)?.clear();
    for (const table of [this.sessions, this.processes, this.sshServers, this.parentsOfDaemons])
      table.delete(key);
  }
}

function isInForeground(process: TrackedProcess): boolean {
  return process.session.has(process);
}

function processKey(lane: number, pid: number): string {
  return `${lane} ${pid}`;
}

function terminalKey(lane: number, terminal: string): string {
  return `${lane} ${terminal}`;
}
