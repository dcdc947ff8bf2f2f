/**
 * A cache of V8 bytecode on disk, one per kind of thread. It saves about 20 % of the CPU time of one run of
 * ha-hdfs/failover.yaml (compare with NODE_DISABLE_COMPILE_CACHE=1). V8 compiles functions on first call, so
 * threads add what they compiled. V8 crashes on damaged bytecode, so each file ends with a checksum.
 */

import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import type { Script } from 'node:vm';
import { threadId } from 'node:worker_threads';
import { crc32 } from 'node:zlib';
import { readWithPrefixAndSuffix } from './read-between.ts';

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
  readonly known: number;
  readonly sourceSum: number;
}

export class BytecodeCache {
  private readonly directory: string;
  private readonly isWritable: boolean;
  private readonly growing = new Map<string, GrowingScript>();

  /** @param own the cache folder inside the package, which may not be writable */
  constructor(
    private readonly own: string,
    kind: string,
  ) {
    const place = join(`${process.version}-${cachedDataVersionTag()}`, kind);
    this.directory = join(own, place);
    this.isWritable = canWrite(this.directory);
    if (this.isWritable || existsSync(this.directory)) return;
    this.directory = join(cacheOfUser() ?? own, 'quorate', place);
    this.isWritable = canWrite(this.directory);
  }

  /** Calls `compile` with the script's cached bytecode, or with undefined if none matches this exact source. */
  use(name: string, source: Buffer, compile: (bytecode: Buffer | undefined) => Script): Script {
    // Bytecode includes the script's path, by which stack traces tell our code from the user's.
    const sourceSum = crc32(source, crc32(this.own));
    const bytes = readWithPrefixAndSuffix(join(this.directory, name));
    const bytecode = bytes && checked(bytes, sourceSum);
    const isComplete = bytes?.at(-1) === STATE_COMPLETE;
    const script = compile(bytecode);
    const isUsed = bytecode !== undefined && !script.cachedDataRejected;
    if (!isUsed || !isComplete) {
      this.growing.set(name, { script, known: isUsed ? bytecode.length : 0, sourceSum });
    }
    return script;
  }

  /** Saves the bytecode of scripts that compiled more functions since loading. Call it after the code has run. */
  keep(): void {
    if (!this.isWritable || this.growing.size === 0) return;
    try {
      for (const [name, script] of this.growing) write(join(this.directory, name), script);
    } catch {
      // Ignore write errors such as a full disk: the cache is optional.
    }
    this.growing.clear();
  }
}

function checked(bytes: Buffer, sourceSum: number): Buffer | undefined {
  if (bytes.length <= TRAILER_BYTES) return undefined;
  const bytecode = bytes.subarray(0, -TRAILER_BYTES);
  return crc32(bytecode, sourceSum) === bytes.readUInt32BE(bytecode.length) ? bytecode : undefined;
}

function write(file: string, { script, known, sourceSum }: GrowingScript): void {
  const bytecode = script.createCachedData();
  const kept = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  // Keep the file if a concurrent thread has already written more bytecode to it.
  if (known > 0 && kept > bytecode.length + TRAILER_BYTES) return;
  const trailer = Buffer.alloc(TRAILER_BYTES);
  trailer.writeUInt32BE(crc32(bytecode, sourceSum));
  trailer[TRAILER_BYTES - 1] =
    bytecode.length > known * MIN_GROWTH_FACTOR ? STATE_GROWING : STATE_COMPLETE;
  const draft = `${file}.${process.pid}-${threadId}`;
  try {
    writeFileSync(draft, Buffer.concat([bytecode, trailer]));
    renameSync(draft, file);
  } catch (error) {
    // Remove the temporary file if the rename fails, as it does on Windows while another process reads the target.
    rmSync(draft, { force: true });
    throw error;
  }
}

/** The folder for another cache: beside the bytecode in `own`, or else in the user's cache. */
export function writableCacheDirectory(own: string, name: string): string {
  return canWrite(join(own, name)) ? join(own, name) : join(cacheOfUser() ?? own, 'quorate', name);
}

function canWrite(directory: string): boolean {
  try {
    mkdirSync(directory, { recursive: true });
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function cacheOfUser(): string | undefined {
  const { XDG_CACHE_HOME = '' } = process.env;
  if (isAbsolute(XDG_CACHE_HOME)) return XDG_CACHE_HOME;
  try {
    return join(homedir(), '.cache');
  } catch {
    // The user lookup fails in containers whose user is not in /etc/passwd.
    return undefined;
  }
}
