/** Finds the daemons of a real host in /proc, and reports their starts, pauses, exits and log output. */

import { readdirSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { readTextIfExists } from './files.ts';
import { LogFile } from './log-file.ts';
import { SANDBOX_PATHS, type SendReport } from './protocol.ts';

/** How long the launcher of a daemon may take to write its exit code. */
const EXIT_CODE_TIMEOUT_MS = 300;
const SIGNAL_TIMEOUT_MS = 5_000;
const KILLED_EXIT_CODE = 137;
/** JVM exit code -> the signal that caused the exit. */
const SIGNALS: Readonly<Record<number, string>> = {
  129: 'HUP',
  130: 'INT',
  137: 'KILL',
  143: 'TERM',
};

interface Daemon {
  readonly pid: number;
  readonly program: string;
  readonly log: LogFile;
  stopped: boolean;
  killed?: boolean;
  goneAtMs?: number;
}

export class DaemonMonitor {
  roles: readonly string[] = [];
  private readonly living = new Map<number, Daemon>();
  /** Open log files, keyed by path so that a restarted daemon's log is not read from the beginning again. */
  private readonly logs = new Map<string, LogFile>();
  private readonly lastLogs = new Map<string, string>();

  constructor(private readonly sendReport: SendReport) {}

  /** Returns the pid of the program's running process, and the log path of its most recent process. */
  find(program: string): { readonly pid: number | undefined; readonly log: string | undefined } {
    const running = [...this.living.values()].find((daemon) => daemon.program === program);
    return { pid: running?.pid, log: this.lastLogs.get(program) };
  }

  poll(): void {
    for (const daemon of this.living.values()) this.pollDaemon(daemon);
    for (const name of readdirSync('/proc')) {
      if (/^\d+$/.test(name) && !this.living.has(Number(name))) this.discover(Number(name));
    }
  }

  /** Sends a signal. For KILL, STOP and CONT, resolves when the effect has been reported. */
  async signal(pid: number, signal: string): Promise<void> {
    try {
      process.kill(pid, `SIG${signal}`);
    } catch {
      // The process has just exited. The next poll reports that.
    }

    const daemon = this.living.get(pid);
    if (!daemon || !['KILL', 'STOP', 'CONT'].includes(signal)) return;

    daemon.killed = signal === 'KILL';
    const isDone = () =>
      !this.living.has(pid) || (!daemon.killed && daemon.stopped === (signal === 'STOP'));
    for (const deadlineMs = Date.now() + SIGNAL_TIMEOUT_MS; !isDone() && Date.now() < deadlineMs;) {
      await setTimeout(5);
      this.pollDaemon(daemon);
    }
  }

  private discover(pid: number): void {
    const status = statusOf(pid);
    // Skip a JVM's child processes, which look like a second JVM between `fork` and `exec`.
    if (status?.name !== 'java' || this.living.has(status.ppid)) return;

    const argv = (readTextIfExists(`/proc/${pid}/cmdline`) ?? '').split('\0');
    const program = this.roles.find((role) => argv.some((word) => isClass(word, role)));
    const path = propertyIn(argv, 'quorate.log');
    // Skip a JVM without a log file: it is a tool that shares a daemon's main class, such as `hdfs namenode -format`.
    if (program === undefined || path === undefined) return;

    const log =
      this.logs.get(path) ?? new LogFile(path, Number(propertyIn(argv, 'quorate.offset') ?? 0));
    this.logs.set(path, log);
    this.lastLogs.set(program, path);
    log.reopen();
    this.living.set(pid, { pid, program, log, stopped: false });

    const data = { program, role: true, jvm: true, ppid: 1, argv: [program], terminal: '' };
    this.sendReport({ kind: EVENT_KIND.started, data, pid });
  }

  private pollDaemon(daemon: Daemon): void {
    const { pid } = daemon;
    if (!this.living.has(pid)) return;
    const state = statusOf(pid)?.state;
    const fromByte = daemon.log.nextLineByte;
    const lines = daemon.log.newLines();
    if (lines.length > 0)
      this.sendReport({ pid, lines, fromByte, toByte: daemon.log.nextLineByte });

    const isZombie = state === 'Z';
    if (state === undefined || isZombie) return this.reportExit(daemon, isZombie);

    const isStopped = state === 'T';
    if (daemon.stopped === isStopped) return;
    daemon.stopped = isStopped;
    const kind = daemon.stopped ? EVENT_KIND.stopped : EVENT_KIND.continued;
    this.sendReport({ kind, data: { program: daemon.program }, pid });
  }

  /**
   * Called on each poll once the process has ended. The daemon stays in `living` until it is reaped and its launcher
   * has written the exit code, or until those waits time out. A missing exit code is reported as 0.
   */
  private reportExit(daemon: Daemon, isZombie: boolean): void {
    const { pid, program, killed } = daemon;
    const file = `${SANDBOX_PATHS.run}/exits/${pid}`;
    const exitText = killed ? `${KILLED_EXIT_CODE}` : readTextIfExists(file);
    daemon.goneAtMs ??= Date.now();
    // Start scripts mistake a zombie for a running daemon, so wait until it is reaped.
    if (isZombie && Date.now() - daemon.goneAtMs < SIGNAL_TIMEOUT_MS) return;
    if (!exitText && Date.now() - daemon.goneAtMs < EXIT_CODE_TIMEOUT_MS) return;
    rmSync(file, { force: true });
    this.living.delete(pid);
    const code = Number(exitText || 0);
    const data = { program, code, signal: SIGNALS[code] ?? '' };
    this.sendReport({ kind: EVENT_KIND.exited, data, pid });
  }
}

function propertyIn(argv: readonly string[], name: string): string | undefined {
  const prefix = `-D${name}=`;
  return argv.find((word) => word.startsWith(prefix))?.slice(prefix.length);
}

function isClass(word: string, role: string): boolean {
  return word.endsWith(`.${role}`) && /^[\w.]+$/.test(word);
}

interface ProcessStatus {
  readonly name: string;
  /** The state letter in `/proc/PID/stat`, such as `T` (stopped by a signal) or `Z` (zombie). */
  readonly state: string;
  readonly ppid: number;
  readonly group: number;
}

export function statusOf(pid: number): ProcessStatus | undefined {
  const [, name, state = '', ppid, group] =
    /^\d+ \((.*)\) (\S) (\d+) (\d+)/.exec(readTextIfExists(`/proc/${pid}/stat`) ?? '') ?? [];
  return name === undefined ? undefined : { name, state, ppid: Number(ppid), group: Number(group) };
}
