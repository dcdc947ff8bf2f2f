/**
 * The system interface of a program on a simulated host, similar to a POSIX process: clocks, sockets, disk and
 * child processes, but nothing of the real machine. Performance-critical programs are event-driven (handlers,
 * `timer`). Other daemons and commands are `async` (`await sys.sleep(…)`).
 * Times are in milliseconds unless the name says otherwise. The kernel counts microseconds, so
 * fractions are exact down to 0.001.
 * Guarantees: one event wakes one process; a killed process never resumes; a failed call throws a
 * {@link SystemError} with the errno of Linux.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import type { PlainValue } from '../kernel/plain-value.ts';
import type { MemberReport } from './member-reports.ts';
import type { FileInspection, Published, SessionChange } from './published.ts';
import type { CappedTime } from './records/capped.ts';
import type { Caveat } from './records/caveat.ts';
import type { Shown } from './records/diagram.ts';
import type { OptionalSync } from './records/optional-syncs.ts';
import type { Release } from './release.ts';

const STRERROR = {
  EACCES: 'Permission denied',
  EBADF: 'Bad file descriptor',
  EADDRINUSE: 'Address already in use',
  EADDRNOTAVAIL: 'Cannot assign requested address',
  ECHILD: 'No child processes',
  ECONNREFUSED: 'Connection refused',
  ECONNRESET: 'Connection reset by peer',
  EEXIST: 'File exists',
  EHOSTUNREACH: 'No route to host',
  EINVAL: 'Invalid argument',
  EIO: 'Input/output error',
  EISDIR: 'Is a directory',
  ENOENT: 'No such file or directory',
  ENOEXEC: 'Exec format error',
  ENOSPC: 'No space left on device',
  ENOTDIR: 'Not a directory',
  ENOTEMPTY: 'Directory not empty',
  ENOTFOUND: 'Name or service not known',
  EPERM: 'Operation not permitted',
  EPIPE: 'Broken pipe',
  ESRCH: 'No such process',
  ETIMEDOUT: 'Connection timed out',
};

/** The Linux errno values that the simulation uses. */
export type Errno = keyof typeof STRERROR;

/** The text of Linux's `strerror` for each {@link Errno}. `ENOTFOUND` has the resolver's text. */
export const ERRNO_TEXT: Readonly<Record<Errno, string>> = STRERROR;

/**
 * An expected failure of a program. If uncaught, it ends the process with exit code 1 and its
 * message on stderr. Any other uncaught error is a defect and ends the run. It has no stack trace:
 * programs expect such errors, and capturing a trace takes longer than most calls.
 */
export class ProgramError extends Error {
  constructor(message: string) {
    const { stackTraceLimit } = Error;
    // Subclasses are thrown too often for a stack. A program throws this class itself to end.
    if (new.target !== ProgramError) Error.stackTraceLimit = 0;
    super(message);
    Error.stackTraceLimit = stackTraceLimit;
    this.name = 'ProgramError';
  }
}

/** An error of the simulated system. `code` is the errno, `subject` a path, address or pid. */
export class SystemError extends ProgramError {
  constructor(
    readonly code: Errno,
    readonly subject: string,
  ) {
    super(`${subject}: ${ERRNO_TEXT[code]}`);
    this.name = 'SystemError';
  }
}

/** A program could not write its output to the file to which that is redirected. */
export class OutputError extends SystemError {
  constructor(code: Errno) {
    super(code, 'write error');
  }
}

export interface HostIdentity {
  /** The name in the cluster file. */
  readonly name: string;
  /** IPv4 address, e.g. `192.168.0.2`. */
  readonly address: string;
}

export interface Clock {
  /** `CLOCK_REALTIME` in whole milliseconds since 1970, with the offset and rate of this host. */
  wall(): number;
  /** `CLOCK_MONOTONIC` in milliseconds since boot (fractional), with this host's rate error but without its offset. */
  monotonic(): number;
  /** `settimeofday`: sets the wall clock. Timers are not affected. @throws SystemError EPERM */
  set(wallMs: number): void;
}

export interface Timer {
  /** Idempotent. A cancelled timer never fires. */
  cancel(): void;
}

/** The peer that a timeout waits for: a connection, `host`, `host:port`, or a session ID. */
export type AwaitedPeer = Connection | string;

