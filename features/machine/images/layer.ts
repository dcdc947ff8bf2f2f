/** Extracts a layer into numbered files and a list of headers. Every image with that layer links to the same files. */

import { chmodSync, closeSync, futimesSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TarHeader } from 'modern-tar';
import { SizeBudget } from './bad-image.ts';
import { readTar, type TarEntry } from './tar-file.ts';

const HEADERS_FILE = 'headers.json';
/** Without the setuid and setgid bits, which would stand for the user who runs Quorate. */
const KEPT_MODE_BITS = 0o1777;
/** The one owner must be able to read everything, and to remove the cache. */
const OWNER_MODE = { file: 0o400, directory: 0o700 };

export interface LayerEntry {
  readonly header: Omit<TarHeader, 'mtime'>;
  /** The file with its content, if it is a regular file. */
  readonly content: string;
}

/** Resolves with the digest of the uncompressed layer. @throws BadImage */
export async function extractLayer(
  file: string,
  title: string,
  directory: string,
  signal: AbortSignal | undefined,
): Promise<string> {
  const headers: TarHeader[] = [];
  const budget = new SizeBudget();
  const digest = await readTar(file, title, signal, async (entry) => {
    budget.spend(entry.header.size);
    const at = headers.push(entry.header) - 1;
    if (entry.header.type === 'file') await writeFile(join(directory, String(at)), entry);
  });

  writeFileSync(join(directory, HEADERS_FILE), JSON.stringify(headers));
  return digest;
}

export function readLayer(directory: string): LayerEntry[] {
  const headers: TarHeader[] = JSON.parse(readFileSync(join(directory, HEADERS_FILE), 'utf8'));
  return headers.map((header, at) => ({ header, content: join(directory, String(at)) }));
}

export function modeOf({ type, mode = 0 }: LayerEntry['header']): number {
  return (mode & KEPT_MODE_BITS) | (type === 'directory' ? OWNER_MODE.directory : OWNER_MODE.file);
}

async function writeFile(place: string, { header, body }: TarEntry): Promise<void> {
  const descriptor = openSync(place, 'wx');
  try {
    for await (const chunk of body) writeFileSync(descriptor, chunk);
    // Python would otherwise compile all its modules again.
    if (header.mtime) futimesSync(descriptor, header.mtime, header.mtime);
  } finally {
    closeSync(descriptor);
  }
  chmodSync(place, modeOf(header));
}
