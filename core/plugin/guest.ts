/**
 * Extra system calls that the `node` plugin uses to run ordinary Node.js programs in the simulation. They
 * are not public, because each of them can break determinism.
 */

import { DiskAccess } from '../simulator/host/disk/access.ts';
import type { Inode, OpenNode } from '../simulator/host/disk/device.ts';
import type { Host } from '../simulator/host/host.ts';
import type { DatagramSocket, Datagrams } from '../simulator/host/network/datagrams.ts';
import type { Socket } from '../simulator/host/network/socket.ts';
import type { Process } from '../simulator/host/process/process.ts';
import type { ProcessSystem } from '../simulator/host/process/process-system.ts';
import type { StartChange } from '../simulator/host/process/start-changes.ts';
import type { Connection, System } from '../simulator/host/system.ts';

export { withoutMiddle } from '../base/util/long-text.ts';
export { localizeTemporal } from '../base/util/temporal-locale.ts';
export { asShownOnTerminal } from '../base/util/terminal-escapes.ts';
export type { Inode, OpenNode } from '../simulator/host/disk/device.ts';
export { loginEnvironment } from '../simulator/host/host.ts';
export {
  type Datagram,
  type DatagramEndpoint,
  type DatagramSocket,
  isBroadcast,
  RECEIVE_BUFFER_BYTES,
} from '../simulator/host/network/datagrams.ts';
export {
  attachStandIn,
  type HealthReport,
  type PollAnswer,
  RECHECK_COMMAND,
} from '../simulator/host/outside/stand-ins.ts';
export { withoutRemovedVariables } from '../simulator/host/process/start-changes.ts';
export { withoutTraps } from '../workers/traps.ts';
export * from './declarations/programs.ts';
export { TIMED_OUT } from './declarations/workload.ts';
export { isCollectionName } from './history/collections/types.ts';
export { loadModel } from './history/load-model.ts';
export { HttpError, request } from './http.ts';
export { launchContextOf, reportIgnoredDirectory } from './launches.ts';
export { testMatcher } from './matchers/match.ts';
export { expandPlaceholders } from './values/placeholders.ts';
export { hostsWithRole, sharedWorkload } from './workload/definition.ts';
export { NO_MODEL, type Outcome } from './workload/operations.ts';
export { listOfValues, parseIfJson, singleValue } from './workload/values.ts';

export function startChangeOf(sys: System): StartChange | undefined {
  return (sys as ProcessSystem).process.startChange;
}

/** Whether a process of this host is alive and has reported a state. */
export function hasEnteredState(sys: System, pid: number): boolean {
  return (sys as ProcessSystem).machine.table.living.get(pid)?.lastStateEvent !== undefined;
}

export class GuestSystem {
  private readonly machine: Host;
  private readonly process: Process;
  private readonly releases = new Set<() => void>();

  constructor(readonly sys: System) {
    const { machine, process } = sys as ProcessSystem;
    this.machine = machine;
    this.process = process;
    process.release = () => {
      for (const release of this.releases) release();
    };
    process.onExit.push(process.release);
  }

  get isAlive(): boolean {
    return this.process.alive;
  }

  /** Extends the current event until `work` settles, which may take several iterations of Node's event loop. */
  hold(work: Promise<void>): void {
    void this.machine.lane.hold(
      work.catch((error) => this.machine.handleError(this.process, error)),
    );
  }

  /**
   * Calls `release` when the process or the run ends. `release` must not call `sys`.
   * @returns a function that unregisters `release`
   */
  onEnd(release: () => void): () => void {
    this.releases.add(release);
    return () => this.releases.delete(release);
  }

  /** Removes a handler installed with `sys.onSignal`, so that the signal terminates the process again. */
  offSignal(signal: string): void {
    this.process.handlers.delete(signal);
  }

  /** Half-closes the connection, like `shutdown(SHUT_WR)`. */
  shutdown(connection: Connection): void {
    (connection as Socket).shutdown();
  }

  get datagrams(): Datagrams {
    return this.machine.net.datagrams;
  }

  /** Binds a UDP socket, which is closed when the process exits. @throws SystemError EADDRINUSE, EADDRNOTAVAIL */
  bindDatagrams(wanted: Omit<Parameters<Datagrams['bind']>[0], 'owner'>): DatagramSocket {
    this.process.enterSyscall('listen');
    return this.datagrams.bind({ ...wanted, owner: this.process });
  }

  inodeOf(path: string): Inode | undefined {
    this.process.held.beforeRead(path);
    return this.machine.disk.inodeOf(path);
  }

  openNode(path: string): OpenNode {
    this.process.held.beforeRead(path);
    return this.machine.disk.open(path);
  }

  /** Whether the process may read or write the file. @throws SystemError EACCES */
  checkAccess(path: string, wanted: { readonly reads: boolean; readonly writes: boolean }): void {
    this.process.held.beforeRead(path);
    const access = new DiskAccess(this.machine.disk, this.process.user);
    if (wanted.reads) access.checkRead(path);
    if (wanted.writes) access.checkWrite(path);
  }

  setTimes(path: string, accessedMs: number, modifiedMs: number): void {
    this.call('utimes', () => {
      new DiskAccess(this.machine.disk, this.process.user).checkOwner(path);
      this.machine.disk.setTimes(path, accessedMs, modifiedMs);
    });
  }

  link(from: string, to: string): void {
    this.call('link', () => {
      new DiskAccess(this.machine.disk, this.process.user).checkEntry(to);
      this.machine.disk.link(from, to);
    });
  }

  /** Creates a file that is already synced, as if it were part of the host's image. */
  place(path: string, bytes: Uint8Array): void {
    this.machine.disk.place(path, bytes, false);
  }

  placeDirectory(path: string): void {
    this.machine.disk.mkdir(path, true);
  }

  overwrite(path: string, offset: number, bytes: Uint8Array): void {
    this.call('write', () => this.machine.disk.overwrite(path, offset, bytes));
  }

  /** A synchronous `fsync`. Like `renameNow`, it skips the disk's latency; see {@link afterDisk}. */
  fsyncNow(path: string): void {
    this.call('fsync', () => this.machine.disk.fsyncNow(path));
  }

  renameNow(from: string, to: string): void {
    this.call('rename', () => this.machine.disk.renameNow(from, to));
  }

  /** Wakes the process after the latency of one disk operation. */
  afterDisk(done: () => void): void {
    this.machine.disk.queue(() => this.machine.enter(this.process, done));
  }

  /**
   * Runs a disk change as a system call, so that an armed fault can strike before or after it. The final
   * `enterSyscall('return')` throws if such a fault has killed the process, which keeps the program from continuing.
   */
  private call(name: string, run: () => void): void {
    this.process.enterSyscall(name);
    this.machine.audit.changesDisk(this.process, name);
    if (this.process.stopped) {
      // A guest reads open files directly, so these changes cannot wait for the end of a pause.
      this.process.held.beforeRead('/');
      this.process.held.noteInexact();
    }
    run();
    this.machine.control.armed.onCheckpoint(this.process, 'after', name);
    this.process.enterSyscall('return');
  }
}
