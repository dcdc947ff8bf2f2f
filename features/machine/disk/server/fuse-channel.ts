/** One FUSE mount and the connection to the kernel. When this process ends, the kernel fails all calls that are left. */

import { spawn } from 'node:child_process';
import { openSync, read, readSync, writev, writevSync } from 'node:fs';
import { constants } from 'node:os';
import { waitForExitError } from '../../tools/exit-error.ts';
import { FUSE_DEVICE } from '../protocol.ts';
import type { ErrorName } from './call-error.ts';
import { EMPTY, FuseRequest, MAX_WRITE_BYTES, type Notice, replyHeader } from './fuse-format.ts';

/** With `default_permissions`, the kernel checks modes itself. `fd` is the descriptor as `mount` inherits it. */
const MOUNT_OPTIONS = 'fd=3,rootmode=40000,user_id=0,group_id=0,default_permissions';
const HEADER_ROOM_BYTES = 4_096;
/** After these, the next request can be read. */
const TRANSIENT_ERRORS: readonly unknown[] = ['ENOENT', 'EINTR', 'EAGAIN'];
const MOUNT_POLL_MS = 2;

export interface RequestHandler {
  handle(request: FuseRequest): void;
  /** Whether a timer or a promise is pending. Otherwise the thread blocks until the next request. */
  readonly needsEventLoop: boolean;
}

export type Replies = Pick<FuseChannel, 'reply' | 'refuse'>;

export class FuseChannel {
  private readonly descriptor = openSync(FUSE_DEVICE, 'r+');
  private readonly buffer = Buffer.alloc(MAX_WRITE_BYTES + HEADER_ROOM_BYTES);
  private isMounted = false;

  /**
   * Requests are served from the start, in case `mount` itself looks at the result.
   * @param hasSeveralUsers admits all users of the namespace, and no process outside of it
   */
  async mount(
    mountPoint: string,
    handler: RequestHandler,
    hasSeveralUsers: boolean,
  ): Promise<void> {
    const flags = hasSeveralUsers ? `${MOUNT_OPTIONS},allow_other` : MOUNT_OPTIONS;
    const options = ['--internal-only', '--no-canonicalize', '--no-mtab', '-o', flags];
    const mounting = spawn('mount', [...options, '-t', 'fuse', 'quorate', mountPoint], {
      stdio: ['ignore', 'ignore', 'pipe', this.descriptor],
    });
    this.serve(handler);

    const why = await waitForExitError(mounting);
    if (why !== undefined) throw new Error(why);
    this.isMounted = true;
  }

  reply(unique: bigint, body: Uint8Array): void {
    this.send(unique, 0, body);
  }

  refuse(unique: bigint, error: ErrorName): void {
    this.send(unique, -constants.errno[error]!, EMPTY);
  }

  notify({ code, body }: Notice): void {
    this.send(0n, code, body);
  }

  /** For a notice that needs the lock of a directory. Its holder may be waiting for a reply from this thread. */
  notifyInBackground({ code, body }: Notice): Promise<void> {
    return new Promise((resolve, reject) =>
      writev(this.descriptor, [replyHeader(0n, code, body.length), body], (error) =>
        error && error.code !== 'ENOENT' ? reject(error) : resolve(),
      ),
    );
  }

  /** Waits for a request in a thread of Node's pool, which leaves the event loop free. */
  private serve(handler: RequestHandler): void {
    const { descriptor, buffer } = this;
    const wasMounted = this.isMounted;
    read(descriptor, buffer, 0, buffer.length, null, (error, length) => {
      if (error?.code === 'EPERM' && !wasMounted)
        return void setTimeout(() => this.serve(handler), MOUNT_POLL_MS);
      if (error && !TRANSIENT_ERRORS.includes(error.code)) throw error;

      if (!error) handler.handle(new FuseRequest(buffer.subarray(0, length)));
      while (this.isMounted && !handler.needsEventLoop) this.serveBlocking(handler);
      this.serve(handler);
    });
  }

  /** Takes half the processor time, since the request need not pass between threads. */
  private serveBlocking(handler: RequestHandler): void {
    const { descriptor, buffer } = this;
    let length: number;
    try {
      length = readSync(descriptor, buffer, 0, buffer.length, null);
    } catch (error) {
      if (TRANSIENT_ERRORS.includes((error as NodeJS.ErrnoException).code)) return;
      throw error;
    }
    handler.handle(new FuseRequest(buffer.subarray(0, length)));
  }

  private send(unique: bigint, status: number, body: Uint8Array): void {
    try {
      writevSync(this.descriptor, [replyHeader(unique, status, body.length), body]);
    } catch (error) {
      // The kernel no longer knows the request, or the inode of a notification.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }
}
