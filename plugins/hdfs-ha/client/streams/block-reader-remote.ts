/** `BlockReaderRemote`: reads a range of one block from one DataNode. */

import { isZeros } from '../../../../core/plugin/internal.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import type { DatanodeInfo, ExtendedBlock } from '../../protocols/blocks.ts';
import { checksumMismatch } from '../../protocols/checksum-mismatch.ts';
import type {
  BlockOpResponse,
  ClientReadStatus,
  PacketHeader,
  ReadBlock,
} from '../../protocols/data-transfer.ts';
import { DataChannel } from '../../transfer/channel.ts';
import { checkStatus } from '../../transfer/check-status.ts';
import { crc32c } from '../../transfer/crc32c.ts';
import type { DFSClient } from '../dfs-client.ts';
import { readTimeout } from './stream-client.ts';

export const CHECKSUM_EXCEPTION = 'org.apache.hadoop.fs.ChecksumException';

export interface BlockRange {
  readonly src: string;
  readonly block: ExtendedBlock;
  readonly offset: number;
  readonly length: number;
}

/** @param onAccepted called when the DataNode has accepted the request. @throws JavaException */
export async function readBlockRange(
  client: Pick<DFSClient, 'clientName' | 'conf' | 'sys'>,
  node: DatanodeInfo,
  { src, block, offset, length }: BlockRange,
  onAccepted?: () => void,
): Promise<Uint8Array> {
  const { clientName, sys } = client;
  const patience = readTimeout(client, 0);
  const channel = await DataChannel.connect(sys, node.address, node.xferPort, patience);
  try {
    channel.send({ op: 'READ_BLOCK', block, clientName, offset, length } satisfies ReadBlock);
    const response = await channel.receive<BlockOpResponse>(patience);
    const ends = `self=${channel.local}, remote=${channel.remote}`;
    const what = `for file ${src}, for pool ${block.poolId} block ${block.id}_${block.stamp}`;
    checkStatus(response.header, `for OP_READ_BLOCK, ${ends}, ${what}`);
    onAccepted?.();

    const bytes = new Uint8Array(length);
    let at = 0;
    for (;;) {
      const { header, data } = await channel.receive<PacketHeader>(readTimeout(client, 0));
      if (header.last) break;
      const computed = crc32c(data);
      if (computed !== header.checksum) {
        const text = checksumMismatch(src, offset + at, header.checksum, computed);
        throw new JavaException(CHECKSUM_EXCEPTION, text);
      }
      if (!isZeros(data)) bytes.set(data.subarray(0, length - at), at);
      at += data.length;
    }
    if (at < length) throw ioError('Unexpected EOS from the reader');

    channel.send({ status: 'CHECKSUM_OK' } satisfies ClientReadStatus);
    return bytes;
  } finally {
    channel.close();
  }
}
