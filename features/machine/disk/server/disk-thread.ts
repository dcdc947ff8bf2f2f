/** The thread of the file server that serves one disk: the kernel's requests, and the actions that the run asks for. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import type {
  CutOutcome,
  DiskAction,
  DiskRequest,
  ServerMessage,
  ServerSettings,
} from '../protocol.ts';
import { BlobStore } from './blob-store.ts';
import { FileSystem } from './file-system.ts';
import { FuseChannel, type RequestHandler } from './fuse-channel.ts';
import type { FuseRequest } from './fuse-format.ts';
import { HeldCalls } from './held-calls.ts';
import { HostDisk } from './host-disk.ts';

const WRITE_BACK_INTERVAL_MS = 1_000;
/** A process that keeps calling `msync` must not hold up the run. */
const MAX_COLLECTING_ROUNDS = 200;

export interface ThreadSettings extends ServerSettings {
  readonly host: string;
  readonly mountPoint: string;
}

/** The first message on the port says that the disk is mounted. */
export async function serveDisk(settings: ThreadSettings, port: MessagePort): Promise<void> {
  await new ServedDisk(settings, port).mount();
  port.postMessage('mounted');
}

class ServedDisk implements RequestHandler {
  private readonly channel = new FuseChannel();
  private readonly disk: HostDisk;
  private readonly heldCalls: HeldCalls;
  private readonly fileSystem: FileSystem;
  private unfinishedActions = 0;
  private writtenBackAtMs = 0;

  constructor(
    private readonly settings: ThreadSettings,
    private readonly port: MessagePort,
  ) {
    const { host, mounts } = settings;
    const directory = join(settings.store, host);
    mkdirSync(directory);
    const store = new BlobStore(directory, mounts.length);

    this.disk = new HostDisk(host, settings, store);
    this.disk.isQuick = settings.hasQuickSetup;
    this.heldCalls = new HeldCalls(this.disk.names, this.channel, (call, threadId) =>
      this.tell({ kind: 'held', host, call, threadId }),
    );
    this.fileSystem = new FileSystem(this.disk, this.channel, this.heldCalls, (call) =>
      this.tell({ kind: 'unsupported', host, call }),
    );
  }

  get needsEventLoop(): boolean {
    return this.unfinishedActions > 0 || !this.disk.queue.isIdle || !this.heldCalls.isIdle;
  }

  mount(): Promise<void> {
    this.reportNextWrite();
    this.port.on('message', (request: DiskRequest) => void this.answer(request));
    const { mountPoint, hasSeveralUsers } = this.settings;
    return this.channel.mount(mountPoint, this, hasSeveralUsers);
  }

  /** First catches up on what the event loop would have done while the thread was blocked. */
  handle(request: FuseRequest): void {
    const nowMs = performance.now();
    if (nowMs - this.writtenBackAtMs >= WRITE_BACK_INTERVAL_MS) {
      this.writtenBackAtMs = nowMs;
      this.disk.writeBackDueData();
    }

    for (let next = receiveMessageOnPort(this.port); next; next = receiveMessageOnPort(this.port))
      void this.answer(next.message);

    this.heldCalls.admit(request, this.fileSystem);
  }

  private async answer({ number, action }: DiskRequest): Promise<void> {
    this.unfinishedActions++;
    const outcome = await this.perform(action);
    this.tell({ kind: 'done', number, outcome });
    this.unfinishedActions--;
  }

  private perform(action: DiskAction): Promise<CutOutcome | undefined> | undefined {
    const { disk, fileSystem } = this;
    disk.isQuick = false;
    switch (action.verb) {
      case 'disk':
        return void disk.setFault(action.fault ?? undefined, action.id);
      case 'write-back':
        return void disk.writeBackNow();
      case 'watch':
        return void this.heldCalls.watch(action.calls);
      case 'release':
        return void this.heldCalls.release(action.number);
      case 'settle':
        return this.settle();
      case 'halt':
        return void disk.queue.halt();
      case 'cut':
        return fileSystem.cut(action.tears, action.isSynced);
    }
  }

  private async settle(): Promise<undefined> {
    if (this.fileSystem.hasOpenFiles) await this.collectMappedPages();

    this.disk.writeBackNow();
    this.tell({ kind: 'settled', host: this.settings.host });
    this.reportNextWrite();
  }

  /** `sync` makes the kernel send the changed pages, but newer kernels do not wait for them. A `statfs` queues behind them. */
  private async collectMappedPages(): Promise<void> {
    const { fileSystem, settings } = this;
    const run = (tool: string) =>
      once(spawn(tool, ['-f', settings.mountPoint], { stdio: 'ignore' }), 'exit');
    await run('sync');

    // The kernel queues only a few writes at a time.
    for (let round = 0; round < MAX_COLLECTING_ROUNDS; round++) {
      const countBefore = fileSystem.mappedWriteCount;
      await run('stat');
      if (fileSystem.mappedWriteCount === countBefore) return;
    }
  }

  private reportNextWrite(): void {
    this.disk.onNextWrite = () => this.tell({ kind: 'written', host: this.settings.host });
  }

  private tell(message: ServerMessage): void {
    this.port.postMessage(message);
  }
}
