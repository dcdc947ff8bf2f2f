/**
 * The isolation that the hosts of a real run share: a scratch folder, and a private network namespace
 * with a bridge and no uplink. A small holder process owns both. It removes the folder when its stdin
 * closes, which happens even if Quorate is killed.
 */

import { type ChildProcess, execFileSync, type StdioOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { loginEnvironment } from '../../../core/simulator/host/host.ts';
import { createTempDirectory } from '../../../core/workers/temp-directory.ts';
import { waitForExitError } from '../tools/exit-error.ts';
import { searchPath } from '../tools/programs.ts';
import { applyIdMaps, type IdMaps, idCountOf } from './id-ranges.ts';
import { type Mounts, makeRoot, sandboxArguments } from './sandbox.ts';

export const BRIDGE = 'br0';
const NAMESPACES = ['--user', '--net', '--mount'];
/** The descriptor on which Bubblewrap describes a host's sandbox. */
export const SANDBOX_INFO_FD = 3;

/**
 * The script of the holder process. /dev is read-only, so that root on a host cannot change device
 * modes.
 *
 * `$0` is the scratch directory. `read` blocks until stdin closes, and the lines after it clean up.
 */
const HOLDER_SCRIPT = `
mount -o remount,bind,ro /dev && ip link add ${BRIDGE} type bridge && ip link set ${BRIDGE} up || exit
echo ready
exec >/dev/null 2>&1
read -r
umount --recursive --lazy "$0"/*
for _ in 1 2 3 4 5; do rm -rf -- "$0" && break; sleep 0.5; done`;

/** Waits in a new user namespace until that has its ids. The `exec` then gives it the capabilities of root. */
const AWAIT_IDS_SCRIPT = 'echo; read -r _ && exec "$@"';

export interface SandboxCommand {
  /** The host name, and the name of its scratch folder. */
  readonly name: string;
  readonly readable: Mounts;
  readonly writable?: Mounts;
  readonly command: readonly string[];
}

export class IsolatedNetwork {
  private readonly roots = new Map<string, string>();
  /** The process whose mounts the sandboxes see, if that is not the holder. */
  private mountOwner: number | undefined;

  private constructor(
    private readonly holder: ChildProcess,
    readonly directory: string,
    /** How many user and group ids there are, from 0 on. */
    readonly idCount: number,
  ) {}

  /**
   * @param idMaps if they cannot be applied, the user's own id is the only one
   * @throws QuorateError real/no-isolation
   */
  static async open(idMaps?: IdMaps): Promise<IsolatedNetwork> {
    const directory = realpathSync(createTempDirectory('real').path);
    const command = ['bash', '--norc', '-c', HOLDER_SCRIPT, directory];
    const withIds = idMaps && (await spawnWithIds(command, idMaps));
    const holder =
      withIds ?? spawnDetached('unshare', [...NAMESPACES, '--map-root-user', ...command], 'pipe');

    const ready = once(holder.stdout!, 'data').then(() => undefined);
    const why = await Promise.race([ready, waitForExitError(holder)]);
    if (why === undefined)
      return new IsolatedNetwork(holder, directory, withIds ? idCountOf(idMaps) : 1);
    rmSync(directory, { recursive: true, force: true });
    throw new QuorateError('real/no-isolation', { why });
  }

  /**
   * Runs a network tool in the network namespace of process `pid`; by default, in the bridge's namespace.
   * @throws QuorateError real/no-isolation
   */
  async configure(command: readonly string[], input: string, pid = this.holder.pid): Promise<void> {
    const tool = this.enter([`--net=/proc/${pid}/ns/net`, ...command], 'pipe');
    tool.stdin!.on('error', () => {}).end(input);
    const why = await waitForExitError(tool);
    if (why !== undefined) throw new QuorateError('real/no-isolation', { why });
  }

  /** Returns the output of a command that runs as root of the user namespace, and so can read the files of all its users. */
  outputOf(args: readonly string[]): string {
    const options = { cwd: '/', env: { PATH: searchPath() }, maxBuffer: Infinity };
    return execFileSync('nsenter', [...this.userOptions, ...args], {
      ...options,
      stdio: 'pipe',
    }).toString();
  }

  /** Runs a script of `mount` commands in the private namespace. @throws QuorateError real/no-isolation */
  async mount(script: string, args: readonly string[]): Promise<void> {
    const tool = this.enter(
      [this.mountNamespace, 'bash', '--norc', '-c', script, 'mount', ...args],
      'pipe',
    );
    const why = await waitForExitError(tool);
    if (why !== undefined) throw new QuorateError('real/no-isolation', { why });
  }

  /** The path by which Quorate itself reaches a folder with the mounts of the private namespace. */
  seenFromOutside(path: string): string {
    return `/proc/${this.mountOwner ?? this.holder.pid}/root${path}`;
  }

  /** The argument with which `nsenter` lets a command see the mounts of the sandboxes. */
  get mountNamespace(): string {
    return `--mount=/proc/${this.mountOwner ?? this.holder.pid}/ns/mnt`;
  }

  /**
   * Puts the roots of these sandboxes on the mounts of another process, which was started in `mountNamespace`.
   * @param roots the mount point for each name
   */
  adoptRoots(pid: number, roots: ReadonlyMap<string, string>): void {
    this.mountOwner = pid;
    for (const [name, root] of roots) {
      makeRoot(this.seenFromOutside(root));
      this.roots.set(name, root);
    }
  }

  /** Starts a command in a sandbox. Bubblewrap writes the pid of the sandbox to descriptor 3. */
  start({ name, readable, writable, command }: SandboxCommand): ChildProcess {
    const sandboxArgs = sandboxArguments(this.rootOf(name), name, readable, writable);
    const variables = [...loginEnvironment(name)].flatMap((pair) => ['--setenv', ...pair]);
    const network = `--net=/proc/${this.holder.pid}/ns/net`;
    const bwrap = [
      'bwrap',
      '--info-fd',
      `${SANDBOX_INFO_FD}`,
      ...sandboxArgs,
      ...variables,
      ...command,
    ];
    const stdio: StdioOptions = ['pipe', 'pipe', 'pipe', 'pipe'];
    return this.enter([network, this.mountNamespace, ...bwrap], stdio);
  }

  /** Runs a command in a sandbox until it exits. Returns the reason if it failed. */
  run(sandboxed: SandboxCommand): Promise<string | undefined> {
    const child = this.start(sandboxed);
    child.stdout!.resume();
    child.stdin!.end();
    return waitForExitError(child);
  }

  /** Call only after all sandboxes have exited. */
  async close(): Promise<void> {
    const { holder } = this;
    holder.stdin!.end();
    if (holder.exitCode === null && holder.signalCode === null) await once(holder, 'exit');
  }

  /** The scratch folder that is `/` in the sandbox of this name. */
  rootOf(name: string): string {
    const root = this.roots.get(name) ?? join(this.directory, `${this.roots.size + 1}`);
    if (!this.roots.has(name)) makeRoot(root);
    this.roots.set(name, root);
    return root;
  }

  /** Runs `nsenter` with these arguments, as root of the private user namespace. */
  enter(args: readonly string[], stdio: StdioOptions): ChildProcess {
    return spawnDetached('nsenter', [...this.userOptions, ...args], stdio);
  }

  private get userOptions(): string[] {
    return [`--user=/proc/${this.holder.pid}/ns/user`, '--preserve-credentials'];
  }
}

/** Undefined if the namespaces or the ids are refused. */
async function spawnWithIds(
  command: readonly string[],
  idMaps: IdMaps,
): Promise<ChildProcess | undefined> {
  const args = [...NAMESPACES, 'sh', '-c', AWAIT_IDS_SCRIPT, 'sh', ...command];
  const child = spawnDetached('unshare', args, 'pipe');
  child.stdin!.on('error', () => {});

  const isWaiting = once(child.stdout!, 'data').then(() => true);
  const hasEnded = waitForExitError(child).then(() => false);
  if ((await Promise.race([isWaiting, hasEnded])) && (await applyIdMaps(child.pid!, idMaps))) {
    child.stdin!.write('\n');
    return child;
  }

  child.stdin!.end();
  return undefined;
}

/** Spawns a program without the user's environment. It is detached, so that Ctrl-C reaches only Quorate. */
export function spawnDetached(
  program: string,
  args: readonly string[],
  stdio: StdioOptions,
): ChildProcess {
  return spawn(program, args, { stdio, detached: true, cwd: '/', env: { PATH: searchPath() } });
}