/** Marks a timer as a *timeout*. Its expiry is traced, so that failure reports can name it as a cause. */
export interface TimerOrigin {
  /** What the timer waits for: `no packet from the leader`. Scenarios can match it, and it is part of the trace hash. */
  readonly label: Text;
  /** Reports show it in place of `label`, after "waiting for": `a packet from the leader`. Rewording it changes no trace. */
  readonly description?: Text | undefined;
  /** The configuration property that sets the delay: `syncLimit * tickTime`. */
  readonly key?: string;
  /** The total timeout that the key configures, if this timer covers only part of it. 0 means no limit. */
  readonly limitMs?: number;
  /** The peers that the timer waits for. Failure reports look for a fault that explains why they did not respond. */
  readonly awaits?: AwaitedPeer | readonly AwaitedPeer[];
  /** True if the wait continues after this timer fires. The timer's expiry is then not traced. */
  readonly isInterim?: boolean;
}

export interface Random {
  /** An integer from `min` to `max`, inclusive. */
  int(min: number, max: number): number;
  /** True with a probability of `ppm` parts per million. */
  chance(ppm: number): boolean;
  pick<T>(items: readonly T[]): T;
  /** Returns a shuffled copy. */
  shuffle<T>(items: readonly T[]): T[];
  bytes(length: number): Uint8Array;
}

/**
 * A named task queue, like a Java thread. It runs its tasks in order, each in a separate event. A task that returns a
 * promise blocks the thread until the promise settles.
 */
export interface Thread {
  /** Queues a task and returns immediately. An error in the task counts as uncaught. */
  run(task: () => void | Promise<void>): void;
  /** The number of waiting tasks, excluding the running one. */
  readonly queued: number;
}

/** A fair, non-reentrant lock. It wakes waiters in order, each in a separate event. */
export interface Lock {
  /** Waits until the caller holds the lock. */
  acquire(): Promise<void>;
  /** Passes the lock to the next waiter. Call it in `finally`, because an exception does not release the lock. */
  release(): void;
  /** Whether the lock is held. */
  readonly held: boolean;
}

// --- network -------------------------------------------------------------------------------

export interface SocketAddress {
  /** The name of the host. */
  readonly host: string;
  /** Its IPv4 address. */
  readonly address: string;
  /** The TCP port. */
  readonly port: number;
}

/**
 * One end of a TCP connection. Set the handlers immediately. Data arrives in order, exactly once,
 * and never after `onError` or `onEnd`.
 */
export interface Connection {
  /** This end. */
  readonly local: SocketAddress;
  /** The other end. */
  readonly remote: SocketAddress;
  /** True if the client connected to a loopback address. `local` and `remote` still have the host's own address. */
  readonly isLoopback?: boolean | undefined;
  /** The connection state. Accepted connections start as `open`. */
  readonly state: 'connecting' | 'open' | 'closed';
  /** Bytes accepted by {@link write} but not yet sent. */
  readonly pendingBytes: number;
  /** Called when the handshake is complete (outgoing connections only). */
  onOpen: (() => void) | undefined;
  /** Called with the next bytes, which can be part of a write or several writes. */
  onData: ((bytes: Uint8Array) => void) | undefined;
  /** Called when the peer has closed its side: no more data follows. */
  onEnd: (() => void) | undefined;
  /** The connection failed: refused, reset, timed out or unreachable. `onEnd` is not called. */
  onError: ((error: SystemError) => void) | undefined;
  /** Called when `pendingBytes` returns to 0. */
  onDrain: (() => void) | undefined;
  /** Queues all data without blocking. Strings are encoded as UTF-8. Do not modify the array afterwards. */
  write(data: Uint8Array | string): void;
  /** `close(2)`: sends the written data, then end of stream. No more handlers are called. */
  close(): void;
  /** `close(2)` with SO_LINGER 0: the peer gets a reset. No more handlers are called. */
  reset(): void;
  /** Stops the delivery of data to `onData` until {@link resume} (back-pressure). */
  pause(): void;
  /** Resumes the delivery of data after {@link pause}. */
  resume(): void;
}

/** A call to a server, as matched by faults such as `lose-answer`. */
export interface RemoteCall {
  /** `zookeeper`, `hadoop`, `rpc`, or another key of a plugin's `calls`. */
  readonly protocol: string;
  /** The name of the method, such as `setData`. */
  readonly method: string;
  /** The paths or keys that the call refers to. */
  paths(): readonly string[];
  /** The arguments, whose short scalars the sequence diagram shows. A failure report shows those of an `rpc` call. */
  args?(): readonly unknown[];
  /** Likewise, the result in the `reply` that was passed to `CallAttempt.end`. */
  result?(reply: unknown): unknown;
  /** The result of `sys.callOrigin()` when the program made the call. A fault with `in` needs it. */
  readonly origin?: CallOrigin | undefined;
}

