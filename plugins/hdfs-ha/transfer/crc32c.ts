/** CRC32C (`DataChecksum.Type.CRC32C`) of packets and of replica chunks in `.meta` files. */

import { allocateBytes, Crc, isZeros } from '../../../core/plugin/internal.ts';

const CRC_32C = new Crc(0x82f63b78);

const RUN_BYTES = 4_096;
/** The precomputed effect of a run of zeros on each of the 32 CRC bits. This works because a CRC is linear. */
let afterRun: Int32Array | undefined;

function afterZeros(crc: number): number {
  afterRun ??= Int32Array.from({ length: 32 }, (_, bit) => {
    let value = 1 << bit;
    for (let at = 0; at < RUN_BYTES; at++) value = CRC_32C.addByte(value, 0);
    return value;
  });
  let after = 0;
  for (let bit = 0; bit < 32; bit++) after ^= afterRun[bit]! & ((crc << (31 - bit)) >> 31);
  return after;
}

/** @param before the checksum of the preceding bytes, to continue from */
export function crc32c(bytes: Uint8Array, before = 0): number {
  let crc = ~before;
  let at = 0;
  if (isZeros(bytes)) for (; at + RUN_BYTES <= bytes.length; at += RUN_BYTES) crc = afterZeros(crc);
  return ~CRC_32C.addBytes(crc, bytes, at) >>> 0;
}

/** `dfs.bytes-per-checksum` */
export const BYTES_PER_CHECKSUM = 512;
/** `BlockMetadataHeader`: version 1, type CRC32C (2), bytes per checksum. */
const HEADER = Uint8Array.of(0, 1, 2, 0, 0, BYTES_PER_CHECKSUM >> 8, BYTES_PER_CHECKSUM & 0xff);
export const META_HEADER_BYTES = HEADER.length;

export function metaBytes(bytes: number): number {
  return META_HEADER_BYTES + 4 * Math.ceil(bytes / BYTES_PER_CHECKSUM);
}

export function encodeChecksums(data: Uint8Array): Uint8Array {
  const chunks = Math.ceil(data.length / BYTES_PER_CHECKSUM);
  const meta = allocateBytes(metaBytes(data.length));
  meta.set(HEADER);
  const view = new DataView(meta.buffer, meta.byteOffset, meta.length);
  const sumOf = chunkSums(data);
  for (let at = 0; at < chunks; at++) view.setUint32(HEADER.length + 4 * at, sumOf(at));
  return meta;
}

const SUM_OF_ZEROS = crc32c(new Uint8Array(BYTES_PER_CHECKSUM));

/** Returns a function that computes the checksum of the chunk of `data` at a given index. */
function chunkSums(data: Uint8Array): (chunk: number) => number {
  const zeroChunks = isZeros(data) ? Math.floor(data.length / BYTES_PER_CHECKSUM) : 0;
  return (at) =>
    at < zeroChunks
      ? SUM_OF_ZEROS
      : crc32c(data.subarray(at * BYTES_PER_CHECKSUM, (at + 1) * BYTES_PER_CHECKSUM));
}

export interface Range {
  readonly offset: number;
  readonly length: number;
}

/** The whole chunks that overlap a range of a replica. */
export function alignToChunks({ offset, length }: Range): Range {
  const start = offset - (offset % BYTES_PER_CHECKSUM);
  const end = Math.ceil((offset + length) / BYTES_PER_CHECKSUM) * BYTES_PER_CHECKSUM;
  return { offset: start, length: end - start };
}

/** @param sums the part of a `.meta` file for these chunks */
export function isVerified(chunks: Uint8Array, sums: Uint8Array): boolean {
  const wanted = encodeChecksums(chunks).subarray(META_HEADER_BYTES);
  return sums.length === wanted.length && wanted.every((byte, at) => byte === sums[at]);
}

/** The length of the prefix of a replica that has valid checksums. */
export function verifiedLength(data: Uint8Array, meta: Uint8Array): number {
  if (meta.length < HEADER.length) return 0;
  const view = new DataView(meta.buffer, meta.byteOffset, meta.length);
  const chunks = Math.floor((meta.length - HEADER.length) / 4);
  const sumOf = chunkSums(data);
  for (let at = 0; at < chunks && at * BYTES_PER_CHECKSUM < data.length; at++) {
    if (sumOf(at) !== view.getUint32(HEADER.length + 4 * at)) return at * BYTES_PER_CHECKSUM;
  }
  return Math.min(data.length, chunks * BYTES_PER_CHECKSUM);
}
