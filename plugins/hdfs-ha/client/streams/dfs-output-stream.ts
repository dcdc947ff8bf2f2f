/**
 * `DFSOutputStream`: writes packets of at most 64 KB. A flush waits until all DataNodes of the
 * pipeline have acknowledged them. Closing completes the file at the NameNode.
 */

import { immutableCopy } from '../../../../core/plugin/internal.ts';
import { ioError, JAVA } from '../../../../core/stdlib/java/index.ts';
import { JavaException, joinBytes } from '../../../hadoop-common/api.ts';
import { ecPolicyById } from '../../erasure/policies.ts';
import { hdfsKeys } from '../../keys/index.ts';
import type { ExtendedBlock, LocatedBlock } from '../../protocols/blocks.ts';
import type { FileStatus } from '../../protocols/client-protocol.ts';
import type { CreateModes } from '../../protocols/create-modes.ts';
import { PACKETS_PER_BATCH } from '../../protocols/data-transfer.ts';
import type { DFSClient } from '../dfs-client.ts';
import { DataStreamer } from './data-streamer.ts';
import { DFSStripedOutputStream } from './dfs-striped-output-stream.ts';
import { completeFile } from './namenode-retries.ts';
import type { FileOutput, WrittenFile } from './stream-client.ts';

export interface CreateOptions extends CreateModes {
  readonly overwrite: boolean;
  readonly createParent: boolean;
  readonly replication: number;
  readonly blockSize: number;
}

const LOG = 'hdfs.DFSOutputStream';

export class DFSOutputStream implements FileOutput {
  private readonly streamer: DataStreamer;
  private readonly packetSize: number;
  private readonly maxPackets: number;
  private readonly pending: Uint8Array[] = [];
  private pendingBytes = 0;
  /** The number of bytes of the current block that are already in packets. */
  private bytesCurBlock = 0;
  private seqno = 0;
  private lastFlushOffset = 0;
  /** Generation stamp of the last block that the NameNode persisted. */
  private persisted: number | undefined;
  private isOpen = true;

  private constructor(
    private readonly client: DFSClient,
    private readonly file: WrittenFile,
    last: LocatedBlock | null,
    previous: ExtendedBlock | null = null,
  ) {
    this.packetSize = client.conf.read(hdfsKeys['dfs.client-write-packet-size']);
    this.maxPackets = client.conf.read(hdfsKeys['dfs.client.write.max-packets-in-flight']);
    this.bytesCurBlock = last?.block.bytes ?? 0;
    this.lastFlushOffset = this.bytesCurBlock;
    this.streamer = new DataStreamer(client, file, last ?? undefined);
    if (previous) this.streamer.pipeline.block = previous;
    client.leases.put(file.fileId, this);
  }

  /** Creates a file. @throws JavaException of the NameNode */
  static async create(client: DFSClient, src: string, options: CreateOptions): Promise<FileOutput> {
    const { clientName } = client;
    const status = await client.namenode.create({ src, clientName, ...options });
    checkChunkSize(client, status);
    const policy = ecPolicyById(status.ecPolicy ?? 0);
    if (policy) return new DFSStripedOutputStream(client, fileOf(src, status), policy);
    return new DFSOutputStream(client, fileOf(src, status), null);
  }

  /** Opens a file for appending. @throws JavaException of the NameNode */
  static async append(
    client: DFSClient,
    src: string,
    newBlock = false,
    favoredNodes?: readonly string[],
  ): Promise<FileOutput> {
    const { clientName } = client;
    const request = { src, clientName, ...(newBlock && { newBlock }) };
    const { lastBlock, status } = await client.namenode.append(request);
    const file = { ...fileOf(src, status), favoredNodes };
    const policy = ecPolicyById(status.ecPolicy ?? 0);
    const previous = lastBlock?.block ?? null;

    if (policy) return new DFSStripedOutputStream(client, file, policy, previous);
    if (newBlock) return new DFSOutputStream(client, file, null, previous);
    if (lastBlock && lastBlock.block.bytes === status.blockSize) {
      throw ioError(`The last block for file ${src} is full.`);
    }
    return new DFSOutputStream(client, file, lastBlock);
  }

  async write(bytes: Uint8Array): Promise<void> {
    this.check();
    this.pending.push(bytes);
    this.pendingBytes += bytes.length;
    while (this.pendingBytes >= this.room()) await this.queuePacket(false);
    // Copies the unsent remainder, because the caller may reuse its array after this call.
    const rest = this.pending.pop();
    if (rest) this.pending.push(rest.slice());
  }

  hflush(): Promise<void> {
    return this.flushOrSync(false);
  }