/** Where your code makes a call. */
export type CallOrigin = {
  /** The innermost line, such as `server.ts:131`. Empty if it is unknown. */
  readonly place: string;
  /** The named functions that make or await the call, innermost first. */
  readonly functions: readonly string[];
  /** The same line as `place`, with the path of its file. */
  readonly source?: SourceLine;
};

/** A line of your code. */
export type SourceLine = {
  /** The path of the file. */
  readonly file: string;
  /** The line number, starting at 1. */
  readonly line: number;
};

/**
 * How a call ended for its caller. `error`: the server answered with an error. `refused`: the request never reached a
 * server. `lost`: the connection broke after the request was sent.
 */
export type CallOutcome = 'answered' | 'error' | 'refused' | 'lost' | 'timed-out' | 'pending';

/** One attempt at a call, as [the call log](docs/reference/calls.md#the-call-log) records it. */
export interface CallAttempt {
  /** Names the server to which the client is connecting: pass `connection.remote`, or a name with an empty `address`. */
  to(server: SocketAddress): void;
  /** Records that the request has been written to an open connection. */
  sent(server: SocketAddress): void;
  /** Only the first outcome counts. A call that is `lost` before it was sent is recorded as `refused`. */
  end(outcome: Exclude<CallOutcome, 'pending'>, error?: string, reply?: unknown): void;
}

/** A port on which a process accepts connections. */
export interface Listener {
  /** The bound port. If `listen` was given 0, this is the port that was chosen. */
  readonly port: number;
  /** Stops accepting connections. */
  close(): void;
}

export interface Network {
  /** Port 0 selects a free port. @throws SystemError EADDRINUSE, EADDRNOTAVAIL, ENOTFOUND */
  listen(port: number, accept: (connection: Connection) => void, options?: ListenOptions): Listener;
  /**
   * Starts to connect and returns immediately. `host` is a name in `/etc/hosts` or an address. An
   * unknown name fails with ENOTFOUND through `onError`.
   */
  connect(host: string, port: number, options?: SocketConnectOptions): Connection;
  /** Looks up a host name in `/etc/hosts`. A JVM caches the result. @throws SystemError ENOTFOUND */
  resolve(host: string): string;
  /** The TCP sockets of this host, by local port: listening ones first, then connections. */
  sockets(): readonly SocketInfo[];
  /** The PIDs of the processes with a socket on this local port (`/proc/net/tcp`), in ascending order. */
  holders(port: number): readonly number[];
}

export interface SocketInfo {
  /** The state, as `netstat` prints it. */
  readonly state: 'LISTEN' | 'ESTABLISHED';
  readonly local: { readonly address: string; readonly port: number };
  /** Undefined while listening. */
  readonly remote: { readonly address: string; readonly port: number } | undefined;
  /** The process that owns the socket. */
  readonly pid: number;
  /** The maximum number of connections waiting to be accepted; 0 for connected sockets. */
  readonly backlog: number;
}

export interface ListenOptions {
  /** The address to listen on (name or IPv4 address). Default: all addresses of the host. */
  readonly address?: string;
  /** The maximum number of connections waiting to be accepted. Default: 50, as in Java. */
  readonly backlog?: number;
  /**
   * For a port that the real software does not open, but that its simulated Java clients need. `sockets` and `holders`
   * omit it, and this is called when any other program connects.
   */
  readonly onForeignClient?: (() => void) | undefined;
}

export interface SocketConnectOptions {
  /** Time until the connection fails with ETIMEDOUT. Default: about 127 s, as on Linux. */
  readonly timeoutMs?: number;
  /** The configuration property that sets `timeoutMs`, for the trace. */
  readonly timeoutKey?: string;
  /** Skips the lookup of `host` and uses this earlier result. `address` is undefined if that lookup failed. */
  readonly resolved?: { readonly address: string | undefined };
}

// --- disk ----------------------------------------------------------------------------------

/** A file's metadata, as `disk.stat` returns it. */
export interface FileStat {
  /** For a symbolic link, the kind of its target. */
  readonly kind: 'file' | 'directory';
  /** In bytes. */
  readonly size: number;
  /** The modification time on the host's wall clock, in milliseconds. */
  readonly modifiedMs: number;
  /** Whether the file is executable. */
  readonly executable: boolean;
  /** The name of the owning user. */
  readonly owner: string;
  /** The name of the owning group. */
  readonly group: string;
  /** Permission bits, such as `0o644`. */
  readonly mode: number;
}

export interface SymbolicLink {
  /** Absolute, or relative to the directory of the link. */
  readonly target: string;
  /** The modification time on the host's wall clock, in milliseconds. */
  readonly modifiedMs: number;
}

