/** Reads a tar file, which may be compressed with gzip or Zstandard. */

import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import { createTarDecoder, type ParsedTarEntry, type TarHeader } from 'modern-tar';
import { BadImage } from './bad-image.ts';

const GZIP_MAGIC = /^1f8b/;
/** A frame with data, or one of the skippable frames with which `pzstd` begins. */
const ZSTANDARD_MAGIC = /^(28b52ffd|5.2a4d18)/;
const CHUNK_BYTES = 2 ** 20;
const BLOCK_BYTES = 512;
const ZERO_BLOCK = Buffer.alloc(BLOCK_BYTES);
/** The limit of Linux. */
const MAX_PATH_LENGTH = 4096;

const TYPE_FLAGS = { pax: 'x', gnuSparse: 'S' };
/** Links, devices, directories and pipes have no data, whatever size they state. */
const TYPE_WITHOUT_DATA = /[1-6]/;
const TYPE_OF_METADATA = /[xgLK]/;
const PAX_SIZE = /(?:^|\n)\d+ size=(\d+)\n/;

export type TarEntry = ParsedTarEntry;

/**
 * Calls `visit` for each entry in turn. Resolves with the digest of the whole uncompressed file.
 * @param title names the file in an error
 * @throws BadImage
 */
export async function readTar(
  path: string,
  title: string,
  signal: AbortSignal | undefined,
  visit: (entry: TarEntry) => Promise<void> | void,
): Promise<string> {
  const hash = createHash('sha256');
  const { readable, writable } = createTarDecoder({ strict: true });
  let readError: Error | undefined;

  const feed = async () => {
    const writer = writable.getWriter();
    try {
      const outline = new TarOutline(title);
      for await (const chunk of uncompressed(path)) {
        signal?.throwIfAborted();
        hash.update(chunk);
        await writer.write(outline.take(chunk));
      }
      await writer.write(outline.finish());
      await writer.close();
    } catch (error) {
      readError = error as Error;
      await writer.abort(error).catch(() => {});
    }
  };

  const feeding = feed();
  try {
    for await (const entry of readable) {
      signal?.throwIfAborted();
      checkHeader(entry.header, title);
      await visit(entry);
      if (!entry.body.locked) await entry.body.cancel();
    }
    await feeding;
    if (readError) throw readError;
  } catch (error) {
    const isAboutFileSystem = (error as NodeJS.ErrnoException).syscall !== undefined;
    if (error instanceof BadImage || isAboutFileSystem) throw error;
    throw new BadImage(`${title} is no complete tar file (${(error as Error).message})`);
  }
  return `sha256:${hash.digest('hex')}`;
}

function checkHeader({ name, linkname = '', pax = {} }: TarHeader, title: string): void {
  if ([name, linkname].some((path) => path.length > MAX_PATH_LENGTH || path.includes('\0')))
    throw new BadImage(`${title} has a path that Linux does not allow`);
  if (Object.keys(pax).some((key) => key.startsWith('GNU.sparse.')))
    throw sparseFileError(title, pax['GNU.sparse.name'] ?? name);
}

function sparseFileError(title: string, name: string): BadImage {
  return new BadImage(`${title} has the sparse file \`${name}\`, which is not supported`);
}

/**
 * Follows the headers ahead of the decoder, for two things that it gets wrong. It rejects data after the end marker,
 * where eStargz keeps its index, and it takes GNU's type for sparse files for that of a regular file.
 */
class TarOutline {
  private partialBlock: Buffer = Buffer.alloc(0);
  private dataBlocksLeft = 0;
  /** Two in a row are the end marker. */
  private zeroBlocks = 0;
  private isInPaxRecords = false;
  /** Those for the next entry. */
  private paxRecords = '';

  constructor(private readonly title: string) {}

  /** Returns the whole blocks that this chunk completes, up to the end marker. @throws BadImage */
  take(chunk: Buffer): Buffer {
    const bytes = this.partialBlock.length > 0 ? Buffer.concat([this.partialBlock, chunk]) : chunk;
    let at = 0;
    for (; !this.hasEnded && at + BLOCK_BYTES <= bytes.length; at += BLOCK_BYTES) {
      if (this.dataBlocksLeft > 0) this.readData(bytes, at);
      else this.readHeader(bytes.subarray(at, at + BLOCK_BYTES));
    }

    this.partialBlock = bytes.subarray(this.hasEnded ? bytes.length : at);
    return bytes.subarray(0, at);
  }

  /** Some builders end a layer with its last byte of data, which container engines accept. A digest still detects a cut. */
  finish(): Buffer {
    const blocks = this.partialBlock.length > 0 ? 3 : 2;
    return Buffer.concat([this.partialBlock], blocks * BLOCK_BYTES);
  }

  private get hasEnded(): boolean {
    return this.zeroBlocks === 2;
  }

  private readData(bytes: Buffer, at: number): void {
    this.dataBlocksLeft--;
    if (this.isInPaxRecords) this.paxRecords += bytes.toString('latin1', at, at + BLOCK_BYTES);
  }

  private readHeader(header: Buffer): void {
    this.zeroBlocks = header.equals(ZERO_BLOCK) ? this.zeroBlocks + 1 : 0;
    if (this.zeroBlocks > 0) return;

    const type = header.toString('latin1', 156, 157);
    const isGnuSparse = type === TYPE_FLAGS.gnuSparse && textAt(header, 257, 5) === 'ustar';
    if (isGnuSparse) throw sparseFileError(this.title, textAt(header, 0, 100));

    const isMetadata = TYPE_OF_METADATA.test(type);
    const paxSize = isMetadata ? undefined : PAX_SIZE.exec(this.paxRecords)?.[1];
    const size = TYPE_WITHOUT_DATA.test(type) ? 0 : Number(paxSize ?? sizeIn(header));
    this.dataBlocksLeft = Math.ceil(size / BLOCK_BYTES);
    this.isInPaxRecords = type === TYPE_FLAGS.pax;
    if (this.isInPaxRecords || !isMetadata) this.paxRecords = '';
  }
}

/** The size is in octal digits, or in binary if it is too large for them. The decoder rejects a field that is neither. */
function sizeIn(header: Buffer): number {
  const isBinary = header[124] === 0x80;
  return isBinary
    ? Number(header.readBigUInt64BE(128))
    : Number.parseInt(textAt(header, 124, 12), 8);
}

function textAt(header: Buffer, offset: number, length: number): string {
  return header.toString('utf8', offset, offset + length).split('\0', 1)[0]!;
}

export async function digestOfFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of readInChunks(path)) hash.update(chunk);
  return `sha256:${hash.digest('hex')}`;
}

async function* uncompressed(path: string): AsyncGenerator<Buffer> {
  const file = await open(path);
  const { buffer: head } = await file.read(Buffer.alloc(4)).finally(() => file.close());
  const magic = head.toString('hex');

  if (ZSTANDARD_MAGIC.test(magic))
    yield* pipeline(readInChunks(path), createZstdDecompress({ chunkSize: CHUNK_BYTES }), () => {});
  else if (GZIP_MAGIC.test(magic))
    yield* pipeline(readInChunks(path), createGunzip({ chunkSize: CHUNK_BYTES }), () => {});
  else yield* readInChunks(path);
}

function readInChunks(path: string) {
  return createReadStream(path, { highWaterMark: CHUNK_BYTES });
}
