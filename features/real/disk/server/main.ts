/**
 * The file server: mounts a FUSE file system for each host of a run, and serves them. It runs as root of a user
 * namespace, in a mount namespace of its own, so the machine never sees the mounts.
 *
 * It ends when its IPC channel closes, for whatever reason. The kernel then fails the calls that still wait, so no
 * process stays stuck, and the mounts vanish with the last process of the namespace.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeSync } from 'node:fs';
import type {
  CutOutcome,
  DiskAction,
  DiskRequest,
  ServerMessage,
  ServerSettings,
} from '../protocol.ts';
import { BlobStore } from './blob-store.ts';
import { FileSystem } from './file-system.ts';
import { FuseChannel } from './fuse-channel.ts';
import { HostDisk } from './host-disk.ts';

const CHANNEL_CHECK_MS = 200;
const WRITE_BACK_INTERVAL_MS = 1_000;

interface ServedDisk {
  readonly host: string;
  readonly mountPoint: string;
  readonly disk: HostDisk;
  readonly fileSystem: FileSystem;
}

const settings: ServerSettings = JSON.parse(process.argv[2]!);
const store = new BlobStore(settings.store);

function tell(message: ServerMessage): void {
  if (process.connected) process.send!(message, () => {});
}

async function mountDisk(host: string, mountPoint: string): Promise<ServedDisk> {
  const disk = new HostDisk(host, settings, store);
  const channel = new FuseChannel();
  const fileSystem = new FileSystem(disk, channel, (call) =>
    tell({ kind: 'unsupported', host, call }),
  );
  disk.onNextWrite = () => tell({ kind: 'written', host });

  await channel.mount(mountPoint, (request) => fileSystem.handle(request));
  setInterval(() => disk.writeBackDueData(), WRITE_BACK_INTERVAL_MS);
  return { host, mountPoint, disk, fileSystem };
}

async function settle({ host, mountPoint, disk, fileSystem }: ServedDisk): Promise<undefined> {
  // This makes the kernel send the mapped pages that have changed.
  if (fileSystem.hasOpenFiles)
    await once(spawn('sync', ['-f', mountPoint], { stdio: 'ignore' }), 'exit');

  disk.writeBackNow();
  tell({ kind: 'settled', host });
  disk.onNextWrite = () => tell({ kind: 'written', host });
}

function perform(
  served: ServedDisk,
  action: DiskAction,
): Promise<CutOutcome | undefined> | undefined {
  const { disk, fileSystem } = served;
  switch (action.verb) {
    case 'disk':
      return void disk.setFault(action.fault ?? undefined, action.id);
    case 'write-back':
      return void disk.writeBackNow();
    case 'settle':
      return settle(served);
    case 'halt':
      return void disk.queue.halt();
    case 'cut':
      return fileSystem.cut(action.tears, action.isSynced);
  }
}

async function serve(): Promise<void> {
  const mounting = settings.mounts.map(({ host, mountPoint }) => mountDisk(host, mountPoint));
  const disks = await Promise.all(mounting);

  process.on('message', async ({ number, host, action }: DiskRequest) => {
    const outcome = await perform(disks.find((served) => served.host === host)!, action);
    tell({ kind: 'done', number, outcome });
  });
  tell({ kind: 'ready', pid: process.pid });
}

/** `process.exit` would wait for the threads that read from the kernel, which never return. */
function end(): void {
  process.kill(process.pid, 'SIGKILL');
}

process.on('uncaughtException', (error) => {
  try {
    writeSync(process.stderr.fd, `${error.message}\n`);
  } finally {
    end();
  }
});
process.on('disconnect', end);
// Node emits no `disconnect` if the channel closed before this script ran.
setInterval(() => process.connected || end(), CHANNEL_CHECK_MS);
void serve();
