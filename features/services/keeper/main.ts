/**
 * The keeper: a process in a session of its own, and the parent of all real processes of a run. When its channel to
 * the run closes, for whatever reason, it kills them and removes their directories. Arguments: the run's id and directory.
 */

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { Poller } from './poller.ts';
import { ProcessTree } from './process-tree.ts';
import type { KeeperMessage, KeeperRequest, Launch } from './protocol.ts';
import { spawnShell } from './spawn.ts';

const MAX_LINE_LENGTH = 65_536;
/** How long to wait for the last output, in case a process that was not found keeps the pipe open. */
const DRAIN_MS = 1_000;
const CANNOT_START = 127;

interface Kept {
  readonly launch: Launch;
  readonly tree: ProcessTree;
  readonly poller: Poller | undefined;
  /** After a signal to end, children may finish their own shutdown although their parent has exited. */
  isStopping: boolean;
}

const [run = '', root = ''] = process.argv.slice(2);
const kept = new Map<number, Kept>();
/** A new process waits for these, since it may need their ports and files. */
let kills: Promise<unknown> = Promise.resolve();
let isClosing = false;
let markerCount = 0;

function nextMarker(): string {
  return `${run}/${markerCount++}/`;
}

function tell(message: KeeperMessage): void {
  if (process.connected) process.send!(message, () => {});
}

async function handle(request: KeeperRequest): Promise<void> {
  if (request.kind === 'start') {
    await kills;
    if (!isClosing) await start(request.id, request.launch);
  } else signal(kept.get(request.id), `SIG${request.signal}`);
  tell({ kind: 'done' });
}

function signal(target: Kept | undefined, name: NodeJS.Signals): void {
  if (!target) return;
  const { launch, tree } = target;
  if (name === 'SIGTERM' && launch.stopsMainProcessOnly) return tree.signalMain(name);
  if (name === 'SIGTERM' || name === 'SIGINT') target.isStopping = true;
  if (name === 'SIGKILL') kills = Promise.all([kills, tree.kill()]);
  else tree.signal(name);
}

async function start(id: number, launch: Launch): Promise<void> {
  const marker = nextMarker();
  try {
    writeFiles(launch);
    const child = await spawnShell(launch, marker);
    const poller = launch.poll && new Poller(launch, launch.poll, nextMarker());
    kept.set(id, { launch, poller, tree: new ProcessTree(marker, child.pid), isStopping: false });
    forwardLines(id, 'stdout', child.stdout);
    forwardLines(id, 'stderr', child.stderr);
    void reportExit(id, child);
    void poller?.run((answer) => tell({ kind: 'polled', id, answer }));
  } catch (error) {
    tell({ kind: 'printed', id, stream: 'stderr', lines: [String(error)] });
    tell({ kind: 'exited', id, code: CANNOT_START });
  }
}

function writeFiles({ directory, files, keepsExistingFiles }: Launch): void {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  for (const [name, content] of Object.entries(files)) {
    const path = join(directory, name);
    if (keepsExistingFiles && existsSync(path)) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, { mode: content.startsWith('#!') ? 0o755 : 0o644 });
  }
}

function forwardLines(id: number, stream: 'stdout' | 'stderr', source: Readable): void {
  let unfinished = '';
  const print = (lines: string[]) =>
    lines.length > 0 && tell({ kind: 'printed', id, stream, lines });
  source.setEncoding('utf8');
  source.on('data', (text: string) => {
    const lines = (unfinished + text).split(/\r?\n/);
    unfinished = lines.at(-1)!.length < MAX_LINE_LENGTH ? lines.pop()! : '';
    print(lines);
  });
  source.on('end', () => print(unfinished === '' ? [] : [unfinished]));
}

async function reportExit(id: number, child: ChildProcess): Promise<void> {
  const closed = once(child, 'close');
  const [code, name] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
  const { tree, poller, isStopping } = kept.get(id)!;
  await (isStopping ? tree.untilEmpty() : tree.kill());
  await poller?.stop();
  kept.delete(id);
  await Promise.race([closed, setTimeout(DRAIN_MS)]);
  if (code !== null) tell({ kind: 'exited', id, code });
  else tell({ kind: 'exited', id, code: 128 + constants.signals[name], signal: name.slice(3) });
}

async function close(): Promise<void> {
  if (isClosing) return;
  isClosing = true;
  try {
    await Promise.all(
      [...kept.values()].flatMap(({ tree, poller }) => [tree.kill(), poller?.stop()]),
    );
    rmSync(root, { recursive: true, force: true });
  } finally {
    process.exit();
  }
}

for (const event of ['disconnect', 'SIGTERM', 'SIGINT', 'SIGHUP', 'uncaughtException'])
  process.on(event, close);
// Others may enter it, so that a command can hand its own directory to another user.
mkdirSync(root, { mode: 0o711 });
let requests = Promise.resolve();
process.on('message', (request: KeeperRequest) => {
  requests = requests.then(() => handle(request));
});
if (!process.connected) void close();
