/** The interfaces through which processes, terminals and timeline commands access their machine. */

import type { Observation } from '../../base/observation.ts';
import type { Lane } from '../kernel/lane.ts';
import type { PageStore } from '../kernel/page-store.ts';
import type { RandomStream } from '../kernel/random.ts';
import type { HostClock } from './clock.ts';
import type { ArmedFaults } from './control/armed-faults.ts';
import type { CallFaults } from './control/call-faults.ts';
import type { DiskDevice, DiskOptions } from './disk/device.ts';
import type { NetworkOptions, PeerHost } from './network/peers.ts';
import type { NetworkStack } from './network/stack.ts';
import type { RelayFactory } from './outside/external-connections.ts';
import type { Process } from './process/process.ts';
import type { StartChange } from './process/start-changes.ts';
import type { OpenFile, Sink, Source } from './process/streams.ts';
import type { Substitutions } from './process/substitutions.ts';
import type { HostAudit } from './records/audit.ts';
import type { CallRecorder } from './records/call-recorder.ts';
import type { Caveat } from './records/caveat.ts';
import type { Gap } from './records/gaps.ts';
import type { LogWarnings } from './records/log-warnings.ts';
import type { OptionalSyncs } from './records/optional-syncs.ts';
import type { ExitStatus, ProcessInfo, Program, Signal, Terminal, TraceData } from './system.ts';

export interface MachineOptions {
  readonly self: PeerHost;
  readonly network: NetworkOptions;
  readonly lookahead: number;
  readonly disk: Pick<DiskOptions, 'fsync' | 'capacityBytes' | 'writeBack' | 'isolated'>;
  readonly epochMs: number;
  /** Start-up times by program name. They override `Program.startup`. */
  readonly startup: Readonly<Record<string, { readonly minMs: number; readonly maxMs: number }>>;
  readonly limits: { readonly instant: number; readonly events: number; readonly bytes: number };
  readonly programs: ReadonlyMap<string, Program>;
  /** Programs that start at boot (`sshd`). */
  readonly services: readonly string[];
  /** Records every call of its processes. */
  readonly keepsCalls?: boolean;
  /** The call log also gets the short scalar arguments and results. */
  readonly keepsCallValues?: boolean | undefined;
  /** A remote method -> another name by which a fault may select it. Both include the protocol. */
  readonly methodAliases?: Readonly<Record<string, string>> | undefined;
  /** Set if external programs take part in the run. */
  readonly standIns?: StandInOptions | undefined;
  /** Tests an event against the `filter` of an armed fault. */
  readonly passesEventFilter?: (filter: string, data: TraceData) => boolean;
}

export interface StandInOptions {
  readonly outsideLane: number;
  /** The roles that some host of the cluster has. Other programs are clients. */
  readonly assignedRoles: ReadonlySet<string>;
  /** Whether the host's real processes have a network of their own. */
  readonly hasRealNetwork?: boolean | undefined;
  /** Whether they have a disk of their own. */
  readonly hasRealDisk?: boolean | undefined;
  readonly createRelay: RelayFactory | undefined;
  /** Takes the older part of a real process's log. */
  readonly pageStore?: PageStore | undefined;
}

export interface ProcessStreams {
  readonly stdin: Source;
  readonly stdout: Sink;
  readonly stderr: Sink;
  readonly logFile?: string | undefined;
  /** The stream that writes to `logFile`. Default: `stdout`. */
  readonly logStream?: 'stdout' | 'stderr';
  /** The descriptors above 2, which children inherit. */
  readonly others?: ReadonlyMap<number, OpenFile> | undefined;
}

export interface ShellTerminal {
  readonly name: string;
  readonly source: Source;
  sink(stream: 'stdout' | 'stderr'): Sink;
  serve(process: Process): Terminal;
  shellEnded(code: number): void;
}

