/** Copies a data directory up to a size. Binary data cannot be masked, so a file with a known secret is left out. */

import { lstatSync, mkdirSync, readdirSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import type { OmittedFile } from '../../../core/result/result.ts';
import { copySparseFile, filledBlocks } from './sparse-file.ts';

export const MAX_DATA_MIB = 64;
const MIB = 1_024 * 1_024;
/** Blocks of zeros take no room in the copy, but reading them takes time. */
const MAX_FILE_LENGTH_MIB = 1_024;
const TOO_LARGE = 'it exceeds the size limit';

interface LeftOut {
  readonly secrets: readonly string[];
  /** The copies of the user's other files, such as `~/.aws`, relative to the source. */
  readonly foreign?: readonly string[];
}

/**
 * Call only when all processes have ended, so that none can put a link in the place of a file.
 * @returns what was left out, with paths relative to `source`
 */
export function copyData(
  source: string,
  target: string,
  leftOut: LeftOut,
  maxBytes = MAX_DATA_MIB * MIB,
): OmittedFile[] {
  return new DataCopy(source, target, leftOut, maxBytes).run();
}

class DataCopy {
  private readonly files: { readonly path: string; readonly size: number }[] = [];
  private readonly omitted: OmittedFile[] = [];

  constructor(
    private readonly source: string,
    private readonly target: string,
    private readonly leftOut: LeftOut,
    private remainingBytes: number,
  ) {}

  run(): OmittedFile[] {
    this.attempt('.', () => this.visit('.'));

    // Small files come first, so that one large log does not crowd out the metadata.
    for (const { path } of this.files.sort((a, b) => a.size - b.size))
      this.attempt(path, () => this.copyFile(path));
    return this.omitted;
  }

  /** `work` returns a reason if it leaves the path out. */
  private attempt(path: string, work: () => string | undefined): void {
    try {
      const why = work();
      if (why !== undefined) this.omitted.push({ path, why });
    } catch (error) {
      this.omitted.push({ path, why: describeFileError(error) });
    }
  }

  /** Creates the directories, and collects the files. */
  private visit(path: string): string | undefined {
    const status = lstatSync(join(this.source, path));
    if (this.hasSecret(Buffer.from(basename(path)))) return 'its name contains a secret';
    if (this.leftOut.foreign?.includes(path)) return 'it is no part of the project';
    if (status.isSymbolicLink()) return 'it is a symbolic link';
    if (status.size > MAX_FILE_LENGTH_MIB * MIB) return TOO_LARGE;
    if (status.isFile()) return void this.files.push({ path, size: status.size });
    if (!status.isDirectory()) return 'it is a socket, pipe or device';

    const children = readdirSync(join(this.source, path)).map((name) => posix.join(path, name));
    const isUnused = path === '.' && children.length === 0;
    if (!isUnused) mkdirSync(join(this.target, path), { recursive: true, mode: 0o700 });
    for (const child of children) this.attempt(child, () => this.visit(child));
    return undefined;
  }

  private copyFile(path: string): string | undefined {
    const source = join(this.source, path);

    let filledBytes = 0;
    let previousBlock = Buffer.alloc(0);
    for (const { bytes } of filledBlocks(source)) {
      filledBytes += bytes.length;
      if (filledBytes > this.remainingBytes) return TOO_LARGE;

      // A secret may straddle two blocks.
      const pair = Buffer.concat([previousBlock, bytes]);
      if (this.hasSecret(pair)) return 'it contains a secret';
      previousBlock = pair.subarray(previousBlock.length);
    }

    copySparseFile(source, join(this.target, path));
    this.remainingBytes -= filledBytes;
    return undefined;
  }

  private hasSecret(bytes: Buffer): boolean {
    return this.leftOut.secrets.some((secret) => bytes.includes(secret));
  }
}