/**
 * The host's file system. Paths are absolute. Reads and writes use the page cache and take no time. `fsync` and
 * `rename` wait in the disk's single queue and complete in a new event, so a crash can interrupt them. Both methods
 * accept a callback, and return a promise if none is given. `kill -9` loses no written data; power loss keeps only a
 * prefix of the unsynced writes.
 */
export interface Disk {
  exists(path: string): boolean;
  /** @throws SystemError ENOENT, ENOTDIR */
  stat(path: string): FileStat;
  /** Returns the names, sorted by code unit. @throws SystemError ENOENT, ENOTDIR */
  list(path: string): string[];
  /** Returns a copy of the file, or of a part of it. @throws SystemError ENOENT, EISDIR */
  read(path: string, offset?: number, length?: number): Uint8Array;
  readText(path: string): string;
  /** Creates or truncates a file. @throws SystemError ENOENT (no such directory), EISDIR, ENOSPC */
  write(path: string, content: Uint8Array | string, options?: WriteOptions): void;
  /** Creates the file if missing. If the disk fills up, writes as much as fits and then throws ENOSPC. */
  append(path: string, content: Uint8Array | string): void;
  /**
   * Declares that an existing file holds no data, like a pid file or a log for people. Failure reports do not list what
   * happens to it. This call changes neither the verdict nor the trace.
   */
  markDisposable?(path: string): void;
  /** Truncates the file to `size`, or extends it with zeros. */
  truncate(path: string, size: number): void;
  /** @throws SystemError EPERM if the file belongs to another user */
  chmod(path: string, mode: number): void;
  /** Only root may change the owner. @throws SystemError EPERM */
  chown(path: string, owner: string, group: string): void;
  mkdir(path: string, options?: { parents?: boolean }): void;
  /** Creates a symbolic link. All calls except `remove` and `rename` follow it. @throws SystemError EEXIST */
  symlink(target: string, path: string): void;
  /** Returns the symbolic link at this path, or undefined if the path is not a link. */
  readLink(path: string): SymbolicLink | undefined;
  /** @throws SystemError ENOENT, ENOTEMPTY, EISDIR */
  remove(path: string, options?: { recursive?: boolean }): void;
  /**
   * Syncs a file to disk. If the call fails, the writes that it should have synced stay readable but never reach the
   * disk, even if a later `fsync` succeeds. After a power loss, the file has old data or zeros in their place, even
   * where later writes survived.
   * @throws SystemError EIO
   */
  fsync(path: string): Promise<void>;
  fsync(path: string, done: (error?: SystemError) => void): void;
  /** Like `fsync`, but also writes the data that an earlier failed `fsync` dropped. It needs no free space. */
  resync(path: string, done: (error?: SystemError) => void): void;
  /** Opens a file for writing, and creates it if it is missing. @throws SystemError EACCES, ENOENT, EISDIR */
  open(path: string): FileHandle;
  /** Renames atomically, replacing the target. The rename is durable once it completes. */
  rename(from: string, to: string): Promise<void>;
  rename(from: string, to: string, done: (error?: SystemError) => void): void;
  /** Returns the free space on the disk. Pass `path` to account for a fault that fills only one directory. */
  freeBytes(path?: string): number;
  /** The size of the file system, including free space. */
  totalBytes(): number;
}

export interface WriteOptions {
  readonly executable?: boolean;
  /**
   * Normally the seed picks how much unsynced data survives a power failure. With this option, none does before the
   * write-back, as with a new file for which ext4 has not allocated blocks yet.
   */
  readonly isDelayed?: boolean;
}

/**
 * An open file. Permissions are checked only when it is opened, and the handle stays valid if the file is renamed or
 * removed. A removed file keeps its space until it is closed or the process exits.
 */
export interface FileHandle {
  /** Replaces the content. @throws SystemError ENOSPC */
  write(content: Uint8Array | string): void;
  /** If the disk fills up, writes as much as fits and then throws ENOSPC. */
  append(content: Uint8Array | string): void;
  truncate(size: number): void;
  /** Waits until all written data is on disk. */
  fsync(): Promise<void>;
  fsync(done: (error?: SystemError) => void): void;
  /** After this, any call except `close` throws EBADF. */
  close(): void;
}

// --- processes -----------------------------------------------------------------------------

/** The name of a signal, without `SIG`. */
export type Signal = 'TERM' | 'KILL' | 'INT' | 'HUP' | 'STOP' | 'CONT';

export interface ExitStatus {
  /** 128 + n after signal n, as in a shell. */
  readonly code: number;
  /** The signal that terminated the process, if any. */
  readonly signal?: Signal;
}