export interface StartOptions {
  readonly java?: readonly string[] | undefined;
  readonly mainClass?: string | undefined;
  readonly ppid: number;
  /** Default: `root`. */
  readonly user?: string;
  readonly env: ReadonlyMap<string, string>;
  readonly cwd: string;
  readonly terminal?: ShellTerminal;
  /** Skips the program's start-up time. */
  readonly startsAtOnce?: boolean;
  readonly streams?: ProcessStreams;
}

export interface HostProcesses {
  readonly living: ReadonlyMap<number, Process>;
  /** The last log file of each program, for `log` checks on processes that have exited. */
  readonly logs: Map<string, string>;
  /** Start-up times by program name. They override `MachineOptions.startup`. */
  readonly startTimes: Map<string, Program['startup']>;
  /** By program name. Like a unit file, they survive a reboot. */
  readonly startChanges: Map<string, StartChange>;
  readonly substitutions: Substitutions;
  /** Whether the stand-in of a real process is alive. */
  readonly hasRealProcess: boolean;
  /** Whether a daemon of this host has been a real process, even if it is gone. */
  hasHadRealDaemon: boolean;
  readonly mayHaveRealServer: boolean;
  start(name: string, argv: readonly string[], options: StartOptions): Process;
  /** Starts a process without a parent, and discards its output. */
  startService(
    program: string,
    argv: readonly string[],
    env?: Readonly<Record<string, string>>,
  ): void;
  /** Enables or disables a fault injection hook in all running and future processes of a program. */
  setHook(program: string, hook: string, open: boolean): void;
  end(process: Process, status: ExitStatus): void;
  /** Delivers a signal in a separate event. */
  signal(process: Process, signal: Signal): void;
  kill(sender: Process, pid: number, signal: Signal): void;
  list(): ProcessInfo[];
  exitOf(process: Process, waiter: Process): Promise<ExitStatus>;
}

export interface Host {
  readonly options: MachineOptions;
  readonly lane: Lane;
  readonly disk: DiskDevice;
  readonly net: NetworkStack;
  readonly clock: HostClock;
  readonly table: HostProcesses;
  readonly control: {
    readonly armed: ArmedFaults;
    readonly calls: CallFaults;
    recordCaveat(process: Process, caveat: Caveat): void;
    observe(process: Process, observation: Observation, step?: string): void;
    recordGap(process: Process, gap: Gap): void;
  };
  readonly logWarnings: LogWarnings;
  readonly optionalSyncs: OptionalSyncs;
  readonly audit: HostAudit;
  readonly callLog: CallRecorder;
  readonly powered: boolean;
  powerOn(): void;
  /**
   * @param tearingFault the id of the fault, if it is to tear the last writes
   * @param dropsUnsynced whether the disk keeps none of the unsynced writes, instead of a random part
   */
  powerOff(tearingFault?: string, dropsUnsynced?: boolean): void;
  changeClock(offsetMs: number | undefined, ratePpm: number | undefined): void;
  random(label: string): RandomStream;
  /** Runs `run` as the process: now if the current event has not woken a process yet, else in a new event. */
  wake(process: Process, run: () => void): void;
  /** Schedules an event for a process at the current time. */
  post(process: Process, run: () => void): void;
  /** Runs `run` as the process. Call at most once per event. */
  enter(process: Process, run: () => unknown): void;
  /** Creates a kernel promise, whose continuations finish within the event that settles it. */
  promise<T>(
    process: Process,
    start: (resolve: (value: T) => void, reject: (error: Error) => void) => void,
  ): Promise<T>;
  /** Handles an uncaught error. An expected failure terminates the process; any other error is a bug. */
  handleError(process: Process | undefined, error: unknown): void;
  /** Ends the run with a bug in the code that `title` names. */
  failWith(title: string, error: unknown): void;
  checkDiskLimit(): void;
}

export function loginEnvironment(host: string): Map<string, string> {
  return new Map([
    ['HOME', '/root'],
    ['LOGNAME', 'root'],
    ['SHELL', '/bin/bash'],
    ['USER', 'root'],
    ['HOSTNAME', host],
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    ['LANG', 'C.UTF-8'],
    ['TERM', 'xterm'],
  ]);
}
