/** Reads a tar file, which may be compressed with gzip or Zstandard. */

import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import { createTarDecoder, type ParsedTarEntry } from 'modern-tar';
import { BadImage } from './bad-image.ts';

const GZIP_MAGIC = '1f8b';
const ZSTANDARD_MAGIC = '28b52ffd';
const CHUNK_BYTES = 2 ** 20;
const BLOCK_BYTES = 512;

export type TarEntry = ParsedTarEntry;

/**
 * Calls `visit` for each entry in turn. Resolves with the digest of the uncompressed file.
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
      let length = 0;
      for await (const chunk of uncompressed(path)) {
        signal?.throwIfAborted();
        hash.update(chunk);
        length += chunk.length;
        await writer.write(chunk);
      }
      await writer.write(endOfArchive(length));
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

/** Some builders end a layer with its last byte of data, which container engines accept. A digest still detects a cut. */
function endOfArchive(lengthBytes: number): Uint8Array {
  const paddingBytes = (BLOCK_BYTES - (lengthBytes % BLOCK_BYTES)) % BLOCK_BYTES;
  return new Uint8Array(paddingBytes + 2 * BLOCK_BYTES);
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

  if (magic === ZSTANDARD_MAGIC)
    yield* pipeline(readInChunks(path), createZstdDecompress({ chunkSize: CHUNK_BYTES }), () => {});
  else if (magic.startsWith(GZIP_MAGIC))
    yield* pipeline(readInChunks(path), createGunzip({ chunkSize: CHUNK_BYTES }), () => {});
  else yield* readInChunks(path);
}

function readInChunks(path: string) {
  return createReadStream(path, { highWaterMark: CHUNK_BYTES });
}
