/** The unread input of a terminal. The terminal is notified when a program waits for input. */

import type { Process } from '../process/process.ts';
import { concatBytes, type Source } from '../process/streams.ts';

const END_OF_INPUT = 'end of input';

export class Keyboard implements Source {
  readonly interactive = true;
  private typed: (Uint8Array | typeof END_OF_INPUT)[] = [];
  private ready: (() => void) | undefined;

  /** @param onWait called synchronously when a process tries to read and no input is buffered */
  constructor(
    readonly terminalName: string,
    private readonly onWait: (reader: Process) => void,
  ) {}

  type(bytes: Uint8Array): void {
    this.add(bytes);
  }

  endInput(): void {
    this.add(END_OF_INPUT);
  }

  take(): Uint8Array | undefined {
    if (this.typed[0] === END_OF_INPUT) {
      this.typed.shift();
      return undefined;
    }
    const end = this.typed.indexOf(END_OF_INPUT);
    const parts = this.typed.splice(0, end < 0 ? this.typed.length : end);
    return parts.length === 0 ? new Uint8Array(0) : concatBytes(parts as Uint8Array[]);
  }

  onReady(ready: () => void, reader: Process): void {
    if (this.typed.length > 0) return ready();
    this.ready = ready;
    this.onWait(reader);
  }

  private add(part: Uint8Array | typeof END_OF_INPUT): void {
    this.typed.push(part);
    const { ready } = this;
    this.ready = undefined;
    ready?.();
  }
}
