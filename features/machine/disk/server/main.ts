/**
 * The file server: mounts a FUSE file system for each host of a run, and serves each in a thread of its own. It runs as
 * root of a user namespace, in a mount namespace of its own, so the machine never sees the mounts.
 *
 * It ends when its IPC channel closes, for whatever reason. The kernel then fails the calls that still wait, so no
 * process stays stuck, and the mounts vanish with the last process of the namespace.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeSync } from 'node:fs';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import type { DiskRequest, ServerMessage, ServerSettings } from '../protocol.ts';
import { serveDisk, type ThreadSettings } from './disk-thread.ts';

const CHANNEL_CHECK_MS = 200;

function tell(message: ServerMessage): void {
  if (process.connected) process.send!(message, () => {});
}

/** Resolves when the disk is mounted. */
async function startDisk(settings: ThreadSettings): Promise<void> {
  const { host, mountPoint } = settings;
  const thread = new Worker(process.argv[1]!, { workerData: settings, trackUnmanagedFds: false });
  await once(thread, 'message');

  thread.on('message', tell);
  process.on('message', (request: DiskRequest) => {
    if (request.host !== host) return;
    thread.postMessage(request);
    // A thread that holds a call is not idle.
    if (request.action.verb !== 'release') wake(mountPoint);
  });
}

/**
 * An idle thread is blocked until the kernel has a request for it, and `statfs` always causes one. Another process
 * makes the call: one that is killed while it waits for its own file system can never exit.
 */
function wake(mountPoint: string): void {
  spawn('stat', ['-f', mountPoint], { stdio: 'ignore' });
}

async function serve(): Promise<void> {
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

  const settings: ServerSettings = JSON.parse(process.argv[2]!);
  process.setMaxListeners(0);
  await Promise.all(settings.mounts.map((mount) => startDisk({ ...settings, ...mount })));
  tell({ kind: 'ready', pid: process.pid });
}

/** `process.exit` would wait for the threads that read from the kernel, which never return. */
function end(): void {
  process.kill(process.pid, 'SIGKILL');
}

void (isMainThread ? serve() : serveDisk(workerData, parentPort!));
