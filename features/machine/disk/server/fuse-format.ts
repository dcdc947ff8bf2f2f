/** The binary format of FUSE requests and replies, version 7.31, as `<linux/fuse.h>` declares it. */

import type { Inode } from './inode.ts';
import type { Place } from './name-change.ts';
import { MAX_NAME_BYTES } from './name-tree.ts';

export const OPCODE = {
  lookup: 1,
  forget: 2,
  getattr: 3,
  setattr: 4,
  readlink: 5,
  symlink: 6,
  mknod: 8,
  mkdir: 9,
  unlink: 10,
  rmdir: 11,
  rename: 12,
  link: 13,
  open: 14,
  read: 15,
  write: 16,
  statfs: 17,
  release: 18,
  fsync: 20,
  setxattr: 21,
  init: 26,
  opendir: 27,
  readdir: 28,
  releasedir: 29,
  fsyncdir: 30,
  create: 35,
  interrupt: 36,
  ioctl: 39,
  batchForget: 42,
  fallocate: 43,
  rename2: 45,
  tmpfile: 51,
} as const;

export const MAX_WRITE_BYTES = 128 * 1_024;
export const EMPTY = Buffer.alloc(0);

const VERSION = { major: 7, minor: 31 };
/** Locks are not among them, so the kernel handles those. Nor is its write-back cache, so each write arrives at once. */
const FEATURES = { asyncRead: 1 << 0, bigWrites: 1 << 5 };
const FROM_PAGE_CACHE = 1;
const KEEP_CACHE = 1 << 1;
const REQUEST_HEADER_BYTES = 40;
const ATTRIBUTES_BYTES = 88;
const BLOCK_BYTES = 4_096;
const SECTOR_BYTES = 512;
const NS_PER_SECOND = 1_000_000_000n;
/** Every change goes through the kernel, or is announced to it, so what it caches stays valid. */
const VALID_SECONDS = 24 * 60 * 60;
const INODE_CAPACITY = 2 ** 32;

export class FuseRequest {
  readonly opcode: number;
  readonly unique: bigint;
  readonly nodeId: number;
  readonly uid: number;
  readonly gid: number;
  readonly threadId: number;
  /** Valid only until the next request is read. */
  readonly body: Buffer;

  constructor(private readonly bytes: Buffer) {
    this.opcode = bytes.readUInt32LE(4);
    this.unique = bytes.readBigUInt64LE(8);
    this.nodeId = Number(bytes.readBigUInt64LE(16));
    this.uid = bytes.readUInt32LE(24);
    this.gid = bytes.readUInt32LE(28);
    this.threadId = bytes.readUInt32LE(32);
    this.body = bytes.subarray(REQUEST_HEADER_BYTES);
  }

  /** Stays valid when the next request is read. */
  copy(): FuseRequest {
    return new FuseRequest(Buffer.from(this.bytes));
  }

  u32(offset: number): number {
    return this.body.readUInt32LE(offset);
  }

  u64(offset: number): number {
    return Number(this.body.readBigUInt64LE(offset));
  }

  timeNs(secondsOffset: number, nanosOffset: number): bigint {
    return this.body.readBigInt64LE(secondsOffset) * NS_PER_SECOND + BigInt(this.u32(nanosOffset));
  }

  /** The zero-terminated strings from this offset on. */
  names(offset: number): string[] {
    return this.body.toString('latin1', offset).split('\0');
  }
}

/** Whether a write request has pages that were changed through `mmap`. */
export function isMappedWrite(request: FuseRequest): boolean {
  return (request.u32(20) & FROM_PAGE_CACHE) !== 0;
}

/** Builds a structure from its unsigned fields of 32 and 64 bits, each given by its offset. Other fields are zero. */
function struct(
  size: number,
  { u32 = {}, u64 = {} }: { u32?: Record<number, number>; u64?: Record<number, number | bigint> },
): Buffer {
  const bytes = zeros(size);
  for (const offset in u32) bytes.writeUInt32LE(u32[offset]! >>> 0, Number(offset));
  for (const offset in u64)
    bytes.writeBigUInt64LE(BigInt.asUintN(64, BigInt(u64[offset]!)), Number(offset));
  return bytes;
}

/** The frequent replies are written field by field, which takes a fraction of the time of `struct`. */
function zeros(size: number): Buffer {
  return Buffer.allocUnsafe(size).fill(0);
}

function writeU64(bytes: Buffer, value: number, offset: number): void {
  bytes.writeUInt32LE(value % 2 ** 32, offset);
  bytes.writeUInt32LE(Math.floor(value / 2 ** 32), offset + 4);
}

/** @param status zero, a negative error number, or the code of a notification */
export function replyHeader(unique: bigint, status: number, bodyBytes: number): Buffer {
  const header = Buffer.allocUnsafe(16);
  header.writeUInt32LE(16 + bodyBytes, 0);
  header.writeInt32LE(status, 4);
  header.writeBigUInt64LE(unique, 8);
  return header;
}

