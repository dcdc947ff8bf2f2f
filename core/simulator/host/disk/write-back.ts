/**
 * When unsynced data reach the disk by themselves. Each write has a time at which it is due, and a power loss keeps
 * the writes that are due. So no timer runs, and a host whose power never fails pays nothing.
 */

import { SECOND } from '../../kernel/time.ts';

/** The age in microseconds at which a write is on the disk. With `never`, only an fsync puts it there. */
export type WriteBack = number | 'never';

/** In Linux, dirty data expire after 30 s, and the flusher looks for them every 5 s (mm/page-writeback.c). */
export const LINUX_WRITE_BACK_US = 35 * SECOND;

export const NEVER_US = Number.POSITIVE_INFINITY;

export function dueTimeUs(writtenUs: number, writeBack: WriteBack = LINUX_WRITE_BACK_US): number {
  return writeBack === 'never' ? NEVER_US : writtenUs + writeBack;
}
