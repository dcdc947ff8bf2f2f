/** Isolated disks: the run's handle to its file server (`server/main.ts`), which gives each host a disk. */

import type { ChildProcess, StdioOptions } from 'node:child_process';
import { mkdirSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Note } from '../../../core/result/note.ts';
import { type JudgeSettings, notesOn, type Subject } from '../../../core/rules/judge.ts';
import type { HeldCall } from '../../../core/simulator/host/outside/real-calls.ts';
import { compiledModule } from '../../../core/workers/compiled.ts';
import { createTempDirectory } from '../../../core/workers/temp-directory.ts';
import { MACHINE_RULES } from '../rules/index.ts';
import { waitForExitError } from '../tools/exit-error.ts';
import { loaderAssignments } from '../tools/programs.ts';
import type {
  CutOutcome,
  DiskAction,
  DiskRequest,
  DiskSettings,
  ServerMessage,
  ServerSettings,
} from './protocol.ts';

interface DiskLayout {
  readonly disk: DiskSettings;
  readonly hosts: readonly { readonly name: string }[];
}

/** Starts a command as root of a user namespace. */
export type RootSpawner = (command: readonly string[], stdio: StdioOptions) => ChildProcess;

/**
 * Runs the server, and removes the directory `$0` when that has ended, even if Quorate was killed. This shell is
 * outside the server's mount namespace, so it sees only empty mount points. Its own message about the killed server
 * is dropped.
 */
const CLEANUP_SCRIPT = `
trap : HUP INT TERM PIPE
exec 9>&2 2>/dev/null
(exec "$@" 2>&9 9>&-)
status=$?
rm -rf -- "$0"
exit $status`;

export class IsolatedDisks {
  /** The hosts that have written to their disk since its last `settle`. */
  readonly writtenHosts = new Set<string>();
  /** Resolves if the server ends before `close`. */
  readonly lost: Promise<QuorateError>;
  /** Set if it has. */
  lossError: QuorateError | undefined;
  /** The server's pid. Set by `open`. */
  pid!: number;
  /** The caller, a thread of this machine, waits until `release`. */
  onHeldCall: ((host: string, call: HeldCall, threadId: number) => void) | undefined;
  private readonly hosts: readonly string[];
  private readonly server: ChildProcess;
  /** Resolves with the server's error output when it has ended, and its directory is gone. */
  private readonly ended: Promise<string>;
  private readonly openRequests = new Map<number, (outcome: CutOutcome | undefined) => void>();
  /** The first host that has made each unsupported call. */
  private readonly hostByUnsupportedCall = new Map<string, string>();
  private requestCount = 0;
  private isClosed = false;
  private onReady = () => {};

  /** @throws QuorateError real/no-isolation */
  static async open(
    cluster: DiskLayout,
    seed: number,
    spawnAsRoot: RootSpawner,
    { hasQuickSetup = false, hasSeveralUsers = false } = {},
  ): Promise<IsolatedDisks> {
    const directory = realpathSync(createTempDirectory('disk').path);
    const disks = new IsolatedDisks(
      directory,
      cluster,
      { seed, hasQuickSetup, hasSeveralUsers },
      spawnAsRoot,
    );
    const ready = new Promise<undefined>((resolve) => {
      disks.onReady = () => resolve(undefined);
    });

    const why = await Promise.race([ready, disks.ended]);
    if (why === undefined) return disks;
    disks.removeDirectory();
    throw new QuorateError('real/no-isolation', { why });
  }

  private constructor(
    private readonly directory: string,
    { disk, hosts }: DiskLayout,
    options: Pick<ServerSettings, 'seed' | 'hasQuickSetup' | 'hasSeveralUsers'>,
    spawnAsRoot: RootSpawner,
  ) {
    this.hosts = hosts.map(({ name }) => name);
    const mounts = this.hosts.map((host) => ({ host, mountPoint: this.mountPointOf(host) }));
    const settings: ServerSettings = { ...options, disk, mounts, store: join(directory, 'store') };
    for (const path of [settings.store, ...mounts.map(({ mountPoint }) => mountPoint)])
      mkdirSync(path);

    const command = ['sh', '-c', CLEANUP_SCRIPT, directory, ...serverCommand(settings)];
    this.server = spawnAsRoot(command, ['ignore', 'ignore', 'pipe', 'ipc']);
    this.server.on('message', (message: ServerMessage) => this.onMessage(message));

    this.ended = waitForExitError(this.server).then((why = 'it has exited') => why);
    this.lost = new Promise((resolve) => {
      void this.ended.then((why) => {
        if (this.isClosed) return;
        this.lossError = new QuorateError('real/disk-lost', { why });
        resolve(this.lossError);
      });
    });
  }

