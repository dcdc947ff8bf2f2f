/** Reads the terminal in raw mode. Lines typed during a run are queued for the next prompts. */

import { PassThrough, type Writable } from 'node:stream';

const FIRST_LINE = /^[^\r\n]*(\r\n|\r|\n)?/;

const CTRL_C = '\x03';
/** Matches complete lines before a Ctrl-C. Both arrive in one chunk if the process reads slowly. */
const LINES_BEFORE_CTRL_C = new RegExp(`^.*[\\r\\n](?=[^\\r\\n]*${CTRL_C})`, 's');

export class TerminalKeyboard {
  readonly input = new PassThrough({ encoding: 'utf8' });
  private typeAhead = '';
  private isReading = false;
  /** While this is set, it gets every key. */
  private program: Writable | undefined;

  constructor(
    private readonly stdin: NodeJS.ReadStream,
    private readonly onInterrupt: () => void,
    /** Intercepts keys before the line editor sees them. */
    private readonly filter: (keys: string) => string = (keys) => keys,
  ) {
    stdin.setRawMode(true);
    stdin.setEncoding('utf8');
    stdin.on('data', this.onData);
  }

  /** Passes the next line to the line editor, now or as it is typed. */
  open(): void {
    this.isReading = true;
    this.feed('');
  }

  /** Buffers further input. */
  hold(): void {
    this.isReading = false;
  }

  /** Leaves raw mode while `run` executes, so that another program can use the terminal. */
  withoutRawMode<T>(run: () => T): T {
    this.stdin.setRawMode(false);
    try {
      return run();
    } finally {
      this.stdin.setRawMode(true);
    }
  }

  /** Sends all keys to a program with a terminal of its own, beginning with those typed ahead. */
  divertTo(program: Writable): Disposable {
    this.program = program;
    program.write(this.typeAhead);
    this.typeAhead = '';
    return {
      [Symbol.dispose]: () => {
        this.program = undefined;
      },
    };
  }

  /** Restores the terminal. */
  close(): void {
    this.stdin.off('data', this.onData);
    this.stdin.setRawMode(false);
    this.stdin.pause();
  }

  private readonly onData = (chunk: string): void => {
    if (this.program) return void this.program.write(chunk);
    if (this.isReading) return this.feed(chunk);
    const ctrlCIndex = chunk.lastIndexOf(CTRL_C);
    if (ctrlCIndex < 0) {
      this.typeAhead += chunk;
      return;
    }
    this.typeAhead = chunk.slice(ctrlCIndex + 1);
    this.onInterrupt();
  };

  /** Passes at most one line to the line editor. The rest waits in `typeAhead` for the next call of `open`. */
  private feed(chunk: string): void {
    // As with a real terminal, Ctrl-C drops what no program has read yet.
    const text = (this.typeAhead + this.filter(chunk)).replace(LINES_BEFORE_CTRL_C, '');
    const [line = ''] = FIRST_LINE.exec(text) ?? [];
    this.typeAhead = text.slice(line.length);
    if (/[\r\n]$/.test(line)) this.hold();
    if (line !== '') this.input.write(line.replace(/[\r\n]+$/, '\r'));
  }
}