  hsync(): Promise<void> {
    return this.flushOrSync(true);
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;

    this.isOpen = false;
    try {
      if (this.streamer.isClosed && this.streamer.error) throw this.streamer.error;
      if (this.pendingBytes > 0) await this.queuePacket(false);
      if (this.bytesCurBlock > 0) await this.queueLastPacket();
      await this.streamer.flush();
      const { block } = this.streamer.pipeline;
      this.streamer.close();
      await completeFile(this.client, this.file, block);
    } finally {
      this.abort();
    }
  }

  dataNodeUuids(): readonly string[] {
    return this.streamer.pipeline.nodes.map(({ uuid }) => uuid);
  }

  exclude(uuids: readonly string[]): void {
    this.streamer.pipeline.exclude(uuids);
  }

  onLost(handler: (address: string, uuid: string) => void): void {
    this.streamer.pipeline.onLost = handler;
  }

  onBroken(handler: (why: JavaException) => void): void {
    this.streamer.onBroken = handler;
  }

  abort(): void {
    this.isOpen = false;
    this.streamer.close();
    this.client.leases.closeFile(this.file.fileId);
  }

  private check(): void {
    if (!this.isOpen || this.streamer.isClosed) this.streamer.check();
  }

  /** The number of Hadoop packets that the next simulated packet stands for. */
  private get packets(): number {
    return this.pendingBytes >= PACKETS_PER_BATCH * this.packetSize ? PACKETS_PER_BATCH : 1;
  }

  private room(): number {
    return Math.min(this.packets * this.packetSize, this.file.blockSize - this.bytesCurBlock);
  }

  private async queuePacket(sync: boolean): Promise<void> {
    const limit = Math.ceil(this.maxPackets / this.packets);
    const data = this.takePending(Math.min(this.pendingBytes, this.room()));
    const offset = this.bytesCurBlock;
    this.bytesCurBlock += data.length;
    await this.streamer.queue({ seqno: this.seqno++, offset, data, last: false, sync }, limit);
    if (this.bytesCurBlock === this.file.blockSize) await this.queueLastPacket();
  }

  private async queueLastPacket(): Promise<void> {
    const offset = this.bytesCurBlock;
    this.bytesCurBlock = 0;
    this.lastFlushOffset = 0;
    const end = { seqno: this.seqno++, offset, data: new Uint8Array(0), last: true, sync: false };
    await this.streamer.queue(end, this.maxPackets);
  }

  private takePending(length: number): Uint8Array {
    const pieces: Uint8Array[] = [];
    for (let at = 0; at < length;) {
      const part = this.pending.shift() as Uint8Array;
      const piece = part.subarray(0, length - at);
      pieces.push(piece);
      at += piece.length;
      if (piece.length < part.length) this.pending.unshift(part.subarray(piece.length));
    }
    this.pendingBytes -= length;
    return immutableCopy(joinBytes(pieces));
  }

  private async flushOrSync(sync: boolean): Promise<void> {
    this.check();
    try {
      const isNew = this.bytesCurBlock + this.pendingBytes > this.lastFlushOffset;
      if (this.pendingBytes > 0 || (sync && this.bytesCurBlock > 0 && !isNew)) {
        await this.queuePacket(sync);
      }
      this.lastFlushOffset = this.bytesCurBlock;
      await this.streamer.flush();
      await this.persistBlocks();
      this.streamer.pipeline.isHflushed = true;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.client.log.warn(LOG, 'Error while syncing', error);
      this.streamer.error = error;
      this.abort();
      throw error;
    }
  }

  /** Makes the NameNode write a newly allocated block, with its current length, to its edit log. */
  private async persistBlocks(): Promise<void> {
    const { block } = this.streamer.pipeline;
    if (block === null || block.stamp === this.persisted) return;
    this.persisted = block.stamp;
    const { clientName, namenode } = this.client;
    const { src, fileId } = this.file;
    await namenode.fsync({ src, clientName, fileId, lastBlockLength: block.bytes });
  }
}

function fileOf(src: string, { fileId, blockSize, replication }: FileStatus): WrittenFile {
  return { src, fileId, blockSize, replication };
}

/** Checksums always cover 512 bytes here, but the real client refuses a size that does not fit. @throws JavaException */
function checkChunkSize({ conf }: DFSClient, { blockSize }: FileStatus): void {
  const key = hdfsKeys['dfs.bytes-per-checksum'];
  const bytes = conf.read(key);
  if (blockSize % bytes === 0) return;
  throw new JavaException(
    JAVA.hadoopIllegalArgument,
    `Invalid values: ${key.name} (=${bytes}) must divide block size (=${blockSize}).`,
  );
}
