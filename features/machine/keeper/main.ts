/**
 * The keeper: the process that starts, signals and polls the real processes of a run, or of one isolated host. Its
 * arguments are the run's id and its scratch directory.
 *
 * No real process may outlive its run. Exit handlers in Quorate cannot ensure that: if a CI job sends it SIGKILL while
 * a member is paused, no handler runs, and the member keeps its port forever. The keeper is a separate process in its
 * own session, so signals to Quorate's process group miss it. When its IPC channel closes, for whatever reason, `close`
 * kills all processes and removes the directory. Node does not always emit `disconnect`, so a timer checks the channel
 * too. If the keeper itself is killed, `KeeperLink.close` cleans up from the other side.
 *
 * Killing a process group is not enough either, because a daemon can start its own session and lose its parent. Each
 * command gets a marker that its descendants inherit (`marker.ts`). `ProcessTree` finds them by it, and stops them all
 * before killing them, so that none escapes by forking. Without Linux's `/proc`, only the process group is found.
 *
 * Requests run one at a time through `requests`. A signal therefore cannot overtake the start of its process, and each
 * `done` answers the oldest open request. Network calls bypass that queue, since connecting to a paused process can
 * take long. `handle` delays a start until earlier kills are complete, or a restarted member could find its port taken.
 *
 * `reportExit` reports an exit once the descendants have ended, and after a bounded wait for the pipes to drain, so the
 * run sees a crash's last lines before the exit. While a process lives, `OutputForwarder` stops reading its pipes
 * whenever the run has yet to confirm too many earlier lines, so that endless output blocks the process instead of
 * filling memory.
 */

import { once } from 'node:events';
import { existsSync, fchownSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Containers } from './containers.ts';
import { Executions } from './executions.ts';
import { isExiting } from './exiting.ts';
import { HealthMonitor } from './health-monitor.ts';
import { InputPipe } from './input-pipe.ts';
import { markerOfHelper, markerOfProcess } from './marker.ts';
import { answerNetworkCall } from './network-calls.ts';
import type { Execution, NetworkCall } from './network-protocol.ts';
import { OutputForwarder } from './output-forwarder.ts';
import { OutputPipes } from './output-pipes.ts';
import { Poller } from './poller.ts';
import { Probe } from './probe.ts';
import { ProcessTree } from './process-tree.ts';
import type {
  CloseRequest,
  Input,
  InspectRequest,
  KeeperMessage,
  KeeperRequest,
  Launch,
  Poll,
} from './protocol.ts';
import { type Exit, type Shell, spawnShell, statusOf } from './spawn.ts';
import { findUsedPaths } from './used-paths.ts';

/** How long to wait for the last output, in case a process that was not found keeps the pipe open. */
const DRAIN_MS = 1_000;
/** How long a process may seem to be exiting. */
const MAX_EXIT_MS = 1_000;
const CHANNEL_CHECK_MS = 200;
const CANNOT_START = 127;

interface KeptProcess {
  readonly launch: Launch;
  readonly pid: number;
  readonly tree: ProcessTree;
  readonly input: InputPipe | undefined;
  readonly output: OutputForwarder;
  readonly poller: Poller | undefined;
  readonly monitor: HealthMonitor | undefined;
  /** After a signal to end, children may finish their own shutdown although their parent has exited. */
  isStopping: boolean;
}

const [runId = '', root = ''] = process.argv.slice(2);
const processes = new Map<number, KeptProcess>();
const pipes = new OutputPipes(join(root, 'pipes'));
const containers = new Containers();
const executions = new Executions(containers, pipes);
/**
 * The kills in progress. A new process waits for them, since it may need the ports and files of the killed processes.
 */
let kills: Promise<unknown> = Promise.resolve();
/** By id: the reports that are under way, of processes that have exited by themselves. */
const exitReports = new Map<number, Promise<void>>();
let isClosing = false;
let helperCount = 0;

function nextMarker(): string {
  return markerOfHelper(runId, helperCount++);
}

function tell(message: KeeperMessage): void {
  if (process.connected) process.send!(message, () => {});
}

async function handle(request: KeeperRequest | InspectRequest | CloseRequest): Promise<void> {
  if (request.kind === 'close') return close(request.keepsDirectory);
  if (request.kind === 'inspect')
    return tell({ kind: 'done', used: findUsedPaths(request.ids.flatMap(pidsOnMachine)) });

  if (request.kind === 'start') {
    await kills;
    if (!isClosing) await start(request.id, request.launch);
  } else if (request.kind === 'report-exits') await Promise.all(request.ids.map(awaitBegunExit));
  else if (request.kind === 'receipt') processes.get(request.id)?.output.onReceipt();
  else if (request.kind === 'recheck') processes.get(request.id)?.monitor?.recheck(request.number);
  else if (request.kind === 'input') write(processes.get(request.id)?.input, request.input);
  else signal(processes.get(request.id), `SIG${request.signal}`);
  tell({ kind: 'done' });
}

function pidsOnMachine(id: number): number[] {
  const kept = processes.get(id);
  return kept && !kept.launch.container ? kept.tree.find() : [];
}

function write(pipe: InputPipe | undefined, { bytes, isLast }: Input): void {
  pipe?.write(Buffer.from(bytes, 'latin1'), isLast);
}

function signal(target: KeptProcess | undefined, name: NodeJS.Signals): void {
  if (!target) return;
  const { launch, tree } = target;
  const { container, stopsMainProcessOnly } = launch;
  const sent = name === 'SIGTERM' ? (container?.stopSignal ?? name) : name;
  if (name === 'SIGTERM' && stopsMainProcessOnly) {
    if (!container) return tree.signalMain(sent);
    return tree.signalDescendant(container.isMain && container.hasInit ? 2 : 1, sent);
  }

  if (name === 'SIGTERM' || name === 'SIGINT') target.isStopping = true;
  if (name === 'SIGKILL') kills = Promise.all([kills, tree.kill()]);
  else tree.signal(sent);
}

