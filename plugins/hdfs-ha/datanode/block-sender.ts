/** `BlockSender`: sends a range of a replica as packets to a reader or another DataNode. */

import type { System } from '../../../core/plugin/index.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import { JAVA, JavaException } from '../../hadoop-common/api.ts';
import { extendedName } from '../protocols/block-names.ts';
import type { ExtendedBlock } from '../protocols/blocks.ts';
import { PACKETS_PER_BATCH, type PacketHeader } from '../protocols/data-transfer.ts';
import type { DataChannel, KeyedTimeout } from '../transfer/channel.ts';
import { alignToChunks, BYTES_PER_CHECKSUM, crc32c, type Range } from '../transfer/crc32c.ts';
import type { DataNode } from './datanode.ts';
import type { Replica } from './replica.ts';

const PACKET_BYTES = 64 * 1024;
/** The disk reads `bytes` at once, and then needs `ms` before the next burst. */
const BURST = { bytes: 4 * 1024 * 1024, ms: 4 };
const CHECKSUM_BYTES = 4;
/** `waitForMinLength`: waits for data that the reader knows of but that has not arrived yet. */
const WAIT_TRIES = 30;
const WAIT_MS = 100;

export class BlockSender {
  /** The requested range widened to whole checksum chunks, as Hadoop sends it. */
  private readonly chunks: Range;
  private readonly data: Uint8Array;
  private readonly isIntact: boolean;

  private constructor(
    private readonly datanode: DataNode,
    replica: Replica,
    private readonly range: Range,
  ) {
    const { files } = datanode.dataset;
    this.chunks = alignToChunks(range);
    this.data = files.read(replica, this.chunks);
    this.isIntact = files.isIntact(replica, this.data, this.chunks);
  }

  /** @throws JavaException if there is no such replica or range */
  static async open(datanode: DataNode, block: ExtendedBlock, range: Range): Promise<BlockSender> {
    const { dataset, sys } = datanode;
    const replica = dataset.get(block);
    const end = range.offset + range.length;
    if (replica.state === 'RBW') await waitForLength(sys, replica, end);
    const name = extendedName(block);

    if (replica.stamp < block.stamp) {
      throw ioError(`Replica gen stamp < block genstamp, block=${name}, replica=${replica}`);
    }
    if (replica.visibleBytes < 0) {
      throw ioError(`Replica is not readable, block=${name}, replica=${replica}`);
    }
    if (!sys.disk.exists(replica.metaPath)) {
      // The replica's files were deleted outside HDFS, so report the replica as deleted.
      datanode.announce(replica, 'DELETED_BLOCK');
      dataset.invalidate(replica.poolId, [replica.block], () => {});
      throw new JavaException(JAVA.fileNotFound, `Meta-data not found for ${name}`);
    }
    if (end > replica.bytesOnDisk) {
      const what = `don't match block ${name} ( blockLen ${replica.bytesOnDisk} )`;
      throw ioError(` Offset ${range.offset} and length ${range.length} ${what}`);
    }
    return new BlockSender(datanode, replica, range);
  }

  /** The bytes that Hadoop sends for this range, including checksums. */
  get wireBytes(): number {
    return this.data.length + (this.chunks.length / BYTES_PER_CHECKSUM) * CHECKSUM_BYTES;
  }

  /** `sendBlock`, including the empty last packet. @throws JavaException */
  async send(
    channel: DataChannel,
    patience: KeyedTimeout,
    throttle?: (bytes: number) => Promise<void>,
  ): Promise<void> {
    const { offset, length } = this.range;
    const end = offset + length;
    const wanted = this.data.subarray(offset - this.chunks.offset, end - this.chunks.offset);
    for (let done = 0; done < length;) {
      if (done > 0 && done % BURST.bytes === 0) await this.datanode.sys.sleep(BURST.ms);
      const packets = length - done >= PACKETS_PER_BATCH * PACKET_BYTES ? PACKETS_PER_BATCH : 1;
      const data = wanted.subarray(done, done + packets * PACKET_BYTES);
      channel.send(this.header(offset + done, data, false), data);
      done += packets * PACKET_BYTES;
      await channel.flush(patience);
      if (throttle) await throttle(data.length);
    }

    const nothing = new Uint8Array(0);
    channel.send(this.header(end, nothing, true), nothing);
  }

  /** Builds a packet header. If the data does not match its `.meta` file, the checksum is deliberately wrong. */
  private header(offset: number, data: Uint8Array, last: boolean): PacketHeader {
    const actual = crc32c(data);
    const checksum = this.isIntact ? actual : ~actual >>> 0;
    return { seqno: Math.floor(offset / PACKET_BYTES), offset, last, sync: false, checksum };
  }
}

async function waitForLength(sys: System, replica: Replica, bytes: number): Promise<void> {
  for (let tries = 0; tries < WAIT_TRIES && replica.bytesOnDisk < bytes; tries++) {
    await sys.sleep(WAIT_MS);
  }
  if (replica.bytesOnDisk >= bytes) return;
  throw ioError(`Need ${bytes} bytes, but only ${replica.bytesOnDisk} bytes available`);
}
