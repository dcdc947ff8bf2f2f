/**
 * Entries of the cache that repair themselves. A cleaner may delete any of their files, and a power failure may empty
 * one, so each entry lists what it must contain.
 */

import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { cacheError, syncDraft, withDraft } from '../tools/cache.ts';
import { statusOf } from './root-paths.ts';

const INVENTORY_FILE = 'inventory.json';
/** A directory's real size depends on its history. */
const DIRECTORY_SIZE = -1;

/** Parents come before their children. */
type Inventory = (readonly [path: string, sizeBytes: number | undefined])[];

/** Reads no content, so that a warm start stays fast. */
export function isIntact(entry: string): boolean {
  try {
    const inventory: Inventory = JSON.parse(readFileSync(join(entry, INVENTORY_FILE), 'utf8'));
    return inventory.every(([path, sizeBytes]) => sizeOf(`${entry}/${path}`) === sizeBytes);
  } catch {
    return false;
  }
}

/**
 * Creates or repairs an entry, unless it is intact. Another run may be using or repairing it, so nothing is removed:
 * each part that is missing or damaged is renamed into place. For a new entry, that part is the whole directory.
 * @param make must give the same files each time
 */
export async function ensureIntact(
  entry: string,
  make: (draft: string) => Promise<void>,
): Promise<void> {
  if (isIntact(entry)) return;

  await withDraft(entry, async (draft) => {
    await make(draft);
    const inventory = inventoryOf(draft, '');
    writeFileSync(join(draft, INVENTORY_FILE), JSON.stringify(inventory));
    await syncDraft(draft);

    inventory.push([INVENTORY_FILE, sizeOf(join(draft, INVENTORY_FILE))]);
    for (const [path, sizeBytes] of inventory) {
      const isInPlace = () => sizeOf(join(entry, path)) === sizeBytes;
      try {
        if (!isInPlace()) renameSync(join(draft, path), join(entry, path));
      } catch (error) {
        if (!isInPlace()) throw cacheError(entry, describeFileError(error));
      }
    }
  });
}

/** Unlike a recursive `readdir`, it never follows a link. */
function inventoryOf(root: string, path: string): Inventory {
  const sizeBytes = sizeOf(join(root, path));
  const names = sizeBytes === DIRECTORY_SIZE ? readdirSync(join(root, path)) : [];
  return [[path, sizeBytes], ...names.flatMap((name) => inventoryOf(root, join(path, name)))];
}

function sizeOf(path: string): number | undefined {
  const status = statusOf(path);
  return status?.isDirectory() ? DIRECTORY_SIZE : status?.size;
}
