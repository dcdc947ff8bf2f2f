/** `hdfs debug verifyMeta` and `computeMeta`: verify or compute the checksum (`.meta`) file of a replica. */

import { type System, SystemError } from '../../../../core/plugin/index.ts';
import { ioException, withJavaIo } from '../../../hadoop-common/api.ts';
import { resolvePath } from '../../../zookeeper/api.ts';
import { checksumMismatch } from '../../protocols/checksum-mismatch.ts';
import {
  BYTES_PER_CHECKSUM,
  crc32c,
  encodeChecksums,
  META_HEADER_BYTES,
  verifiedLength,
} from '../../transfer/crc32c.ts';
import { takeOption } from '../hdfs-tool.ts';
import type { DebugCommand } from './debug-command.ts';

export const verifyMeta: DebugCommand = {
  usage: 'verifyMeta -meta <metadata-file> [-block <block-file>]',
  help: '  Reads a file of checksums, and compares it with its block.',
  async run(sys, args) {
    const blockFile = takeOption('-block', args);
    const metaFile = takeOption('-meta', args);
    if (metaFile === undefined) return sys.fail(1, 'You must specify a meta file with -meta');

    const unreadable = (why: string) =>
      sys.fail(1, `Failed to read HDFS metadata file header for ${metaFile}: ${why}\n`);

    let meta: Uint8Array;
    try {
      meta = read(sys, metaFile);
    } catch (error) {
      return unreadable(ioException(error).text);
    }
    if (meta.length < META_HEADER_BYTES) return unreadable('java.io.EOFException');

    sys.print(`Checksum type: DataChecksum(type=CRC32C, chunkSize=${BYTES_PER_CHECKSUM})`);
    if (blockFile === undefined) return 0;

    const data = await withJavaIo(() => read(sys, blockFile));
    const good = verifiedLength(data, meta);
    if (good === data.length) {
      sys.print(`Checksum verification succeeded on block file ${blockFile}`);
      return 0;
    }

    const at = META_HEADER_BYTES + (4 * good) / BYTES_PER_CHECKSUM;
    const expected = new DataView(meta.buffer, meta.byteOffset).getUint32(at);
    const computed = crc32c(data.subarray(good, good + BYTES_PER_CHECKSUM));
    const what = checksumMismatch(blockFile, good, expected, computed);
    sys.print(`verifyChunkedSums error: org.apache.hadoop.fs.ChecksumException: ${what}\n`);
    return 1;
  },
};

export const computeMeta: DebugCommand = {
  usage: 'computeMeta -block <block-file> -out <output-metadata-file>',
  help: '  Writes new checksums for a block. They hide any damage that the block has.',
  async run(sys, args) {
    const blockFile = takeOption('-block', args);
    if (blockFile === undefined) return sys.fail(2, 'You must specify a block file with -block');

    const block = resolvePath(sys.cwd, blockFile);
    if (!sys.disk.exists(block) || sys.disk.stat(block).kind !== 'file') {
      return sys.fail(3, `Block file <${blockFile}> does not exist or is not a file`);
    }

    const out = takeOption('-out', args);
    if (out === undefined) return sys.fail(4, 'You must specify a output file with -out');

    const target = resolvePath(sys.cwd, out);
    if (sys.disk.exists(target)) return sys.fail(5, 'output file already exists!');

    await withJavaIo(() => sys.disk.write(target, encodeChecksums(sys.disk.read(block))));
    const saved = `saved metadata to meta file ${out}`;
    sys.print(`Checksum calculation succeeded on block file ${blockFile} ${saved}`);
    return 0;
  },
};

/** Reads a local file. Error messages show the path as it was typed. */
function read(sys: System, path: string): Uint8Array {
  try {
    return sys.disk.read(resolvePath(sys.cwd, path));
  } catch (error) {
    throw error instanceof SystemError ? new SystemError(error.code, path) : error;
  }
}
