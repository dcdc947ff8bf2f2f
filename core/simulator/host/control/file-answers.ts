/** The answers about a watched file or log. A file that only grows is sent in parts, so that watching it takes linear time. */

import type { ByteSource } from '../../kernel/page-store.ts';
import type { File } from '../disk/file.ts';

export type AnsweredFile = { readonly content: Uint8Array; readonly synced: Uint8Array };

/** `syncedPrefix` is the size on disk, or null if the content on disk is as before. */
export type FileGrowth = { readonly appended: Uint8Array; readonly syncedPrefix: number | null };

export function contentOf(file: File, writtenBack = 0): AnsweredFile {
  return { content: file.read(), synced: file.readSynced(writtenBack) };
}

/** On the host: how far a file had come at the last answer. */
export class FileMark {
  private readonly rewrites: number;
  private readonly size: number;
  private readonly syncedPrefix: number | undefined;

  constructor(private readonly file: File) {
    this.rewrites = file.rewrites;
    this.size = file.size;
    this.syncedPrefix = file.syncedPrefix;
  }

  changeOf(file: File | undefined): FileGrowth | 'none' | 'replaced' {
    if (file !== this.file || file.rewrites !== this.rewrites) return 'replaced';
    if (file.size === this.size && file.syncedPrefix === this.syncedPrefix) return 'none';
    return { appended: file.read(this.size), syncedPrefix: file.syncedPrefix ?? null };
  }
}

/**
 * On the timeline: joins the parts again. `origin` is the last content that came whole, so two answers with the same
 * `origin` differ only at their ends.
 */
export function withGrowth(
  before: AnsweredFile & { readonly origin?: Uint8Array },
  { appended, syncedPrefix }: FileGrowth,
): AnsweredFile & { readonly origin: Uint8Array } {
  const size = before.content.length + appended.length;
  // Only an answer that was joined here has a buffer of its own, with room at the end.
  const hasRoom = before.origin !== undefined && size <= before.content.buffer.byteLength;
  const content = new Uint8Array(
    hasRoom ? before.content.buffer : new ArrayBuffer(2 * size),
    0,
    size,
  );

  if (!hasRoom) content.set(before.content);
  content.set(appended, before.content.length);
  const synced = syncedPrefix === null ? before.synced : content.subarray(0, syncedPrefix);
  return { ...before, content, synced, origin: before.origin ?? before.content };
}

/**
 * The answer for a log that is too long for memory. An answer must be plain data, so it has only a number, with which
 * the timeline claims the content. Only a run with real processes evicts pages, and its hosts share the timeline's thread.
 */
export type LentLog = { readonly lentLog: number; readonly hasOnlyGrown?: boolean };

const loans = new Map<number, ByteSource>();
let lastLoan = 0;

export function lend(file: File): LentLog {
  loans.set(++lastLoan, file.snapshot());
  return { lentLog: lastLoan };
}

/** On the timeline. `origin` means the same as for {@link withGrowth}. */
export function claim(
  before: { readonly content: ByteSource; readonly origin?: ByteSource } | null | undefined,
  { lentLog: loan, hasOnlyGrown, ...facts }: LentLog,
) {
  const content = loans.get(loan);
  loans.delete(loan);
  return {
    ...facts,
    content,
    origin: hasOnlyGrown ? (before?.origin ?? before?.content) : undefined,
  };
}
