/** The per-user cache of downloaded and built software. Each folder is named after a hash of its inputs. */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { homedir, hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { CACHE_DIRECTORY_MODE } from '../../../core/workers/user-cache.ts';

const DRAFT_NAME = /\.draft-(.+)-(\d+)-\w+$/;
/** As Node or a tool, such as `docker save`, says it. */
const DISK_FULL = /no space left on device|quota exceeded/i;

export function cacheDirectory(name: string, inputs: unknown): string {
  const hash = createHash('sha256').update(JSON.stringify(inputs)).digest('hex').slice(0, 12);
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  return join(cache, 'quorate', 'real', `${name}-${hash}`);
}

/** Creates a folder unless it exists. It appears atomically, even if two runs create it at once. */
export async function createDirectoryOnce(
  directory: string,
  make: (draft: string) => Promise<void>,
): Promise<void> {
  if (existsSync(directory)) return;
  await withDraft(directory, async (draft) => {
    await make(draft);
    await syncDraft(draft);
    try {
      renameSync(draft, directory);
    } catch (error) {
      if (!existsSync(directory)) throw error;
    }
  });
}

/** Lends `work` an empty folder beside `directory`. @throws QuorateError real/no-cache */
export async function withDraft<T>(
  directory: string,
  work: (draft: string) => Promise<T>,
): Promise<T> {
  const draft = createDraft(directory);
  try {
    return await work(draft);
  } catch (error) {
    const [why] = DISK_FULL.exec(String(error)) ?? [];
    throw why ? cacheError(directory, why) : error;
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

/**
 * Call before a draft is renamed, or a power failure could leave its files without their content. One sync of the file
 * system is many times faster than one for each file.
 * @throws QuorateError real/no-cache
 */
export async function syncDraft(draft: string): Promise<void> {
  if (process.platform !== 'linux') return;
  await promisify(execFile)('sync', ['-f', draft]).catch(({ stderr, message }) => {
    throw cacheError(draft, String(stderr || message).trim());
  });
}

export function cacheError(entry: string, why: string): QuorateError {
  return new QuorateError('real/no-cache', { cache: dirname(entry), why });
}

function createDraft(directory: string): string {
  const cache = dirname(directory);
  try {
    mkdirSync(cache, { recursive: true, mode: CACHE_DIRECTORY_MODE });
    removeAbandonedDrafts(cache);
    return mkdtempSync(`${directory}.draft-${hostname()}-${process.pid}-`);
  } catch (error) {
    throw cacheError(directory, describeFileError(error));
  }
}

/** An interrupted run leaves its draft behind. Several machines may share a cache, and a pid means nothing on another. */
function removeAbandonedDrafts(cache: string): void {
  for (const name of readdirSync(cache)) {
    const [, machine, pid] = DRAFT_NAME.exec(name) ?? [];
    if (machine === hostname() && !isRunning(Number(pid)))
      rmSync(join(cache, name), { recursive: true, force: true });
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
