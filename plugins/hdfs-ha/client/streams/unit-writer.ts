/** `StripedDataStreamer`: writes one internal block of a group to one DataNode. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import type { DatanodeInfo, ExtendedBlock } from '../../protocols/blocks.ts';
import {
  type BlockOpResponse,
  type PacketHeader,
  type PipelineAck,
  pipelineFields,
  type WriteBlock,
} from '../../protocols/data-transfer.ts';
import { DataChannel } from '../../transfer/channel.ts';
import { checkStatus } from '../../transfer/check-status.ts';
import { crc32c } from '../../transfer/crc32c.ts';
import type { DFSClient } from '../dfs-client.ts';
import { readTimeout, writeTimeout } from './stream-client.ts';

const PACKET_BYTES = 64 * 1024;

export class UnitWriter {
  private channel: DataChannel | undefined;
  private seqno = 0;
  private offset = 0;

  constructor(
    private readonly client: DFSClient,
    readonly node: DatanodeInfo,
    readonly block: ExtendedBlock,
  ) {}

  get isOpen(): boolean {
    return this.channel !== undefined;
  }

  /** Connects to the DataNode when the first bytes are written. @throws JavaException */
  async write(bytes: Uint8Array): Promise<void> {
    if (bytes.length === 0) return;
    this.channel ??= await this.open();
    for (let at = 0; at < bytes.length; at += PACKET_BYTES) {
      await this.send(bytes.subarray(at, at + PACKET_BYTES), false);
    }
  }

  /** @throws JavaException */
  async close(): Promise<void> {
    if (this.channel) await this.send(new Uint8Array(0), true);
    this.abort();
  }

  abort(): void {
    this.channel?.close();
    this.channel = undefined;
  }

  private async open(): Promise<DataChannel> {
    const { client, node, block } = this;
    const patience = readTimeout(client, 1);
    const channel = await DataChannel.connect(client.sys, node.address, node.xferPort, patience);
    const request: WriteBlock = {
      op: 'WRITE_BLOCK',
      block,
      clientName: client.clientName,
      ...pipelineFields([node]),
      stage: 'PIPELINE_SETUP_CREATE',
      minBytesRcvd: 0,
      maxBytesRcvd: 0,
      newStamp: block.stamp,
    };

    try {
      channel.send(request);
      const { header } = await channel.receive<BlockOpResponse>(patience);
      checkStatus(header, 'ack with firstBadLink as ');
      return channel;
    } catch (error) {
      channel.close();
      throw error;
    }
  }

  private async send(data: Uint8Array, last: boolean): Promise<void> {
    const { client, seqno, offset } = this;
    const channel = this.channel!;
    const header: PacketHeader = { seqno, offset, last, sync: false, checksum: crc32c(data) };
    this.seqno += 1;
    this.offset += data.length;
    channel.send(header, data);
    await channel.flush(writeTimeout(client, 1));
    const { replies } = (await channel.receive<PipelineAck>(readTimeout(client, 1))).header;
    if (replies.every((reply) => reply === 'SUCCESS')) return;
    throw ioError(`Bad response ${replies} from ${this.node.hostName}`);
  }
}