export function initReply(maxReadaheadBytes: number): Buffer {
  const flags = FEATURES.asyncRead | FEATURES.bigWrites;
  return struct(64, {
    u32: {
      0: VERSION.major,
      4: VERSION.minor,
      8: maxReadaheadBytes,
      12: flags,
      20: MAX_WRITE_BYTES,
    },
  });
}

function writeAttributes(bytes: Buffer, inode: Inode, start: number): void {
  writeU64(bytes, inode.id, start);
  writeU64(bytes, inode.size, start + 8);
  writeU64(bytes, Math.ceil(inode.allocatedBytes / SECTOR_BYTES), start + 16);
  writeTime(bytes, inode.accessedNs, start + 24, start + 48);
  writeTime(bytes, inode.modifiedNs, start + 32, start + 52);
  writeTime(bytes, inode.changedNs, start + 40, start + 56);
  bytes.writeUInt32LE(inode.mode >>> 0, start + 60);
  bytes.writeUInt32LE(inode.linkCount, start + 64);
  bytes.writeUInt32LE(inode.uid, start + 68);
  bytes.writeUInt32LE(inode.gid, start + 72);
  bytes.writeUInt32LE(BLOCK_BYTES, start + 80);
}

/** The nanoseconds are positive even before 1970. */
function writeTime(
  bytes: Buffer,
  timeNs: bigint,
  secondsOffset: number,
  nanosOffset: number,
): void {
  const nanos = ((timeNs % NS_PER_SECOND) + NS_PER_SECOND) % NS_PER_SECOND;
  bytes.writeBigInt64LE((timeNs - nanos) / NS_PER_SECOND, secondsOffset);
  bytes.writeUInt32LE(Number(nanos), nanosOffset);
}

export function attributesReply(inode: Inode): Buffer {
  const bytes = zeros(16 + ATTRIBUTES_BYTES);
  writeU64(bytes, VALID_SECONDS, 0);
  writeAttributes(bytes, inode, 16);
  return bytes;
}

/** Without an inode, it says that the name does not exist. Unlike ENOENT, the kernel caches that. */
export function entryReply(inode: Inode | undefined): Buffer {
  const bytes = zeros(40 + ATTRIBUTES_BYTES);
  writeU64(bytes, VALID_SECONDS, 16);
  if (!inode) return bytes;

  writeU64(bytes, inode.id, 0);
  writeU64(bytes, VALID_SECONDS, 24);
  writeAttributes(bytes, inode, 40);
  return bytes;
}

export function openReply(handle: number, keepsCache: boolean): Buffer {
  const bytes = zeros(16);
  writeU64(bytes, handle, 0);
  bytes.writeUInt32LE(keepsCache ? KEEP_CACHE : 0, 8);
  return bytes;
}

export function writeReply(writtenBytes: number): Buffer {
  const bytes = zeros(8);
  bytes.writeUInt32LE(writtenBytes, 0);
  return bytes;
}

export function statfsReply(totalBytes: number, freeBytes: number): Buffer {
  const [blocks, free] = [Math.ceil(totalBytes / BLOCK_BYTES), Math.floor(freeBytes / BLOCK_BYTES)];
  return struct(80, {
    u64: { 0: blocks, 8: free, 16: free, 24: INODE_CAPACITY, 32: INODE_CAPACITY },
    u32: { 40: BLOCK_BYTES, 44: MAX_NAME_BYTES, 48: BLOCK_BYTES },
  });
}

/** Lists as many entries from index `first` on as fit in `maxBytes`. */
export function directoryReply(
  entries: readonly (readonly [string, Inode])[],
  first: number,
  maxBytes: number,
): Buffer {
  const records: Buffer[] = [];
  let totalBytes = 0;
  for (let index = first; index < entries.length; index++) {
    const [name, { id, mode }] = entries[index]!;
    const paddedBytes = Math.ceil((24 + name.length) / 8) * 8;
    totalBytes += paddedBytes;
    if (totalBytes > maxBytes) break;

    const type = mode >> 12;
    const record = struct(paddedBytes, {
      u64: { 0: id, 8: index + 1 },
      u32: { 16: name.length, 20: type },
    });
    record.write(name, 24, 'latin1');
    records.push(record);
  }
  return Buffer.concat(records);
}

export interface Notice {
  readonly code: number;
  readonly body: Buffer;
}

/** The notification that an inode's attributes have changed. With an offset of -1 it leaves the pages, and so cannot block. */
export function staleAttributesNotice({ id }: Inode): Notice {
  return { code: 2, body: struct(24, { u64: { 0: id, 8: -1 } }) };
}

/** The notification that a name may refer to another inode, or to none. */
export function staleNameNotice({ directory, name }: Place): Notice {
  const head = struct(16, { u64: { 0: directory.id }, u32: { 8: name.length } });
  return { code: 3, body: Buffer.concat([head, Buffer.from(`${name}\0`, 'latin1')]) };
}
