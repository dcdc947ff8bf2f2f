/** The user's cache of real software. A folder in it is named after what it was made from. */

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { QuorateError } from '../../errors/quorate-error.ts';

export function cacheFolder(name: string, madeFrom: unknown): string {
  const hash = createHash('sha256').update(JSON.stringify(madeFrom)).digest('hex').slice(0, 12);
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  return join(cache, 'quorate', 'real', `${name}-${hash}`);
}

/** Makes a folder unless it is there. It appears complete or not at all, also if two runs make it. */
export async function makeOnce(
  folder: string,
  make: (draft: string) => Promise<void>,
): Promise<void> {
  if (existsSync(folder)) return;
  const draft = draftOf(folder);
  try {
    await make(draft);
    if (!existsSync(folder)) renameSync(draft, folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

function draftOf(folder: string): string {
  const cache = join(folder, '..');
  try {
    mkdirSync(cache, { recursive: true });
    return mkdtempSync(`${folder}.draft-`);
  } catch (error) {
    throw new QuorateError('real/no-cache', { cache, why: (error as Error).message });
  }
}
