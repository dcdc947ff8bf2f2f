/** The run's handle to a keeper. */

import { type ChildProcess, type SendHandle, type StdioOptions, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { compiledModule } from '../../../core/workers/compiled.ts';
import { waitForExitError } from '../tools/exit-error.ts';
import { loaderVariables } from '../tools/programs.ts';
import { markedProcessId } from './marker.ts';
import type { NetworkAnswer, NetworkCall, NetworkRequest } from './network-protocol.ts';
import { ProcessTree, readProc } from './process-tree.ts';
import type {
  CloseRequest,
  InspectRequest,
  KeeperEvent,
  KeeperMessage,
  KeeperRequest,
  UsedPaths,
} from './protocol.ts';

export type KeeperSpawner = (command: readonly string[], stdio: StdioOptions) => ChildProcess;

export const NO_REMEDY = 'Quorate knows no remedy for this error.';

export function keeperScript(): string {
  return fileURLToPath(compiledModule('features/machine/keeper.cjs'));
}

/** Detached, so that a signal to Quorate's process group does not reach the keeper. */
const spawnDirectly: KeeperSpawner = ([program, ...args], stdio) =>
  spawn(program!, args, { detached: true, env: loaderVariables(), stdio });

/** Undefined if the keeper has ended. */
type CallResult = (NetworkAnswer & { readonly handle: SendHandle }) | undefined;

export class KeeperLink {
  private readonly runId = randomBytes(8).toString('hex');
  /** Contains the scratch directories of the run. */
  readonly directory = join(tmpdir(), `quorate-${this.runId}`);
  /** Resolves when the keeper has ended. */
  readonly ended: Promise<void>;
  /** Resolves with the keeper's error output if it fails. */
  readonly failure: Promise<string | undefined>;
  /** Whether the run has told it to end. */
  isClosed = false;
  private readonly keeper: ChildProcess;
  /** Resolves the pending `request` calls, oldest first. The keeper confirms them in order, so they need no ids. */
  private readonly pendingRequests: ((used: UsedPaths | undefined) => void)[] = [];
  /** The pending network calls, by number. Their answers may come in any order. */
  private readonly openCalls = new Map<number, (result: CallResult) => void>();
  private nextCallNumber = 0;

  constructor(onEvent: (event: KeeperEvent) => void, spawner = spawnDirectly) {
    const command = [process.execPath, keeperScript(), this.runId, this.directory];
    this.keeper = spawner(command, ['ignore', 'ignore', 'pipe', 'ipc']);
    this.keeper.on('message', (message: KeeperMessage, handle) => {
      if (message.kind === 'done') this.pendingRequests.shift()!(message.used);
      else if (message.kind === 'network') this.settle(message.call, { ...message, handle });
      else onEvent(message);
    });

    this.ended = new Promise((resolve) => {
      this.keeper.once('exit', () => resolve()).on('error', () => resolve());
    });
    this.failure = waitForExitError(this.keeper);
    void this.ended.then(() => {
      for (const call of this.openCalls.keys()) this.settle(call, undefined);
    });
  }

  get pid(): number {
    return this.keeper.pid!;
  }

  /** The id of the started process to which a thread of this machine belongs, or from which it descends. */
  processIdOf(threadId: number): number | undefined {
    return markedProcessId(this.runId, (file) => readProc(threadId, file));
  }

  /** Explains an end that the run did not ask for. */
  async endError(): Promise<QuorateError> {
    const why = (await this.failure) ?? 'it received a signal';
    const remedy = /signal|SIGKILL|Killed/.test(why) ? 'Check that nothing kills it.' : NO_REMEDY;
    return new QuorateError('services/keeper-ended', { why, remedy });
  }

  call(request: NetworkRequest, socket?: SendHandle): Promise<CallResult> {
    const call = this.nextCallNumber++;
    return new Promise((resolve) => {
      this.openCalls.set(call, resolve);
      this.keeper.send(
        { kind: 'network', call, request } satisfies NetworkCall,
        socket,
        (error) => {
          if (error) this.settle(call, undefined);
        },
      );
    });
  }

  private settle(call: number, result: CallResult): void {
    this.openCalls.get(call)?.(result);
    this.openCalls.delete(call);
  }

  /** Resolves when the keeper has carried out the request, or has ended. Only `inspect` has a result. */
  request(request: KeeperRequest | InspectRequest): Promise<UsedPaths | undefined> {
    this.keeper.send(request, () => {});
    return Promise.race([
      new Promise<UsedPaths | undefined>((resolve) => this.pendingRequests.push(resolve)),
      this.ended.then(() => undefined),
    ]);
  }

  /** Resolves when no process of the run is left, even if somebody has killed the keeper. Their files stay until `close`. */
  stop(): Promise<void> {
    return this.end({ kind: 'close', keepsDirectory: true });
  }

  /** Like `stop`, and removes the files. */
  async close(): Promise<void> {
    if (!this.isClosed) await this.end({ kind: 'close', keepsDirectory: false });
    await rm(this.directory, { recursive: true, force: true }).catch(() => {});
  }

  private async end(request: CloseRequest): Promise<void> {
    // Node's `disconnect` never completes if it is called while half of a message has been read.
    this.keeper.send(request, () => {});
    this.isClosed = true;
    await this.ended;
    await new ProcessTree(`${this.runId}/`).kill();
  }
}
