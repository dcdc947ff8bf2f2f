/**
 * Tells where a `write` call begins and ends. The kernel passes on a long one in several requests, and so one that
 * crosses into the next page from a page that is not cached. Nothing in a request says that more will follow, so the
 * length of the call is read from the arguments of the waiting thread.
 */

import { closeSync, openSync, readFileSync, readSync } from 'node:fs';
import type { FuseRequest } from './fuse-format.ts';

const PAGE_BYTES = 4_096;
const IOVEC_BYTES = 16;
const MAX_ATTEMPTS = 100;
const RETRY_MS = 0.2;

/** The numbers of `write` and `pwrite`, and of the forms of `writev`. */
const CALL_NUMBERS: Partial<Record<NodeJS.Architecture, { plain: number[]; vectored: number[] }>> =
  {
    x64: { plain: [1, 18], vectored: [20, 296, 328] },
    arm64: { plain: [64, 68], vectored: [66, 70, 286] },
  };

export interface CallPart {
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

export class WriteParts {
  /** By thread: the offsets of the next part and of the end of its call. */
  private readonly unfinished = new Map<number, { next: number; end: number }>();

  /** Call for each write request, in order. */
  partOf(request: FuseRequest): CallPart {
    const { threadId } = request;
    const start = request.u64(8);
    const next = start + request.u32(16);

    const earlier = this.unfinished.get(threadId);
    const isFirst = earlier?.next !== start;
    const mayGoOn = next % PAGE_BYTES === 0;
    const end = isFirst ? start + (mayGoOn ? lengthOfCall(threadId) : 0) : earlier.end;

    const isLast = next >= end;
    if (isLast) this.unfinished.delete(threadId);
    else this.unfinished.set(threadId, { next, end });
    return { isFirst, isLast };
  }

  forget(): void {
    this.unfinished.clear();
  }
}

/** In bytes. 0 if it is unknown, as with `sendfile`, so that each part counts as a call. */
function lengthOfCall(threadId: number): number {
  const { plain = [], vectored = [] } = CALL_NUMBERS[process.arch] ?? {};
  try {
    const [number = '', , address = '', count = ''] = readCall(threadId).split(' ');
    if (plain.includes(Number(number))) return Number(count);
    return vectored.includes(Number(number))
      ? lengthOfVector(threadId, BigInt(address), Number(count))
      : 0;
  } catch {
    return 0;
  }
}

/** A request can arrive before its thread has gone to sleep, and only then are the arguments shown. */
function readCall(threadId: number): string {
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  for (let attempt = 1; ; attempt++) {
    const call = readFileSync(`/proc/${threadId}/syscall`, 'utf8');
    if (!call.startsWith('running') || attempt === MAX_ATTEMPTS) return call;
    Atomics.wait(sleeper, 0, 0, RETRY_MS);
  }
}

function lengthOfVector(threadId: number, address: bigint, count: number): number {
  const vector = Buffer.alloc(count * IOVEC_BYTES);
  const memory = openSync(`/proc/${threadId}/mem`, 'r');
  try {
    readSync(memory, vector, 0, vector.length, address);
  } finally {
    closeSync(memory);
  }

  let bytes = 0;
  for (let index = 0; index < count; index++)
    bytes += Number(vector.readBigUInt64LE(index * IOVEC_BYTES + 8));
  return bytes;
}