async function start(id: number, launch: Launch): Promise<void> {
  const marker = markerOfProcess(runId, id);
  try {
    mkdirSync(launch.dataDirectory, { recursive: true, mode: 0o700 });
    writeFiles(launch);

    const input =
      launch.input && (await InputPipe.create(join(root, `stdin-${id}`), launch.env.PATH));
    if (launch.input) write(input, launch.input);
    // As its owner, a process can open /dev/stdin again.
    const identity = launch.container?.identity;
    if (input && identity?.amongOthers) fchownSync(input.descriptor, identity.uid, identity.gid);

    const shell = await spawnShell(await containers.wrap(launch), marker, {
      pipes,
      stdin: input?.descriptor,
    });
    if (launch.container?.isMain) containers.onMainStarted(launch.container, shell.child);

    // The process may exit while its probes are being prepared.
    const exit = once(shell.child, 'exit') as Promise<Exit>;
    const { poll, health } = launch;
    const poller = poll && new Poller(await probeOf(launch, poll), poll);
    const check = health?.check && (await probeOf(launch, { ...health.check, command: '' }));
    const monitor = health && new HealthMonitor(health, check);
    const output = new OutputForwarder(shell, (printed) =>
      tell({ kind: 'printed', id, ...printed }),
    );
    processes.set(id, {
      launch,
      input,
      output,
      poller,
      monitor,
      pid: shell.child.pid!,
      tree: new ProcessTree(marker, shell.child.pid),
      isStopping: false,
    });
    watchExit(id, shell, exit);
    void monitor?.run((change) => tell({ kind: 'health', id, ...change }));
    void poller?.run((answer) => tell({ kind: 'polled', id, answer }));
  } catch (error) {
    tell({
      kind: 'printed',
      id,
      stream: 'stderr',
      bytes: Buffer.from(`${error}\n`).toString('latin1'),
    });
    tell({ kind: 'exited', id, code: CANNOT_START });
  }
}

/** The machine fetches a URL, since an image may have no `curl`. */
async function probeOf(
  launch: Launch,
  { command, args }: Pick<Poll, 'command' | 'args'>,
): Promise<Probe> {
  const container = launch.container && { ...launch.container, isMain: false };
  const asking = { ...launch, command, args, container };
  const isOnMachine = container && command !== '';
  const wrapped = isOnMachine
    ? { ...asking, env: { PATH: container.toolPath } }
    : await containers.wrap(asking);
  return new Probe(wrapped, nextMarker(), pipes);
}

async function execute(memberId: number, execution: Execution): Promise<number | undefined> {
  const member = processes.get(memberId);
  return member && executions.run(member.launch, execution, nextMarker());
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

async function awaitBegunExit(id: number): Promise<void> {
  const deadlineMs = performance.now() + MAX_EXIT_MS;
  const isUnderWay = () => {
    const kept = processes.get(id);
    return kept && !kept.isStopping && !exitReports.has(id) && isExiting(kept.pid);
  };

  while (isUnderWay() && performance.now() < deadlineMs) await setTimeout(1);
  await exitReports.get(id);
}

function watchExit(id: number, { stdout, stderr }: Shell, exit: Promise<Exit>): void {
  const closed = Promise.allSettled([once(stdout, 'close'), once(stderr, 'close')]);
  void exit.then(async (ended) => {
    const { isStopping } = processes.get(id)!;
    const report = reportExit(id, ended, closed);
    if (!isStopping) exitReports.set(id, report);
    await report;
    exitReports.delete(id);
  });
}

/** @param closed resolves when its output has ended */
async function reportExit(id: number, exit: Exit, closed: Promise<unknown>): Promise<void> {
  const { tree, input, output, poller, monitor, isStopping } = processes.get(id)!;
  await (isStopping ? tree.untilEmpty() : tree.kill());
  await Promise.all([poller?.stop(), monitor?.stop()]);
  output.drain();
  processes.delete(id);
  await Promise.race([closed, setTimeout(DRAIN_MS)]);
  tell({ kind: 'exited', id, ...statusOf(exit), ...(input && { readBytes: await input.close() }) });
}

async function close(keepsDirectory = false): Promise<void> {
  if (isClosing) return;
  isClosing = true;
  try {
    await Promise.all(
      [...processes.values()].flatMap(({ tree, poller, monitor }) => [
        tree.kill(),
        poller?.stop(),
        monitor?.stop(),
      ]),
    );
    await executions.killAll();
    if (!keepsDirectory) rmSync(root, { recursive: true, force: true });
  } finally {
    process.exit();
  }
}

process.on('uncaughtException', (error) => {
  process.exitCode = 1;
  if (!isClosing) process.stderr.write(`${error}\n`);
});
for (const event of ['disconnect', 'SIGTERM', 'SIGINT', 'SIGHUP', 'uncaughtException'])
  process.on(event, () => close());
// Other users may traverse the root, so that a command can hand its own directory to another user.
mkdirSync(root, { mode: 0o711 });
let requests = Promise.resolve();
process.on('message', (request: KeeperRequest | InspectRequest | NetworkCall, socket) => {
  if (request.kind === 'network') void answerNetworkCall(request, socket, { processes, execute });
  else requests = requests.then(() => handle(request));
});
// Node emits no `disconnect` if the channel closed before this script ran, or closes while a socket is being handed over.
setInterval(() => process.connected || close(), CHANNEL_CHECK_MS);
