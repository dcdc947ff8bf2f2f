/** A keytab: the keys with which daemons log in and verify the tickets of their clients. */

import { createHash } from 'node:crypto';
import type { Disk } from '../system.ts';

export interface KeytabEntry {
  /** For example `nn/m1@LAB`. */
  readonly principal: string;
  /** The key version number, incremented whenever the password or key changes. */
  readonly kvno: number;
  readonly key: string;
  readonly writtenMs: number;
}

export function formatKeytab(entries: readonly KeytabEntry[]): string {
  return entries.map((entry) => `${JSON.stringify(entry)}\n`).join('');
}

/** Returns no entries if the file is not a keytab. @throws SystemError */
export function readKeytab(disk: Disk, path: string): readonly KeytabEntry[] {
  return parseJsonLines<KeytabEntry>(disk.readText(path)).filter(({ principal }) => principal);
}

/** Parses one JSON object per line, and skips truncated or malformed lines. */
export function parseJsonLines<T extends object>(text: string): T[] {
  return text.split('\n').flatMap((line) => {
    if (!line.startsWith('{')) return [];
    try {
      return [JSON.parse(line) as T];
    } catch {
      return [];
    }
  });
}

export function newestKey(entries: readonly KeytabEntry[], principal: string) {
  const principalEntries = entries.filter((entry) => entry.principal === principal);
  return principalEntries.sort((a, b) => a.kvno - b.kvno).at(-1);
}

/** Derives a key from a password (Kerberos `string-to-key`). */
export function keyFromPassword(principal: string, password: string): string {
  return createHash('sha256').update(`${principal}\n${password}`).digest('hex');
}
