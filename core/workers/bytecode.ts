/**
 * A cache of V8 bytecode on disk. It saves about 20 % of the CPU time of one run of ha-hdfs/failover.yaml (compare
 * with NODE_DISABLE_COMPILE_CACHE=1). Whatever happens to the cache, the only cost may be a recompilation.
 *
 * V8 compiles a function on its first call, so bytecode saved right after loading would cover little. Instead a
 * thread calls `keep` when its work is done, and later threads add what they compiled until the file stops growing.
 * Of the host threads of a run, only one for each set of roles does so.
 *
 * All of a user's installs share one cache (user-cache.ts), which has an entry, a directory, for each install, Node
 * version, set of V8 flags and kind of thread. Bytecode contains its script's path, by which stack traces tell our
 * code from the user's. So two projects with the same release cannot share an entry, and would overwrite each other's
 * files if they did. Rebuilds and upgrades leave entries behind: the constructor marks an entry as used, and `keep`
 * evicts the least recently used ones.
 *
 * There are no locks. `write` renames a finished draft into place, so a concurrent reader sees the old file, the new
 * file or none. V8 crashes on damaged bytecode, and would not notice an edit of `* 2` to `* 3` in the source, so
 * `verifiedBytecode` first verifies a checksum over the install's path, the source and the bytecode.
 */

import {
  accessSync,
  constants,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { cachedDataVersionTag } from 'node:v8';
import type { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import {
  bestEffort,
  bytecodeFile,
  draftFile,
  entryDirectory,
  evictBytecode,
} from './bytecode-eviction.ts';
import { readWithPrefixAndSuffix } from './read-between.ts';
import { CACHE_DIRECTORY_MODE } from './user-cache.ts';

/** The size of the trailer that follows the bytecode: a 4-byte checksum and a state byte. */
const TRAILER_BYTES = 5;
/** Values of the state byte. While a file is "growing", later threads add the functions that they compile. */
const STATE_GROWING = 0;
const STATE_COMPLETE = 1;
/** A cache file that grew by less than this factor is marked complete, since rewriting it would not pay off. */
const MIN_GROWTH_FACTOR = 1.005;

interface GrowingScript {
  readonly script: Script;
  /** Length of the bytecode that the script was loaded with. */
  readonly loadedBytes: number;
  readonly sourceSum: number;
}

export class BytecodeCache {
  private readonly directory: string;
  private readonly growing = new Map<string, GrowingScript>();

  /** @param install the directory that holds the scripts */
  constructor(
    private readonly root: string,
    private readonly install: string,
    kind: string,
  ) {
    const key = [install, process.version, cachedDataVersionTag(), kind].join('\n');
    this.directory = entryDirectory(root, key);
    bestEffort(() => utimesSync(this.directory, new Date(), new Date()));
  }

  /** Calls `compile` with the script's cached bytecode, or with undefined if none matches this exact source. */
  use(name: string, source: Buffer, compile: (bytecode: Buffer | undefined) => Script): Script {
    const sourceSum = crc32(source, crc32(this.install));
    const bytes = readWithPrefixAndSuffix(bytecodeFile(this.directory, name));
    const bytecode = bytes && verifiedBytecode(bytes, sourceSum);
    const isComplete = bytes?.at(-1) === STATE_COMPLETE;
    const script = compile(bytecode);
    const isUsed = bytecode !== undefined && !script.cachedDataRejected;
    if (!isUsed || !isComplete) {
      this.growing.set(name, { script, loadedBytes: isUsed ? bytecode.length : 0, sourceSum });
    }
    return script;
  }

  /** Saves the bytecode of scripts that compiled more functions since loading. Call it after the code has run. */
  keep(): void {
    if (this.growing.size === 0) return;

    bestEffort(() => {
      mkdirSync(this.directory, { recursive: true, mode: CACHE_DIRECTORY_MODE });
      // Fail before serializing anything if the cache is read-only.
      accessSync(this.directory, constants.W_OK);

      try {
        for (const [name, script] of this.growing)
          write(bytecodeFile(this.directory, name), script);
      } finally {
        evictBytecode(this.root);
      }
    });
    this.growing.clear();
  }
}

function verifiedBytecode(bytes: Buffer, sourceSum: number): Buffer | undefined {
  if (bytes.length <= TRAILER_BYTES) return undefined;
  const bytecode = bytes.subarray(0, -TRAILER_BYTES);
  return crc32(bytecode, sourceSum) === bytes.readUInt32BE(bytecode.length) ? bytecode : undefined;
}

function write(file: string, { script, loadedBytes, sourceSum }: GrowingScript): void {
  const bytecode = script.createCachedData();
  const storedBytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  // Keep the file if a concurrent thread has already written more bytecode to it.
  if (loadedBytes > 0 && storedBytes > bytecode.length + TRAILER_BYTES) return;

  const trailer = Buffer.alloc(TRAILER_BYTES);
  trailer.writeUInt32BE(crc32(bytecode, sourceSum));
  trailer[TRAILER_BYTES - 1] =
    bytecode.length > loadedBytes * MIN_GROWTH_FACTOR ? STATE_GROWING : STATE_COMPLETE;

  const draft = draftFile(file);
  try {
    writeFileSync(draft, Buffer.concat([bytecode, trailer]), { mode: 0o644 });
    renameSync(draft, file);
  } catch (error) {
    // Remove the temporary file if the rename fails, as it does on Windows while another process reads the target.
    rmSync(draft, { force: true });
    throw error;
  }
}