export interface ProcessInfo {
  /** The process ID. */
  readonly pid: number;
  /** The parent's process ID. */
  readonly ppid: number;
  /** Program name, e.g. `QuorumPeerMain`, `bash`, `cat`. */
  readonly program: string;
  /** True if `jps` lists it (as `program`). */
  readonly jvm: boolean;
  /** The command line. */
  readonly argv: readonly string[];
  /** `java` and its options, if the process was started with them. */
  readonly java?: readonly string[];
  /** The class that follows `java`, if it is not `argv[0]`. */
  readonly mainClass?: string;
  /** The time since the process was started. */
  readonly elapsedMs: number;
  /** True while the process is suspended by SIGSTOP. */
  readonly stopped: boolean;
  /** The user that the process runs as. */
  readonly user: string;
}

/** The standard output or standard error of a process. */
export interface OutputStream {
  write(text: string | Uint8Array): void;
  /** Set by a program whose output never ends, such as `tail -f`. */
  endless?: boolean;
}

/** The standard input of a process. */
export interface InputStream {
  /** Returns the next line without its newline, or `undefined` at end of input. */
  readLine(): Promise<string | undefined>;
  /** Reads until end of input. */
  readAll(): Promise<Uint8Array>;
  /** Waits for data, and returns what has arrived. Empty at end of input. */
  readSome(): Promise<Uint8Array>;
  /** Like {@link readAll}, but if the input is endless, returns the data that has arrived so far. */
  readReady(): Promise<Uint8Array>;
  /**
   * Gives back the unused end of what was read, for the next reader of the same file or pipe.
   * A pipe cannot seek, and so loses the `readAheadBytes` that the real program would have buffered.
   */
  unread?(bytes: Uint8Array, readAheadBytes?: number): void;
  /** True if this is a pipe whose writer never finishes, such as `tail -f`. */
  readonly endless: boolean;
  /** True for a terminal, false for files and pipes. */
  readonly interactive: boolean;
}

/** The target of a child's stream: inherited, none, a file, or a pipe. */
export type StreamTarget =
  | 'inherit'
  | 'null'
  | { readonly file: string; readonly append: boolean }
  | { readonly pipe: Pipe }
  | {
      readonly collect: (text: Uint8Array) => void;
      /** True if a script uses the text, as with `$(…)`, and does not just pass it on. */
      readonly isCaptured?: boolean;
    }
  /** The same target as the other stream (`2>&1`). */
  | 'stdout'
  | 'stderr';

export type StreamSource =
  | 'inherit'
  | 'null'
  | { readonly file: string }
  | { readonly text: string | Uint8Array }
  | { readonly pipe: Pipe };

/** A byte pipe between two processes of a host, created by {@link System.pipe}. */
export interface Pipe {
  /** Whether its input is typed by a person. */
  readonly interactive: boolean;
}

/** The environment, directory and streams of a child process. */
export interface SpawnOptions {
  /** Default: the parent's environment. */
  readonly env?: ReadonlyMap<string, string>;
  /** Default: the parent's working directory. */
  readonly cwd?: string;
  /** The source of its standard input. */
  readonly stdin?: StreamSource;
  /** The target of its standard output. */
  readonly stdout?: StreamTarget;
  /** The target of its standard error. */
  readonly stderr?: StreamTarget;
  /** The stream whose file is the child's log. Default: `stdout`. */
  readonly logStream?: 'stdout' | 'stderr';
  /** The user to run the child as. Only a privileged process (root or setuid) may choose another user. */
  readonly user?: string;
  /**
   * The `java` command and its options, as `ps` shows them before the main class. The options have no effect, except
   * for some system properties.
   */
  readonly java?: readonly string[];
  /** With `java`: the class that `ps` and `jps` show in place of `argv[0]`. */
  readonly mainClass?: string;
  /** The child survives its parent and its terminal (`nohup … &`, setsid). */
  readonly detached?: boolean;
  /** While the child is running, it receives all signals sent to its parent, including SIGKILL, as after `exec`. */
  readonly takesSignals?: boolean;
  /**
   * Collects the programs and features that the child or its descendants tried to use, but that are missing on the
   * host.
   */
  readonly missing?: Set<string>;
}

/**
 * What a query shows that may end by itself: a list of `processes`, which tasks leave when they finish; a `job` that has
 * not finished; a `phase` such as safe mode, which ends after a start but lasts if an operator has set it; or, among
 * other things, `progress` such as a decommissioning. `new-job` is reported by the command that submits a job.
 */
export type Transient = 'processes' | 'job' | 'phase' | 'progress' | 'new-job';

/** A process that `sys.spawn` has started. */
export interface Child {
  /** The child's process ID. */
  readonly pid: number;
  /** Resolves when the child has exited. */
  readonly exited: Promise<ExitStatus>;
}

