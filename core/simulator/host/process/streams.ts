/** Standard streams and pipes. A write to a pipe wakes the reader in a separate event. */

import { assert } from '../../kernel/assert.ts';
import { immutableCopy, isZeros } from '../../kernel/zeros.ts';
import type { HeldFile } from '../disk/held-file.ts';
import { type InputStream, type OutputStream, type Pipe, SystemError } from '../system.ts';
import type { FileLock } from './file-lock.ts';
import type { Process, WatchedOutput } from './process.ts';

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

/** What a pipe of Linux holds before its writer has to wait. */
const PIPE_BYTES = 65_536;
/** A write this soon after the reader's exit is a race, which the writer usually wins on a real host. */
const BROKEN_PIPE_GRACE_MICROS = 10_000;

/** What a file descriptor refers to. Processes that share it also share its offset. */
export interface OpenFile {
  readonly sink?: Sink | undefined;
  readonly source?: Source | undefined;
  /** Set for a file on the disk: the name under which it was opened. */
  readonly path?: string | undefined;
  /** Set for a file or directory that was opened as a descriptor above 2. */
  readonly lock?: FileLock | undefined;
}

export interface Sink extends WatchedOutput {
  write(data: string | Uint8Array): void;
  close(): void;
  endless?: boolean;
  /** Set if the stream goes to a file. */
  readonly held?: HeldFile;
  /** Set if the stream goes to a command substitution. */
  readonly isCaptured?: boolean;
}

export const NULL_SINK: Sink = { write: () => {}, close: () => {} };

export interface Source {
  readonly interactive: boolean;
  /** Returns the available data, which must not be modified, or `undefined` at the end. */
  take(): Uint8Array | undefined;
  /** Puts back the end of what a reader has taken, if it has not used that. */
  unread?(bytes: Uint8Array): void;
  /** Calls `ready` once, when more data arrives or the stream ends. */
  onReady(ready: () => void, reader: Process): void;
  readonly endless?: boolean;
}

/** Whether a source is the terminal, or the pipe with which `timeout` stands in for it. */
export function isKeyboard(source: Source): boolean {
  return source.interactive || (source instanceof BytePipe && !source.hasHadWriter);
}

export function textSource(text: string | Uint8Array): Source {
  let left: Uint8Array | undefined = toBytes(text);
  return {
    interactive: false,
    take() {
      const taken = left;
      left = undefined;
      return taken;
    },
    unread(bytes) {
      if (bytes.length > 0) left = bytes;
    },
    onReady: (ready) => ready(),
  };
}

/** Reads a file as it is at each moment, so that a reader sees what is appended or truncated after the opening. */
export function fileSource({ file }: HeldFile): Source {
  let offset = 0;
  let left: Uint8Array | undefined;
  return {
    interactive: false,
    take() {
      const taken = left ?? (offset < file.size ? file.read(offset) : undefined);
      left = undefined;
      offset += taken?.length ?? 0;
      return taken;
    },
    unread(bytes) {
      offset -= bytes.length;
      if (bytes.length > 0) left = bytes;
    },
    onReady: (ready) => ready(),
  };
}

/** A byte pipe with any number of writers and readers. Writers never wait. */
export class BytePipe implements Sink, Source, Pipe {
  readonly interactive = false;
  endless = false;
  private parts: Uint8Array[] = [];
  private writers = 0;
  private opened = false;
  private readonly waiting: (() => void)[] = [];
  protected readers = 0;
  private abandonedMicros: number | undefined;

  get hasHadWriter(): boolean {
    return this.opened;
  }

  /** Whether all writers have closed it. */
  get hasEnded(): boolean {
    return this.opened && this.writers === 0;
  }

  /** Whether it holds more than a real pipe could, so that a real writer would still be waiting. */
  get isOverfull(): boolean {
    return this.parts.reduce((sum, part) => sum + part.length, 0) > PIPE_BYTES;
  }

  /** Whether a write now raises SIGPIPE. */
  isBroken(nowMicros: number): boolean {
    const { readers, abandonedMicros = nowMicros } = this;
    return readers === 0 && nowMicros - abandonedMicros > BROKEN_PIPE_GRACE_MICROS;
  }

  addReader(): void {
    this.readers++;
  }

  removeReader(nowMicros: number): void {
    this.readers--;
    this.abandonedMicros = nowMicros;
  }

  addWriter(): void {
    this.writers++;
    this.opened = true;
  }

  write(data: string | Uint8Array): void {
    this.parts.push(toBytes(data));
    this.signal();
  }

  unread(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    this.parts.unshift(bytes);
    this.signal();
  }

  close(): void {
    assert(this.writers > 0, 'each writer closes a pipe once');
    this.writers--;
    if (this.writers === 0) this.signal();
  }

  take(): Uint8Array | undefined {
    if (this.parts.length > 0) return concatBytes(this.parts.splice(0));
    return this.hasEnded ? undefined : new Uint8Array(0);
  }

  onReady(ready: () => void): void {
    if (this.parts.length > 0 || this.hasEnded) ready();
    else this.waiting.push(ready);
  }