  /** The arguments with which `nsenter` lets a command see the disks. */
  get mountNamespace(): string {
    return `--mount=/proc/${this.pid}/ns/mnt`;
  }

  mountPointOf(host: string): string {
    return join(this.directory, `${host}-data`);
  }

  /** The path by which Quorate itself reaches a file on a disk. */
  seenFromOutside(path: string): string {
    return `/proc/${this.pid}/root${path}`;
  }

  /** Resolves with an outcome only for `cut`. @throws QuorateError real/disk-lost */
  async perform(host: string, action: DiskAction): Promise<CutOutcome | undefined> {
    const number = ++this.requestCount;
    const done = new Promise<CutOutcome | undefined>((resolve) =>
      this.openRequests.set(number, resolve),
    );
    this.server.send({ number, host, action } satisfies DiskRequest, () => {});

    const outcome = await Promise.race([done, this.lost]);
    if (outcome instanceof QuorateError) throw outcome;
    return outcome;
  }

  /** Lets a held call go on. A lost server is reported through `lost`. */
  release(host: string, number: number): void {
    this.perform(host, { verb: 'release', number }).catch(() => {});
  }

  /** Writes back what all hosts have written so far. @throws QuorateError real/disk-lost */
  async settleAll(): Promise<void> {
    await Promise.all(this.hosts.map((host) => this.perform(host, { verb: 'settle' })));
  }

  /** Call before the processes are killed at the end, so that none of them hangs in a call. */
  async haltAll(): Promise<void> {
    await Promise.allSettled(this.hosts.map((host) => this.perform(host, { verb: 'halt' })));
  }

  notesOnUnsupportedCalls({
    at,
    waivers,
  }: Pick<Subject, 'at'> & Pick<JudgeSettings, 'waivers'>): Note[] {
    const unsupportedCalls = [...this.hostByUnsupportedCall].map(([call, host]) => ({
      call,
      host,
    }));
    const settings = { waivers, rules: MACHINE_RULES };
    return notesOn({ kind: 'disks-closed', unsupportedCalls }, { title: 'timeline', at }, settings);
  }

  /** Resolves when the server and the data are gone. */
  async close(): Promise<void> {
    this.isClosed = true;
    // Unlike a message, a signal also ends a server that somebody has stopped.
    if (!this.lossError) killIfAlive(this.pid);
    await this.ended;
    // A process that started after a crash of the server may have created its data directory again.
    this.removeDirectory();
  }

  private onMessage(message: ServerMessage): void {
    switch (message.kind) {
      case 'ready':
        this.pid = message.pid;
        return this.onReady();
      case 'done':
        this.openRequests.get(message.number)!(message.outcome);
        return void this.openRequests.delete(message.number);
      case 'written':
        return void this.writtenHosts.add(message.host);
      case 'settled':
        return void this.writtenHosts.delete(message.host);
      case 'held':
        return this.onHeldCall?.(message.host, message.call, message.threadId);
      case 'unsupported':
        if (!this.hostByUnsupportedCall.has(message.call))
          this.hostByUnsupportedCall.set(message.call, message.host);
    }
  }

  private removeDirectory(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

function killIfAlive(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has just ended by itself.
  }
}

function serverCommand(settings: ServerSettings): string[] {
  const script = fileURLToPath(compiledModule('features/machine/disk/server.cjs'));
  // Each mount may block one thread of the pool. libuv's io_uring would instead poll the device before it is mounted.
  const variables = [`UV_THREADPOOL_SIZE=${settings.mounts.length + 1}`, 'UV_USE_IO_URING=0'];

  return [
    ...['unshare', '--mount', 'env', ...loaderAssignments(), ...variables],
    ...[process.execPath, script, JSON.stringify(settings)],
  ];
}
