/**
 * What the hosts of one real run share: a scratch folder, and a private network namespace with a bridge
 * and no way out. A small process holds both. It reads its input, so it notices the end of Quorate even
 * after `kill -9`, and then removes the folder.
 */

import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { QuorateError } from '../../errors/quorate-error.ts';
import { loginEnvironment } from '../../machine/host.ts';
import { searchPath } from './programs.ts';
import { type Mounts, makeRoot, sandbox } from './sandbox.ts';

export const BRIDGE = 'br0';

/** Hosts get device files from /dev. As it is read-only here, root cannot change their modes. */
const HOLD = `
mount -o remount,bind,ro /dev && ip link add ${BRIDGE} type bridge && ip link set ${BRIDGE} up || exit
echo ready
exec >/dev/null 2>&1
read -r
for _ in 1 2 3 4 5; do rm -rf -- "$0" && break; sleep 0.5; done`;

export interface Sandboxed {
  /** The host name, and the name of its scratch folder. */
  readonly name: string;
  readonly readable: Mounts;
  readonly writable?: Mounts;
  readonly command: readonly string[];
}

export class Enclosure {
  private readonly roots = new Map<string, string>();

  private constructor(
    private readonly holder: ChildProcess,
    private readonly folder: string,
  ) {}

  /** @throws QuorateError real/no-isolation */
  static async open(): Promise<Enclosure> {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-real-'));
    const namespaces = ['--user', '--map-root-user', '--net', '--mount'];
    const holder = start('unshare', [...namespaces, 'bash', '-c', HOLD, folder], 'pipe');
    const ready = once(holder.stdout!, 'data').then(() => undefined);
    const why = await Promise.race([ready, failureOf(holder)]);
    if (why === undefined) return new Enclosure(holder, folder);
    rmSync(folder, { recursive: true, force: true });
    throw new QuorateError('real/no-isolation', { why });
  }

  /**
   * Runs a tool for networks: where the bridge is, or in the network namespace of the process `pid`.
   * @throws QuorateError real/no-isolation
   */
  async configure(command: readonly string[], input: string, pid = this.holder.pid): Promise<void> {
    const tool = this.enter([`--net=/proc/${pid}/ns/net`, ...command], 'pipe');
    tool.stdin!.on('error', () => {}).end(input);
    const why = await failureOf(tool);
    if (why !== undefined) throw new QuorateError('real/no-isolation', { why });
  }

  /** Starts a command in a sandbox. Bubblewrap writes the pid of the sandbox to descriptor 3. */
  start({ name, readable, writable, command }: Sandboxed): ChildProcess {
    const walls = sandbox(this.rootOf(name), name, readable, writable);
    const variables = [...loginEnvironment(name)].flatMap((pair) => ['--setenv', ...pair]);
    const own = `/proc/${this.holder.pid}/ns`;
    const bwrap = ['bwrap', '--info-fd', '3', ...walls, ...variables, ...command];
    const stdio: StdioOptions = ['pipe', 'pipe', 'pipe', 'pipe'];
    return this.enter([`--net=${own}/net`, `--mount=${own}/mnt`, ...bwrap], stdio);
  }

  /** Runs a command in a sandbox to its end. @returns why it failed, if it did */
  run(sandboxed: Sandboxed): Promise<string | undefined> {
    const child = this.start(sandboxed);
    child.stdout!.resume();
    child.stdin!.end();
    return failureOf(child);
  }

  /** Call it when the sandboxes have ended. */
  async close(): Promise<void> {
    const { holder } = this;
    holder.stdin!.end();
    if (holder.exitCode === null && holder.signalCode === null) await once(holder, 'exit');
  }

  private rootOf(name: string): string {
    const root = this.roots.get(name) ?? join(this.folder, `${this.roots.size + 1}`);
    if (!this.roots.has(name)) makeRoot(root);
    this.roots.set(name, root);
    return root;
  }

  private enter(words: readonly string[], stdio: StdioOptions): ChildProcess {
    const user = [`--user=/proc/${this.holder.pid}/ns/user`, '--preserve-credentials'];
    return start('nsenter', [...user, ...words], stdio);
  }
}

/** Without the user's environment, and apart from the terminal: Ctrl-C is for Quorate alone. */
function start(program: string, words: readonly string[], stdio: StdioOptions): ChildProcess {
  return spawn(program, words, { stdio, detached: true, cwd: '/', env: { PATH: searchPath() } });
}

/** Resolves at the end of a process: with its last complaints, or undefined if it succeeded. */
export function failureOf(child: ChildProcess): Promise<string | undefined> {
  let said = '';
  child.stderr!.on('data', (bytes) => {
    said = `${said}${bytes}`.slice(-2_000);
  });
  return new Promise((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('close', (code, signal) => {
      resolve(code === 0 ? undefined : said.trim() || `it ended with ${signal ?? code}`);
    });
  });
}