export interface System {
  /** The host on which the process runs. */
  readonly host: HostIdentity;
  /** This process's ID. */
  readonly pid: number;
  /** The parent's process ID. */
  readonly ppid: number;
  /** The name of the user that runs this process. */
  readonly user: string;
  /** `argv[0]` is the command as called, e.g. `/root/zookeeper-3.8.4/bin/zkServer.sh`. */
  readonly argv: readonly string[];
  /** The environment. Children inherit it. */
  readonly env: Map<string, string>;
  /** The working directory, as an absolute path. Assign to it to change directory. */
  cwd: string;

  /** The clocks of the host. */
  readonly clock: Clock;
  /** Sockets and name resolution. */
  readonly net: Network;
  /** The file system of the host. */
  readonly disk: Disk;
  /** Standard input. */
  readonly stdin: InputStream;
  /** Standard output. */
  readonly stdout: OutputStream;
  /** Standard error. */
  readonly stderr: OutputStream;

  /** Sleeps for `ms`, or until `until` settles. For `origin`, see {@link timer}. */
  sleep(ms: number, until?: PromiseLike<unknown>, origin?: TimerOrigin): Promise<void>;
  /** One-shot timer. Pass `origin` for timeouts, but not for ticks and heartbeats. */
  timer(delayMs: number, fire: () => void, origin?: TimerOrigin): Timer;
  /** Runs `task` in a new event at the current time, after the events already due. */
  soon(task: () => void): void;
  /** Creates a promise that the simulator schedules. Use it to `await` a callback-based API. */
  promise<T>(
    start: (resolve: (value: T) => void, reject: (error: Error) => void) => void,
  ): Promise<T>;
  /** Returns a promise that never settles, for the `main` of an event-driven daemon. */
  forever(): Promise<never>;
  /** The random stream for this host, program and label. The same label gives the same stream. */
  random(label: string): Random;
  /** Returns this process's task queue with that name. Use it for background work that must not interleave. */
  thread(name: string): Thread;
  /** Returns this process's lock with that name. Hold it across `await`s, where other handlers could change shared state. */
  lock(name: string): Lock;

  /** Writes a line to stdout. */
  print(text: string): void;
  /** Writes a line to stderr and returns `code`: `return sys.fail(3, 'no leader')`. */
  fail(code: number, text: string): number;
  /** Writes the usage of the command to stderr and returns 2. */
  usage(): number;
  /**
   * Reads a configuration file of the plugin from this disk, with the declared defaults. Durations
   * are in milliseconds. @throws ProgramError
   */
  conf(file: string): Readonly<Record<string, unknown>>;

