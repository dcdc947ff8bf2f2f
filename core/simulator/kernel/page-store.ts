/** Lets a run with real processes keep their older output outside memory, both in files and in the trace. */

/** How much of a file or a lane stays in memory. */
export const RESIDENT_BYTES = 4 * 1_024 * 1_024;

/** Bytes that need not be in memory until they are read. A `Uint8Array` is one too. */
export interface ByteSource {
  readonly length: number;
  subarray(start?: number, end?: number): Uint8Array;
}

export interface PageStore {
  /** Keeps a page outside memory. Undefined if it has no room. */
  store(page: Uint8Array): ByteSource | undefined;
}
