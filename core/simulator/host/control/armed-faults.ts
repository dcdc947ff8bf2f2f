/** Faults stored on a host in advance, so that they fire exactly at the nth system call or event of a process. */

import { isWatched, type RealCall, type WatchedCall } from '../outside/real-calls.ts';
import type { Process } from '../process/process.ts';
import type { HitCall } from '../records/hit-call.ts';
import type { TraceData } from '../system.ts';
import type { ArmedFault, HostCommand } from './control.ts';

interface TrapHost {
  fire(trap: ArmedFault, process: Process, call: HitCall | undefined): void;
  passes(filter: string, data: TraceData): boolean;
  /** Tells the disk of the real processes which calls to hold. */
  watch(calls: readonly WatchedCall[]): void;
  livingProcesses(): Iterable<Process>;
}

interface Countdown {
  readonly trap: ArmedFault;
  left: number;
}

export class ArmedFaults {
  private traps: Countdown[] = [];

  constructor(private readonly host: TrapHost) {}

  get hasTraps(): boolean {
    return this.traps.length > 0;
  }

  arm(trap: ArmedFault): void {
    this.traps.push({ trap, left: trap.nth });
    if (trap.realCall) this.updateWatch();
  }

  disarm(id: string): void {
    const removed = this.traps.find(({ trap }) => trap.id === id);
    this.traps = this.traps.filter((armed) => armed !== removed);
    if (removed?.trap.realCall) this.updateWatch();
  }

  /** @param place the line of a call that is no longer on the stack */
  onCheckpoint(
    process: Process,
    when: 'before' | 'after',
    subject: string,
    data?: TraceData,
    place?: string,
  ): void {
    if (!this.hasTraps) return;

    for (const armed of [...this.traps]) {
      const { trap } = armed;
      if (trap.when !== when || trap.subject !== subject) continue;
      if (!this.isTarget(trap, process) || isForeignCall(trap, process)) continue;
      if (trap.filter !== undefined && !this.host.passes(trap.filter, data ?? {})) continue;
      armed.left--;
      if (armed.left > 0) continue;

      const line = place ?? process.program.callOrigin?.().place;
      this.fire(trap, process, line ? { name: subject, paths: [], place: line } : undefined);
    }
  }

  /** Counts a call of the real process behind a stand-in. Returns whether a fault has fired. */
  onRealCall(standIn: Process, call: RealCall): boolean {
    let hasFired = false;
    for (const armed of [...this.traps]) {
      const { trap } = armed;
      if (!trap.realCall || !isWatched(call, trap.realCall)) continue;
      if (!this.isTarget(trap, standIn)) continue;
      armed.left--;
      if (armed.left > 0) continue;

      this.fire(trap, standIn, { name: call.name, paths: call.paths, place: '' });
      hasFired = true;
    }
    return hasFired;
  }

  private fire(trap: ArmedFault, process: Process, call: HitCall | undefined): void {
    const follow = (action: HostCommand) =>
      'pid' in action ? { ...action, pid: this.currentPid(trap, action.pid) } : action;

    this.disarm(trap.id);
    this.host.fire({ ...trap, actions: trap.actions.map(follow) }, process, call);
  }

  private isTarget(trap: ArmedFault, { pid }: Process): boolean {
    return trap.pid === undefined || this.currentPid(trap, trap.pid) === pid;
  }

  /** A real member may have started since the fault was armed. Returns 0, which no process has, while it is down. */
  private currentPid({ members }: ArmedFault, armedPid: number): number {
    const role = members?.find(({ pid }) => pid === armedPid)?.role;
    if (role === undefined) return armedPid;

    const pids = [...this.host.livingProcesses()]
      .filter(({ program, isRealDaemon }) => isRealDaemon && program.name === role)
      .map(({ pid }) => pid);
    return pids.includes(armedPid) ? armedPid : (pids[0] ?? 0);
  }

  private updateWatch(): void {
    this.host.watch(this.traps.flatMap(({ trap }) => trap.realCall ?? []));
  }
}

/**
 * Whether a simulated call would be mistaken for that of a real process. A stand-in writes when it copies a line to the
 * log, and so does the shell that starts it.
 */
function isForeignCall({ subject, realCall }: ArmedFault, process: Process): boolean {
  const isEvent = subject.includes('/');
  if (isEvent) return false;
  if (process.forwardSignal) return true;
  return realCall !== undefined && (realCall.path !== undefined || process.program.kind !== 'role');
}