  /**
   * Adds an event to the trace. `kind` is an event of the plugin, or the full name `plugin/event`. `data` must match
   * the plugin's declaration of the event. `awaits` names the peers that did not respond, such as `m1:8485`. Failure
   * reports look for a fault on those peers.
   */
  observe(kind: string, data?: TraceData, awaits?: readonly string[]): void;
  /**
   * Records in the result that the run has reached a known bug or an unmodelled feature. The run is then UNKNOWN,
   * unless the feature `isMinor`. The trace changes only if it `isRefused`. The result lists each bug or feature once.
   */
  caveat(caveat: Caveat): void;
  /**
   * Records that the program gave up because it reached the limit that this key sets, such as a retry count.
   * `run --why` then tries a higher value. Timers with a `key` are recorded automatically. This call changes neither
   * the verdict nor the trace.
   */
  ranOut(key: string, amount: number): void;
  /**
   * Records in the result that this program was granted a different timeout than it requested. The ZooKeeper client
   * does this for its sessions. This call changes neither the verdict nor the trace.
   */
  reportCapped(capped: CappedTime): void;
  /**
   * Declares that a key has just decided whether these files are synced. If a power failure follows, and the key
   * decides the verdict, a note names it. This call changes neither the verdict nor the trace.
   */
  reportOptionalSync?(sync: OptionalSync): void;
  /**
   * Asks whether the program may sync a file that it has just written, although the real software does not. It may
   * if a built-in stage has started it, unless the disk is isolated. This call does not change the trace.
   */
  requestExtraSync?(): boolean;
  /**
   * Tells `cluster: redundant` which ZooKeeper sessions a daemon relies on. The ZooKeeper client does this. This call
   * does not change the trace.
   */
  reportSession(id: bigint, change: SessionChange): void;
  /**
   * A master calls this when it begins or ceases to count a member as live. `cluster: whole` needs that for each role
   * that `joins` this one. This call does not change the trace. Only a test's own `System` can lack it.
   */
  reportMember?(member: MemberReport): void;
  /**
   * Has the host inspect this daemon's files whenever a command changes them, and publish the result as `damagedFiles`. The
   * daemon itself learns nothing. This call does not change the trace. Only a test's own `System` can lack it.
   */
  inspectFiles?(inspection: FileInspection): void;
  /**
   * A command that declares `isQuery` calls this if it changes something after all, as a client does that reads its
   * requests from stdin. Writing a file or sending a signal says so too. This call does not change the trace.
   */
  reportChange?(): void;
  /** A command that declares `isQuery` calls this if it shows something that ends by itself. This call does not change the trace. */
  reportTransient?(shown: Transient): void;
  /**
   * Records a fact that a strict rule may need. This call does not change the trace.
   * @param step the path of the step that it is about. Default: the scenario
   * @internal
   */
  reportObservation(observation: Observation, step?: string): void;
  /**
   * Adds a message or a lock to the browser's diagram of the hosts. It changes neither the verdict nor
   * the trace. Use it for a few important messages, such as votes.
   */
  show(shown: Shown): void;
  /**
   * Reports that this command has deleted a path in a store such as `hdfs`. Invariants receive the report in an event's
   * `deletion` field, which lets them distinguish a fresh start from data loss. Files on the host's disk need not be
   * reported.
   */
  reportDeletion(store: string, path: string): void;
  /**
   * Sets the role's state, until the next call or the end of the process. `rank` orders candidates
   * in a selector (the leader of the highest epoch wins).
   */
  state(name: string, rank?: number): void;
  /**
   * Publishes the values that the daemon is running with, for `cluster: led` and `cluster: whole`. Omitted fields keep
   * their values. This call does not change the trace. To say why it is waiting, use `publishCondition`.
   */
  publish(values: Published): void;
  /**
   * Registers a read-only view for probes, such as `znode`. `read` runs between events, and may only read the clock and
   * the disk. If `read` uses the clock, a check queries the view again at least every 100 ms.
   */
  expose(view: string, read: (argument: string) => TraceValue): void;
  /** Registers a command that faults can send, such as `expire-session`. The handler runs in a separate event. */
  onCommand(name: string, handler: (argument: TraceValue) => void): void;
  /** Returns the `origin` for a {@link RemoteCall}. Undefined in a built-in program. */
  callOrigin(): CallOrigin | undefined;
  /**
   * A client calls this just before it writes a request to an open connection. A fault may then reset the connection or
   * hold the request.
   */
  beginCall(call: RemoteCall, connection: Connection): void;
  /**
   * A client calls this when it reads a successful response. If it returns false, a fault has dropped the response,
   * and `onError` follows.
   */
  endCall(call: RemoteCall, connection: Connection): boolean;
  /** A client calls this when a program makes a call, and again for each retry. It does not change the trace. */
  logCall(call: RemoteCall): CallAttempt;
  /** Adds an unsolicited server message, such as a watch event, to the call log. */
  logNotification(message: RemoteCall, server: SocketAddress): void;
  /** Whether a plugin's fault has enabled the named fault injection hook of this role. */
  hook(name: string): boolean;
  /** How [the release](docs/reference/releases.md) of this program differs from the modelled one. */
  readonly release: Release;

  /** For a shell, the terminal that it is attached to. Undefined for other programs. */
  readonly terminal: Terminal | undefined;

  /** Calls `handler` instead of terminating the process. Replaces the signal's earlier handler. */
  onSignal(signal: 'TERM' | 'INT' | 'HUP', handler: () => void): void;
  /** When the process resumes after SIGSTOP, calls `handler` with the pause's length before any other code. */
  onPause(handler: (pausedMs: number) => void): void;
  /** Terminates this process. Never returns. */
  exit(code: number): never;
  /**
   * Starts a child. `argv[0]` is a path, or a name that is looked up in the `PATH` of the child's
   * environment. @throws SystemError ENOENT, EACCES, ENOEXEC
   */
  spawn(argv: readonly string[], options?: SpawnOptions): Child;
  /** Starts a simulated program by name, as `java …` or a script does. */
  spawnProgram(program: string, argv: readonly string[], options?: SpawnOptions): Child;
  /** Creates a pipe for the streams of children. */
  pipe(): Pipe;
  /** @throws SystemError ESRCH */
  kill(pid: number, signal: Signal): void;
  /**
   * For a program that represents both a script and its JVM: sets {@link SpawnOptions.java} for this process, unless
   * its parent has already set it.
   */
  setJavaCommand(java: readonly string[]): void;
  /** The processes of this host. */
  processes(): ProcessInfo[];
}

