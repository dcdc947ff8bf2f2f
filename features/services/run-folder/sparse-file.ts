/** Copies files without their blocks of zeros. Databases preallocate logs, such as etcd's 64 MB, that are mostly empty. */

import {
  closeSync,
  constants,
  ftruncateSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  statSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';

const BLOCK_BYTES = 64 * 1_024;
const ZEROS = Buffer.alloc(BLOCK_BYTES);

/** Yields the blocks that are not all zeros. Each is valid only until the next one is read. */
export function* filledBlocks(path: string): Generator<{ offset: number; bytes: Buffer }> {
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW);
  const buffer = Buffer.alloc(BLOCK_BYTES);
  try {
    for (let offset = 0; ;) {
      const bytes = buffer.subarray(0, readSync(descriptor, buffer, 0, BLOCK_BYTES, offset));
      if (bytes.length === 0) return;
      if (!bytes.equals(ZEROS.subarray(0, bytes.length))) yield { offset, bytes };
      offset += bytes.length;
    }
  } finally {
    closeSync(descriptor);
  }
}

/** For a tree that has only directories and regular files. */
export function copySparseTree(source: string, target: string): void {
  mkdirSync(target, { recursive: true, mode: statSync(source).mode });
  for (const entry of readdirSync(source, { withFileTypes: true })) {
    const copy = entry.isDirectory() ? copySparseTree : copySparseFile;
    copy(join(source, entry.name), join(target, entry.name));
  }
}

/** The target must not exist. */
export function copySparseFile(source: string, target: string): void {
  const { size, mode } = statSync(source);
  const descriptor = openSync(target, 'wx', mode & 0o777);
  try {
    for (const { offset, bytes } of filledBlocks(source)) {
      if (writeSync(descriptor, bytes, 0, bytes.length, offset) < bytes.length)
        throw new Error('the disk is full');
    }
    ftruncateSync(descriptor, size);
  } finally {
    closeSync(descriptor);
  }
}
