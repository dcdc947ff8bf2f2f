/** `BlockReceiver`: writes the packets of a block to a replica and forwards them. */

import { ioError } from '../../../core/stdlib/java/index.ts';
import { ioException, isJava, JAVA, JavaException } from '../../hadoop-common/api.ts';
import { extendedName, xferAddress, xferAddresses } from '../protocols/block-names.ts';
import { HEARTBEAT_SEQNO, type PacketHeader, type WriteBlock } from '../protocols/data-transfer.ts';
import type { DataChannel, KeyedTimeout, Message } from '../transfer/channel.ts';
import { crc32c } from '../transfer/crc32c.ts';
import type { DataNode } from './datanode.ts';
import { DATANODE_LOG } from './log.ts';
import { PacketResponder } from './packet-responder.ts';
import type { Replica, ReplicaWriter } from './replica.ts';
import { pipelineTimeout } from './settings.ts';

export class BlockReceiver implements ReplicaWriter {
  private readonly responder: PacketResponder | undefined;
  private readonly beganMs: number;
  private isStopped = false;

  constructor(
    private readonly datanode: DataNode,
    private readonly request: Pick<WriteBlock, 'clientName' | 'stage' | 'targets' | 'source'>,
    private readonly replica: Replica,
    private readonly upstream: DataChannel,
    private readonly mirror: DataChannel | undefined,
    /** Called after each packet to limit the bandwidth. */
    private readonly throttle?: (bytes: number) => Promise<void>,
  ) {
    this.beganMs = datanode.sys.clock.monotonic();
    replica.writer = this;
    if (this.isClient) this.responder = this.newResponder();
  }

  /** Interrupts the write, and closes its connections. */
  stop(): void {
    this.isStopped = true;
    this.responder?.stop();
    this.upstream.close();
    this.mirror?.close();
  }

  announceRestart(): boolean {
    if (!this.responder || this.isStopped) return false;
    this.responder.announceRestart();
    return true;
  }

  /** Runs until the last packet. @throws JavaException */
  async receive(): Promise<void> {
    await Promise.all([this.packets(), this.responder?.run()]);
    if (!this.responder) await this.complete();
  }

  private get isClient(): boolean {
    const { clientName, stage } = this.request;
    return clientName !== '' && !stage.startsWith('TRANSFER_');
  }

  private async packets(): Promise<void> {
    const { settings, log } = this.datanode;
    try {
      for (;;) {
        const packet = await this.next(settings.socketTimeout);
        await this.packet(packet);
        if (this.throttle) await this.throttle(packet.data.length);
        if (packet.header.last) return;
      }
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const wasStopped = this.isStopped;
      this.stop();
      if (!this.responder) this.datanode.dataset.unfinalize(this.replica);
      if (!wasStopped) log.info(DATANODE_LOG, `Exception for ${this.name}`, error);
      throw error;
    }
  }

  private async next(patience: KeyedTimeout) {
    try {
      return await this.upstream.receive<PacketHeader>(patience);
    } catch (error) {
      if (!isJava(error, JAVA.eof)) throw error;
      throw ioError('Premature EOF from inputStream');
    }
  }

  /** Forwards the packet first, then writes it to disk. */
  private async packet(packet: Message<PacketHeader>): Promise<void> {
    const { header, data } = packet;
    const { mirror, replica, datanode } = this;
    const { seqno, offset, last, sync, checksum } = header;
    mirror?.forward(packet);

    const end = offset + data.length;
    if (seqno === HEARTBEAT_SEQNO) {
      this.responder?.enqueue({ seqno, end: 0, last: false, status: 'SUCCESS' });
      return;
    }

    // In a client's pipeline, only the last DataNode verifies the checksum.
    const isIntact = (mirror && this.request.clientName !== '') || crc32c(data) === checksum;
    if (isIntact) await this.write(offset, data, sync || (last && datanode.settings.syncOnClose));
    else await this.rejectPacket();

    const status = isIntact ? 'SUCCESS' : 'ERROR_CHECKSUM';
    this.responder?.enqueue({ seqno, end, last, status });
    if (replica.writer !== this) throw ioError('Interrupted receiveBlock');
  }