/** A command line typed into a terminal. */
export interface TypedLine {
  /** Identifies the line in its output and completion events. */
  readonly id: number;
  /** One or more lines. Execution stops at the first line that fails. */
  readonly text: string;
  /** The step's `stdin`. */
  readonly stdin: string | undefined;
  /** The step's `env`. */
  readonly env: Readonly<Record<string, string>>;
  /** The step's `dir`. */
  readonly dir: string | undefined;
  /** Whether the step is in a parallel branch. */
  readonly isInBranch?: boolean | undefined;
  /** In a parallel branch: the paths of the step and of its enclosing branches, outermost first. */
  readonly place?: { readonly step: string; readonly branches: readonly string[] } | undefined;
}

/** The terminal, as seen by its shell. */
export interface Terminal {
  /** The name that steps give as `terminal`. */
  readonly name: string;
  /** Waits for the next line that is typed. */
  next(): Promise<TypedLine>;
  /**
   * Reports that one of the line's commands is starting. `prompt` and `text` are echoed before its output.
   * An inner shell passes its own `pid`.
   */
  typed(line: TypedLine, prompt: string, text: string, pid?: number): void;
  /** Reports that the command line has finished. `prompt` is the next prompt to display. */
  ended(line: TypedLine, exitCode: number, prompt: string, hasNewEnvironment?: boolean): void;
  /** Shares the shell's state with commands that parallel branches enter while the shell is busy. */
  share?(state: object): void;
  /**
   * The state passed to `share`. Set only in a process that runs an overlapping command from a parallel branch. That
   * process runs one line against the shared state and exits.
   */
  readonly sharedState?: object | undefined;
  /** Whether another command has run in the same shell during the current line. */
  hasOverlapped?(): boolean;
  /** Waits for a job that an overlapping command has started. Undefined if that process has ended. */
  exitOf?(pid: number): Promise<ExitStatus> | undefined;
}

/** A value in a trace event: plain data with a canonical encoding. */
export type TraceValue = PlainValue;

/** The fields of an event. */
export type TraceData = Readonly<Record<string, TraceValue>>;

/** Returns the recorded line, if it is in the user's code. */
export type LineMark = () => SourceLine | undefined;

/** A program for a host: a daemon (`role`) or a command. */
export interface Program {
  /** The name by which it is started. */
  readonly name: string;
  /** Whether it is a daemon or a command. */
  readonly kind: 'role' | 'command';
  /** True if `jps` lists it. */
  readonly jvm: boolean;
  /** Whether it caches DNS lookups as a JVM does. Default: `jvm`. */
  readonly cachesDns?: boolean;
  /** For a program that represents a script and its JVM: the variables whose values the script passes to `java`. */
  readonly javaVariables?: readonly string[];
  /** The startup time before `main` runs. Each process picks a random value from this range. */
  readonly startup: { readonly minMs: number; readonly maxMs: number };
  /** How long the process outlasts its code after SIGTERM, SIGINT or SIGHUP. */
  readonly exitDelay?: Program['startup'] | undefined;
  /** True if it may start processes as any user, like `sudo`. */
  readonly setuid?: boolean;
  /** The plugin that defines the program. Its name prefixes the program's events. */
  readonly plugin?: string;
  /** True if its code comes from a user's plugin. */
  readonly isUserCode?: boolean;
  /** Returns how an event deviates from its declaration. `name` is the name as written. Not set for built-in programs. */
  readonly checkEvent?:
    | ((name: string, kind: string, data: TraceData) => readonly Observation[])
    | undefined;
  /** True if failure reports show the source line of an uncaught error. */
  readonly keepsCallSites?: boolean;
  /** Finds the current call in the user's code. Not set for built-in programs. */
  readonly callOrigin?: (() => CallOrigin) | undefined;
  /** A faster alternative that records only the line of user code that called the current method. */
  readonly markLine?: (() => LineMark) | undefined;
  /** The release of the software that it simulates. */
  readonly release?: Release;
  /** The synopsis that `sys.usage` prints. */
  readonly usage?: string;
  /** Reads a plugin's configuration file. `read` returns a file's text. @throws ProgramError */
  readonly conf?: (
    file: string,
    read: (path: string) => string | undefined,
  ) => Readonly<Record<string, unknown>>;
  /**
   * Runs in its own process. Returns the exit code, or a promise of it (undefined is 0). It may
   * throw only {@link ProgramError}, which prints its message to stderr and exits with code 1. Any
   * other error is a bug and ends the run.
   */
  main(
    sys: System,
    args: readonly string[],
  ): Promise<number | undefined | void> | number | undefined | void;
}