  private signal(): void {
    for (const ready of this.waiting.splice(0)) ready();
  }
}

export class ProcessInput implements InputStream {
  private buffered: Uint8Array = new Uint8Array(0);
  private ended = false;
  /** Whether the source probably still has what `unread` gave back, so that there is no need to wait. */
  private hasGivenBack = false;

  /** @param until returns a promise, scheduled by the simulator, that resolves when `wait` calls `ready` */
  constructor(
    private readonly process: Process,
    private readonly source: Source,
    private readonly until: (wait: (ready: () => void) => void) => Promise<void>,
  ) {}

  get interactive(): boolean {
    return this.source.interactive;
  }

  async readLine(): Promise<string | undefined> {
    this.process.enterSyscall('read');
    for (;;) {
      const newline = this.buffered.indexOf(10);
      if (newline >= 0 || this.ended) this.process.leaveSyscall('read');
      if (newline >= 0) {
        const line = fromUtf8.decode(this.buffered.subarray(0, newline));
        this.buffered = this.buffered.slice(newline + 1);
        return line;
      }
      if (this.ended) return this.rest();
      this.buffered = joinBytes([this.buffered, await this.next()]);
    }
  }

  get endless(): boolean {
    return this.source.endless === true && !this.ended;
  }

  readAll(): Promise<Uint8Array> {
    return this.readUntil(() => this.ended);
  }

  readSome(): Promise<Uint8Array> {
    return this.readUntil((hasData) => this.ended || hasData);
  }

  readReady(): Promise<Uint8Array> {
    return this.readUntil((hasData) => this.ended || (this.endless && hasData));
  }

  unread(unused: Uint8Array, readAheadBytes = 0): void {
    const bytes = this.source instanceof BytePipe ? unused.subarray(readAheadBytes) : unused;
    if (bytes.length === 0) return;
    const unread = concatBytes(this.buffered.length > 0 ? [bytes, this.buffered] : [bytes]);
    if (this.interactive || !this.source.unread) {
      this.buffered = unread;
      return;
    }

    this.source.unread(unread);
    this.buffered = new Uint8Array(0);
    this.ended = false;
    this.hasGivenBack = true;
  }

  private async readUntil(isEnough: (hasData: boolean) => boolean): Promise<Uint8Array> {
    this.process.enterSyscall('read');
    const parts = [this.buffered];
    for (let { length } = this.buffered; !isEnough(length > 0); length += parts.at(-1)!.length) {
      parts.push(await this.next());
    }
    this.process.leaveSyscall('read');
    this.ended &&= !this.interactive;
    this.buffered = new Uint8Array(0);
    return joinBytes(parts);
  }

  private rest(): string | undefined {
    // On a terminal, more input may follow Ctrl-D, so EOF is final only for non-interactive input.
    this.ended = !this.interactive;
    if (this.buffered.length === 0) return undefined;
    const line = fromUtf8.decode(this.buffered);
    this.buffered = new Uint8Array(0);
    return line;
  }

  private async next(): Promise<Uint8Array> {
    if (!this.hasGivenBack) await this.until((ready) => this.source.onReady(ready, this.process));
    this.hasGivenBack = false;
    const taken = this.source.take();
    if (taken === undefined) this.ended = true;
    return taken ?? new Uint8Array(0);
  }
}

export class ProcessOutput implements OutputStream {
  constructor(
    private readonly process: Process,
    readonly sink: Sink,
    private readonly isStderr = false,
    /** Ends the process if nothing reads the pipe any more. */
    private readonly checkPipe?: (pipe: BytePipe) => void,
  ) {}

  set endless(isEndless: boolean) {
    this.sink.endless = isEndless;
  }

  /** @throws SystemError if the disk is full, except on stderr and in a JVM, whose `PrintStream` swallows the error */
  write(text: string | Uint8Array): void {
    this.process.enterSyscall('write');
    if (text.length === 0) return;
    if (this.sink instanceof BytePipe) this.checkPipe?.(this.sink);
    const data = typeof text === 'string' ? text : immutableCopy(text);
    this.keepForReport(data);
    this.process.whenRunning(() => {
      if (this.isStderr || this.process.program.jvm) writeIgnoringErrors(this.sink, data);
      else this.sink.write(data);
    });
  }

  /** Java tools often print their errors to stdout. The stdout of other programs is data. */
  private keepForReport(data: string | Uint8Array): void {
    const { launchContext, program } = this.process;
    if (this.isStderr) launchContext.output?.add('stderr', data);
    else if (program.jvm) launchContext.output?.add('stdout', data);
  }
}

/** Writes as much as the disk accepts and ignores the error. */
export function writeIgnoringErrors(sink: Sink, data: string | Uint8Array): void {
  try {
    sink.write(data);
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
  }
}

export function toBytes(data: string | Uint8Array): Uint8Array {
  return typeof data === 'string' ? utf8.encode(data) : data;
}

export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  return parts.length === 1 ? parts[0]! : joinBytes(parts);
}

/** Concatenates the parts. Always returns a new array, even for a single part. */
export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    if (!isZeros(part)) whole.set(part, at);
    at += part.length;
  }
  return whole;
}
