/**
 * An on-disk cache of run results. A run depends only on its files, its seed and the build, so later commands can reuse
 * it. Any cache error is treated as a miss.
 */

import { createHash, randomUUID } from 'node:crypto';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';
import { buildFingerprint } from '../../core/scenario/version.ts';
import { CACHE_DIRECTORY_MODE, userCacheDirectory } from '../../core/workers/user-cache.ts';
import type { RunOutput } from '../run/pool/run-pool.ts';

const MAX_BYTES = 200 * 2 ** 20;
/** Matches a cached result, or a temporary file left by a killed command. Other files are never touched. */
const CACHE_FILE = /^[\da-f]{64}\.run(\.[\da-f-]{36})?$/;

/** `QUORATE_RUN_CACHE` names another folder than that of the bytecode, or is `off`. */
export function runCacheDirectory(): string | undefined {
  const { QUORATE_RUN_CACHE: setting } = process.env;
  return setting === 'off' ? undefined : setting || userCacheDirectory('runs');
}

export function openStoredRuns(): StoredRuns | undefined {
  const directory = runCacheDirectory();
  return directory ? new StoredRuns(directory, buildFingerprint()) : undefined;
}

export class StoredRuns {
  /** The number of results that were read instead of computed. */
  hits = 0;

  /** @param build the fingerprint of the simulator's code */
  constructor(
    private readonly directory: string,
    private readonly build: string,
    private readonly maxBytes = MAX_BYTES,
  ) {}

  /** Returns undefined if the result is missing or damaged. */
  read(key: string): RunOutput | undefined {
    const name = this.fileNameOf(key);
    const file = join(this.directory, name);
    // The gzip checksum detects corruption, and the embedded name detects a file that was copied over another.
    const [storedName, output] =
      ignoringErrors(() => deserialize(gunzipSync(readFileSync(file)))) ?? [];
    if (storedName !== name) return undefined;
    ignoringErrors(() => utimesSync(file, new Date(), new Date()));
    this.hits++;
    return output;
  }

  /** Renames a complete file into place, so that a concurrent command reads all of it or nothing. */
  write(key: string, output: RunOutput): void {
    const name = this.fileNameOf(key);
    const temporaryFile = join(this.directory, `${name}.${randomUUID()}`);
    ignoringErrors(() => {
      mkdirSync(this.directory, { recursive: true, mode: CACHE_DIRECTORY_MODE });
      writeFileSync(temporaryFile, gzipSync(serialize([name, output])), { mode: 0o600 });
      renameSync(temporaryFile, join(this.directory, name));
    });
    ignoringErrors(() => rmSync(temporaryFile, { force: true }));
  }

  /** Evicts the least recently used results until the cache fits its size limit. */
  trim(): void {
    const names = ignoringErrors(() => readdirSync(this.directory)) ?? [];
    const files = names.flatMap((name) => {
      const path = join(this.directory, name);
      const stats = CACHE_FILE.test(name) && ignoringErrors(() => statSync(path));
      return stats ? { path, bytes: stats.size, usedAtMs: stats.mtimeMs } : [];
    });
    let totalBytes = 0;
    for (const { path, bytes } of files.sort((a, b) => b.usedAtMs - a.usedAtMs)) {
      totalBytes += bytes;
      if (totalBytes > this.maxBytes) ignoringErrors(() => rmSync(path));
    }
  }

  private fileNameOf(key: string): string {
    return `${createHash('sha256').update(`${this.build} ${key}`).digest('hex')}.run`;
  }
}

/** Ignores errors, since the directory may be full, read-only, or changed concurrently by another command. */
function ignoringErrors<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
