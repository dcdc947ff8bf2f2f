/**
 * Frames of the client protocol: a length of four bytes, then that many bytes. Only frames that
 * arrive in pieces are copied.
 */

import { concatBytes } from '../../simulator/host/process/streams.ts';
import { JUTE_MAX_BUFFER, JuteReader, type JuteWriter, NO_BYTES } from './jute.ts';

export interface FrameHandlers {
  frame(bytes: Uint8Array): void;
  /** Called if a frame's length is negative or exceeds the limit. No more frames are delivered. */
  badLength(length: number): void;
  /** Receives the first four bytes and the rest. Returns true for a four-letter command, which ends framing. */
  firstWord?(word: number, rest: Uint8Array): boolean;
}

export class FrameAssembler {
  private pending: Uint8Array = NO_BYTES;
  private first = true;
  private ended = false;

  constructor(
    private readonly handlers: FrameHandlers,
    private readonly maxLength = JUTE_MAX_BUFFER,
  ) {}

  /** Stops delivering frames, and discards any that are already buffered. */
  end(): void {
    this.ended = true;
    this.pending = NO_BYTES;
  }

  push(bytes: Uint8Array): void {
    if (this.ended) return;

    const input = this.pending.length === 0 ? bytes : concatBytes([this.pending, bytes]);
    this.pending = NO_BYTES;

    let at = 0;
    while (!this.ended && input.length - at >= 4) {
      const length = new JuteReader(input, at).int();
      if (this.first && this.isWord(length, input)) return;
      if (!this.accept(length)) return;
      if (input.length - at - 4 < length) break;
      this.handlers.frame(input.subarray(at + 4, at + 4 + length));
      at += 4 + length;
    }
    if (!this.ended && at < input.length) this.pending = input.subarray(at);
  }

  private isWord(word: number, input: Uint8Array): boolean {
    this.first = false;
    if (!this.handlers.firstWord?.(word, input.subarray(4))) return false;
    this.end();
    return true;
  }

  private accept(length: number): boolean {
    if (length >= 0 && length <= this.maxLength) return true;
    this.end();
    this.handlers.badLength(length);
    return false;
  }
}

/** Encodes one length-prefixed frame. The `scratch` buffer must be empty, and is left empty. */
export function encodeFrame(scratch: JuteWriter, write: (output: JuteWriter) => void): Uint8Array {
  const at = beginFrame(scratch);
  write(scratch);
  endFrame(scratch, at);
  return scratch.take();
}

/** Starts a frame. {@link endFrame} writes the length. */
export function beginFrame(output: JuteWriter): number {
  const at = output.length;
  output.int(0);
  return at;
}

export function endFrame(output: JuteWriter, at: number): void {
  output.patchInt(at, output.length - at - 4);
}
