/** Follows a log as `tail -f` does: it keeps reading the file even if a scenario removes it. */

import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

const chunk = Buffer.alloc(1 << 16);

export class LogFile {
  private file: number | undefined;
  private unfinished = '';
  private readonly decoder = new StringDecoder();

  /** @param offset the bytes that earlier daemons wrote, as before a reboot */
  constructor(
    private readonly path: string,
    private offset = 0,
  ) {}

  /** Call when a new process starts, since the path may now refer to a different file. */
  reopen(): void {
    if (this.file === undefined) return;
    if (statSync(this.path, { throwIfNoEntry: false })?.ino === fstatSync(this.file).ino) return;
    closeSync(this.file);
    this.file = undefined;
    this.offset = 0;
  }

  /** Where the next line begins. */
  get nextLineByte(): number {
    return Math.max(0, this.offset - Buffer.byteLength(this.unfinished));
  }

  newLines(): string[] {
    try {
      this.file ??= openSync(this.path, 'r');
      for (;;) {
        const size = readSync(this.file, chunk, { position: this.offset });
        if (size === 0) break;
        this.offset += size;
        this.unfinished += this.decoder.write(chunk.subarray(0, size));
      }
    } catch {
      // The process has not created its log yet.
    }

    const lines = this.unfinished.split('\n');
    this.unfinished = lines.pop()!;
    return lines;
  }
}