  /** Handles a checksum error. A client is told in the ack. @throws JavaException if the sender is a DataNode */
  private async rejectPacket(): Promise<void> {
    const { datanode, name, replica, request, upstream } = this;
    const { log } = datanode;
    log.warn(DATANODE_LOG, `Checksum error in block ${name} from ${upstream.remote}`);
    if (this.responder) return;
    if (request.source) {
      const from = xferAddress(request.source);
      log.info(DATANODE_LOG, `report corrupt ${name} from datanode ${from} to namenode`);
      await datanode.reportBad({ ...replica.block, poolId: replica.poolId }, request.source);
    }
    const mismatch = `Unexpected checksum mismatch while writing ${name} from ${upstream.remote}`;
    throw ioError(`Terminating due to a checksum error.${JAVA.io}: ${mismatch}`);
  }

  /** @throws JavaException for disk errors */
  private async write(offset: number, data: Uint8Array, sync: boolean): Promise<void> {
    const { counts, dataset } = this.datanode;
    const { replica } = this;
    counts.BytesWritten += data.length;
    try {
      // Skips bytes that are already on disk, which the client may resend after a pipeline recovery.
      const known = Math.max(0, replica.bytesOnDisk - offset);
      if (known < data.length) dataset.files.append(replica, data.subarray(known));
      if (sync) await this.sync();
    } catch (error) {
      throw this.diskError(error);
    }
  }

  /** Syncs the replica to disk, and logs a warning if that is slow. */
  private async sync(): Promise<void> {
    const { sys, log, dataset, settings } = this.datanode;
    const startedMs = sys.clock.monotonic();
    await dataset.files.sync(this.replica);
    const tookMs = Math.floor(sys.clock.monotonic() - startedMs);
    if (tookMs <= settings.slowIoMs) return;
    const text = `Slow flushOrSync took ${tookMs}ms (threshold=${settings.slowIoMs}ms), isSync:true`;
    log.warn(DATANODE_LOG, text);
  }

  private async complete(): Promise<void> {
    const { datanode, replica, request } = this;
    if (request.stage === 'TRANSFER_RBW') await datanode.dataset.convertTemporaryToRbw(replica);
    else await this.finalize();
  }

  private async finalize(): Promise<void> {
    const { sys, dataset, settings } = this.datanode;
    const { replica } = this;
    try {
      await dataset.finalize(replica);
    } catch (error) {
      throw this.diskError(error);
    }

    const paths = [replica.blockPath, replica.metaPath];
    sys.reportOptionalSync?.({
      key: 'dfs.datanode.synconclose',
      isSynced: settings.syncOnClose,
      paths,
    });
  }

  /** Converts a disk error to an `IOException`, and starts a check of the volumes. */
  private diskError(error: unknown): JavaException {
    const failure = ioException(error);
    void this.datanode.checkVolumes();
    return failure;
  }

  private get name(): string {
    return extendedName(this.replica);
  }

  private newResponder(): PacketResponder {
    const { datanode, request, replica, upstream, mirror } = this;
    const { targets } = request;
    const type = mirror
      ? `HAS_DOWNSTREAM_IN_PIPELINE, downstreams=${targets.length}:${xferAddresses(targets)}`
      : 'LAST_IN_PIPELINE';

    return new PacketResponder(datanode.sys, datanode.log, {
      name: `PacketResponder: ${this.name}, type=${type}`,
      upstream,
      mirror,
      mirrorPatience: pipelineTimeout(datanode.settings, targets.length),
      acknowledged: (end) => {
        replica.bytesAcked = Math.max(replica.bytesAcked, end);
      },
      finalize: async () => {
        await this.finalize();
        datanode.written(replica);

        const ends = `src: ${upstream.remote}, dest: ${upstream.local}`;
        const what = `bytes: ${replica.bytesOnDisk}, op: HDFS_WRITE, cliID: ${request.clientName}, offset: 0`;
        const block = `srvID: ${datanode.storage.uuid}, blockid: ${this.name}`;
        const tookNs = Math.round((datanode.sys.clock.monotonic() - this.beganMs) * 1_000_000);
        datanode.log.info(
          'DataNode.clienttrace',
          `${ends}, ${what}, ${block}, duration(ns): ${tookNs}`,
        );
      },
    });
  }
}
