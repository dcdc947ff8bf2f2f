/** Passes the standard input of a stand-in on to its real process. */

import type { ProcessSystem } from '../process/process-system.ts';
import { isKeyboard, joinBytes, type Source } from '../process/streams.ts';

export interface InputChunk {
  readonly bytes: Uint8Array;
  readonly isLast: boolean;
}

/**
 * Nobody can tell whether a real process will read, so all input is sent as soon as it is there. The input may have other
 * readers, as in `list | while read key; do Client get $key; done`, so it gets back what the process has left unread.
 */
export class InputRelay {
  private readonly source: Source;
  private readonly sent: Uint8Array[] = [];

  constructor(private readonly sys: ProcessSystem) {
    this.source = sys.streams.stdin;
  }

  /** Returns the input that is there already, or undefined if there will never be any. The keyboard counts as none. */
  first(): InputChunk | undefined {
    if (isKeyboard(this.source)) return undefined;
    const chunk = this.take();
    return chunk.isLast && chunk.bytes.length === 0 ? undefined : chunk;
  }

  /** Sends the rest, if the first chunk was not the last. */
  follow(send: (chunk: InputChunk) => void): void {
    const { machine, process } = this.sys;
    const onReady = () => {
      const chunk = this.take();
      send(chunk);
      if (!chunk.isLast) this.follow(send);
    };
    this.source.onReady(() => machine.post(process, onReady), process);
  }

  giveBack(readBytes: number): void {
    this.source.unread?.(joinBytes(this.sent).slice(readBytes));
  }

  private take(): InputChunk {
    const bytes = this.source.take();
    if (bytes === undefined) return { bytes: new Uint8Array(0), isLast: true };
    this.sent.push(bytes);
    // A source gives all that it has, so a second look only tells whether it has ended.
    return { bytes, isLast: this.source.take() === undefined };
  }
}
