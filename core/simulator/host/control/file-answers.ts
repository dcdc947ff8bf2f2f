/** The answers about a watched file or log. A file that only grows is sent in parts, so that watching it takes linear time. */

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
