/** Reads and writes C values in the memory of a WebAssembly instance. */

export interface WasmMemory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

const PAGE_BYTES = 65_536;
const MAX_BYTES = 512 * 2 ** 20;

export class Memory {
  constructor(private readonly memory: WasmMemory) {}

  /** The space that {@link setStrings} needs for the texts. */
  static sizeOfStrings(texts: readonly string[]): number {
    return texts.reduce((size, text) => size + new TextEncoder().encode(text).length + 1, 0);
  }

  /** A view, which is valid until the memory grows. */
  bytes(address: number, length?: number): Uint8Array {
    return new Uint8Array(this.memory.buffer, address, length);
  }

  int(address: number): number {
    return new DataView(this.memory.buffer).getInt32(address, true);
  }

  setInt(address: number, value: number): void {
    new DataView(this.memory.buffer).setInt32(address, value, true);
  }

  string(address: number): string {
    const rest = this.bytes(address);
    return new TextDecoder().decode(rest.subarray(0, rest.indexOf(0)));
  }

  /** @returns the number of bytes, with the final NUL */
  setString(address: number, text: string): number {
    const bytes = new TextEncoder().encode(`${text}\0`);
    this.bytes(address).set(bytes);
    return bytes.length;
  }

  /** Writes a list such as `argv`: the texts from `address` on, and their addresses at `pointers`. */
  setStrings(texts: readonly string[], pointers: number, address: number): void {
    let next = address;
    for (const [index, text] of texts.entries()) {
      this.setInt(pointers + 4 * index, next);
      next += this.setString(next, text);
    }
  }

  /** The buffers of an array of `struct iovec`. */
  buffers(vectors: number, count: number): Uint8Array[] {
    return Array.from({ length: count }, (_, index) => {
      const vector = vectors + 8 * index;
      return this.bytes(this.int(vector), this.int(vector + 4));
    });
  }

  /** Grows in large steps, since each one may copy everything. @returns false past the limit */
  growTo(bytes: number): boolean {
    if (bytes < 0 || bytes > MAX_BYTES) return false;

    const size = this.memory.buffer.byteLength;
    const wanted = Math.min(MAX_BYTES, Math.max(bytes, 2 * size));
    this.memory.grow(Math.ceil((wanted - size) / PAGE_BYTES));
    return true;
  }
}
