/**
 * Finds and signals a process with all its descendants. A process group is not enough: daemons such as PostgreSQL
 * start their own session and lose their parent. They still inherit a marker.
 *
 * A process belongs to the tree if it is in the leader's session, has the marker (see marker.ts), was found earlier, or
 * descends from such a process.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { hasMarker, limitCommand } from './marker.ts';

const POLL_MS = 20;
/** A process of another user, or one that hangs in the kernel, may never end. */
const MAX_KILL_WAIT_MS = 5_000;
const HAS_PROC = process.platform === 'linux';

/** Real-time signals have only a number. */
type Signal = NodeJS.Signals | number;

interface RunningProcess {
  readonly pid: number;
  readonly ppid: number;
  readonly session: number;
  /** In clock ticks since boot. */
  readonly startTime: number;
}

export class ProcessTree {
  /** The start times of the members found so far, by pid, since a pid alone can be reused. */
  private readonly startTimeByPid = new Map<number, number>();

  /**
   * @param marker the beginning of the marker's value in this tree
   * @param leader the first process, which leads a session and a process group
   */
  constructor(
    private readonly marker: string,
    private leader?: number,
  ) {}

  signal(signal: Signal): void {
    if (signal === 'SIGSTOP' || signal === 'SIGKILL') this.freeze();
    if (signal !== 'SIGSTOP') for (const pid of this.find()) sendSignal(pid, signal);
  }

  /** Signals only what our shell has started, since a shell without a trap would die and pass nothing on. */
  signalMain(signal: Signal): void {
    if (this.leader === undefined) return;
    const processes = HAS_PROC ? listProcesses() : [];
    const signalOrDescend = (pid: number): void => {
      const children = processes.filter(({ ppid }) => ppid === pid);
      const isWrapper = children.length > 0 && this.isOurShell(pid) && !catches(pid, signal);
      if (isWrapper) for (const child of children) signalOrDescend(child.pid);
      else sendSignal(pid, signal);
    };
    signalOrDescend(this.leader);
  }

  /** Signals the oldest process this many generations below the leader. */
  signalDescendant(generations: number, signal: Signal): void {
    const processes = listProcesses().sort((a, b) => a.startTime - b.startTime);
    let pid = this.leader;
    for (let left = generations; left > 0; left--)
      pid = processes.find(({ ppid }) => ppid === pid)?.pid;
    if (pid !== undefined) sendSignal(pid, signal);
  }

  /** Sends SIGKILL at once, and resolves when all processes are gone. */
  async kill(): Promise<void> {
    this.signal('SIGKILL');
    await this.untilEmpty(MAX_KILL_WAIT_MS);
  }

  async untilEmpty(limitMs = Number.POSITIVE_INFINITY): Promise<void> {
    const deadline = performance.now() + limitMs;
    while (this.find().length > 0 && performance.now() < deadline) await setTimeout(POLL_MS);
  }

  /** Searches again until nothing is new, because a process may fork before it is stopped. */
  private freeze(): void {
    const stopped = new Set<number>();
    for (;;) {
      const pids = this.find().filter((pid) => !stopped.has(pid));
      if (pids.length === 0) return;
      for (const pid of pids) {
        sendSignal(pid, 'SIGSTOP');
        stopped.add(pid);
      }
    }
  }

  /** Returns the arguments for `kill(2)`. Without `/proc`, that is only the process group. */
  find(): number[] {
    if (!HAS_PROC) return this.findProcessGroup();

    const processes = listProcesses();
    // Forget the session once it is empty, since the kernel may reuse its id for an unrelated process.
    if (!processes.some(({ session }) => session === this.leader)) this.leader = undefined;

    const members = new Set(processes.filter((candidate) => this.isMember(candidate)));
    // Iterating a Set also visits what is added meanwhile, so this finds descendants at any depth.
    for (const parent of members)
      for (const child of processes) if (child.ppid === parent.pid) members.add(child);
    for (const { pid, startTime } of members) this.startTimeByPid.set(pid, startTime);
    return [...members].map(({ pid }) => pid);
  }

  private findProcessGroup(): number[] {
    if (this.leader === undefined) return [];

    const group = -this.leader;
    const exists = sendSignal(group, 0);
    return exists ? [group] : [];
  }

  /**
   * Whether `pid` is the wrapper shell that `spawnShell` started, or a subshell of it. False once it has called `exec`.
   */
  private isOurShell(pid: number): boolean {
    return readProc(pid, 'cmdline').includes(`\0-c\0${limitCommand(this.marker)}`);
  }

  private isMember({ pid, session, startTime }: RunningProcess): boolean {
    if (session === this.leader || this.startTimeByPid.get(pid) === startTime) return true;
    return hasMarker(this.marker, (file) => readProc(pid, file));
  }
}

export function hasChild(pid: number): boolean {
  return listProcesses().some(({ ppid }) => ppid === pid);
}

/** Omits the processes that are older than this one, since it cannot have started them. */
function listProcesses(): RunningProcess[] {
  const ownStartTime = readProcess(process.pid)?.startTime ?? 0;
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids
    .flatMap((pid) => readProcess(pid) ?? [])
    .filter(({ startTime }) => startTime >= ownStartTime);
}

/** Undefined if the process has ended. */
function readProcess(pid: number): RunningProcess | undefined {
  const stat = readProc(pid, 'stat');
  // The fields follow the name, which is in parentheses and may contain anything. See proc_pid_stat(5).
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state, ppid, , session] = fields;
  const [threads, startTime] = [fields[17], fields[19]];
  // A process shows as a zombie once its main thread has exited, so it has ended only if no other thread is left.
  if (stat === '' || (state === 'Z' && threads === '1')) return undefined;
  return { pid, ppid: Number(ppid), session: Number(session), startTime: Number(startTime) };
}

/** Whether the process has a handler for the signal. `SigCgt` is a hexadecimal mask with bit N - 1 for signal N. */
function catches(pid: number, signal: Signal): boolean {
  const [, mask = '0'] = /^SigCgt:\s*(\w+)/m.exec(readProc(pid, 'status')) ?? [];
  const number = typeof signal === 'number' ? signal : constants.signals[signal];
  const bit = 1n << BigInt(number - 1);
  return (BigInt(`0x${mask}`) & bit) !== 0n;
}

/** Empty if the process has ended, or belongs to another user. */
export function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

export function sendSignal(pid: number, signal: Signal): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}
