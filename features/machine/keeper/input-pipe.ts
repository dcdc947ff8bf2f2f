/**
 * The standard input of a real process. It is a named pipe, because the sockets that Node gives a child cannot be
 * opened as /dev/stdin, and do not tell how much the child has read. That count lets a shell loop get the unread rest.
 */

import { execFile } from 'node:child_process';
import { closeSync, constants, openSync, readSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { toolEnvironment } from './output-pipes.ts';

const { O_NONBLOCK, O_RDONLY, O_WRONLY } = constants;
const WAKE_INTERVAL_MS = 50;
const BUFFER_BYTES = 65_536;

export class InputPipe {
  /** The file descriptor to pass to the child as stdin. */
  readonly descriptor: number;
  /** The keeper's non-blocking read end. `close` drains it to count the bytes that the child has left unread. */
  private readonly ownReader: number;
  private readonly writer: Socket;
  private writtenBytes = 0;
  private waker: NodeJS.Timeout | undefined;

  static async create(path: string, searchPath: string | undefined): Promise<InputPipe> {
    await promisify(execFile)('mkfifo', ['-m', '600', path], { env: toolEnvironment(searchPath) });
    return new InputPipe(path);
  }

  /** In this order, no `open` has to wait for the other end. */
  private constructor(private readonly path: string) {
    this.ownReader = openSync(path, O_RDONLY | O_NONBLOCK);
    this.writer = new Socket({ fd: openSync(path, O_WRONLY | O_NONBLOCK), readable: false });
    this.descriptor = openSync(path, O_RDONLY);
  }

  write(bytes: Buffer, isLast: boolean): void {
    this.writtenBytes += bytes.length;
    this.writer.write(bytes, () => isLast && this.end());
  }

  /** Call it when the process has ended. Returns how many bytes it has read. */
  async close(): Promise<number> {
    const buffer = Buffer.alloc(BUFFER_BYTES);
    let unreadBytes = 0;
    for (;;) {
      const isFlushed = this.writer.destroyed || this.writer.writableLength === 0;
      const count = this.readOwn(buffer);
      unreadBytes += count;
      if (count === 0 && isFlushed) break;
      await setImmediate();
    }

    clearInterval(this.waker);
    this.writer.destroy();
    closeSync(this.ownReader);
    closeSync(this.descriptor);
    rmSync(this.path, { force: true });
    return this.writtenBytes - unreadBytes;
  }

  /**
   * Signals end of input. A process that opens /dev/stdin later would block until there is a writer, so a timer keeps
   * opening and closing the write end.
   */
  private end(): void {
    if (this.writer.destroyed) return;
    this.writer.destroy();
    const wake = () => closeSync(openSync(this.path, O_WRONLY | O_NONBLOCK));
    this.waker = setInterval(wake, WAKE_INTERVAL_MS);
  }

  private readOwn(buffer: Buffer): number {
    try {
      return readSync(this.ownReader, buffer);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return 0;
      throw error;
    }
  }
}
