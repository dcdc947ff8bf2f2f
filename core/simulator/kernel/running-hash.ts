/** An incremental SHA-256 that buffers short inputs, because each call to `Hash.update` is expensive. */

import { createHash } from 'node:crypto';

const BUFFER_BYTES = 4_096;

export class RunningHash {
  private readonly hash = createHash('sha256');
  private readonly buffer = new Uint8Array(BUFFER_BYTES);
  private length = 0;

  add(piece: Uint8Array): void {
    if (this.length + piece.length > BUFFER_BYTES) this.flush();
    if (piece.length > BUFFER_BYTES) {
      this.hash.update(piece);
      return;
    }
    this.buffer.set(piece, this.length);
    this.length += piece.length;
  }

  digest(): Uint8Array {
    this.flush();
    return this.hash.copy().digest();
  }

  private flush(): void {
    if (this.length > 0) this.hash.update(this.buffer.subarray(0, this.length));
    this.length = 0;
  }
}
