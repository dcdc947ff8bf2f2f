/** `BlockReceiver.PacketResponder`: acknowledges a packet once this and all downstream DataNodes have it. */

import type { System } from '../../../core/plugin/index.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import { JavaException, type Logger } from '../../hadoop-common/api.ts';
import {
  type PipelineAck,
  type TransferStatus,
  UNKNOWN_SEQNO,
} from '../protocols/data-transfer.ts';
import type { DataChannel, KeyedTimeout } from '../transfer/channel.ts';
import { Monitor } from '../transfer/monitor.ts';
import { DATANODE_LOG } from './log.ts';

export interface WrittenPacket {
  readonly seqno: number;
  /** End offset in the block. */
  readonly end: number;
  readonly last: boolean;
  readonly status: TransferStatus;
}

export interface ResponderOptions {
  /** `PacketResponder: BP-…:blk_…, type=LAST_IN_PIPELINE` */
  readonly name: string;
  readonly upstream: DataChannel;
  readonly mirror: DataChannel | undefined;
  readonly mirrorPatience: KeyedTimeout;
  /** Called when this and all downstream DataNodes have the block up to `end`. */
  readonly acknowledged: (end: number) => void;
  /** Called when the block is complete. @throws JavaException */
  readonly finalize: () => Promise<void>;
}

export class PacketResponder {
  private readonly packets: WrittenPacket[] = [];
  private readonly queue: Monitor;
  private isStopped = false;

  constructor(
    sys: System,
    private readonly log: Logger,
    private readonly options: ResponderOptions,
  ) {
    this.queue = new Monitor(sys);
  }

  enqueue(packet: WrittenPacket): void {
    this.packets.push(packet);
    this.queue.notifyAll();
  }

  /** Stops without acknowledging the remaining packets. */
  stop(): void {
    this.isStopped = true;
    this.queue.notifyAll();
  }

  /** `sendOOBResponse`: the last answer that the writer gets. */
  announceRestart(): void {
    this.log.info(DATANODE_LOG, 'Sending an out of band ack of type OOB_RESTART');
    const ack: PipelineAck = { seqno: UNKNOWN_SEQNO, replies: ['OOB_RESTART'] };
    this.options.upstream.send(ack);
    this.stop();
  }

  async run(): Promise<void> {
    const { name, upstream, mirror } = this.options;
    try {
      while (!this.isStopped && (await this.respond()));
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      if (!this.isStopped) {
        this.log.warn(DATANODE_LOG, 'IOException in PacketResponder.run(): ', error);
        this.log.info(DATANODE_LOG, name, error);
      }
      upstream.close();
    }

    mirror?.close();
    this.log.info(DATANODE_LOG, `${name} terminating`);
  }

  private async respond(): Promise<boolean> {
    const { upstream, mirror, name } = this.options;
    let downstream: PipelineAck | undefined;
    if (mirror) {
      downstream = await this.readAck(mirror);
      if (this.isStopped) return false;
      if (!downstream || downstream.seqno === UNKNOWN_SEQNO) {
        const replies = ['SUCCESS', ...(downstream?.replies ?? ['ERROR'])];
        upstream.send({ seqno: UNKNOWN_SEQNO, replies });
        return false;
      }
    }

    const packet = await this.nextPacket();
    if (packet === undefined) return false;
    if (downstream && downstream.seqno !== packet.seqno) {
      throw ioError(`${name}seqno: expected=${packet.seqno}, received=${downstream.seqno}`);
    }

    if (packet.last) await this.options.finalize();
    const replies = [packet.status, ...(downstream?.replies ?? [])];
    if (replies.every((reply) => reply === 'SUCCESS')) this.options.acknowledged(packet.end);

    const ack: PipelineAck = { seqno: packet.seqno, replies };
    upstream.send(ack);
    this.check(replies);
    return !packet.last;
  }

  /** Reads from the downstream DataNode; undefined on errors. */
  private async readAck(mirror: DataChannel): Promise<PipelineAck | undefined> {
    const { name, mirrorPatience } = this.options;
    try {
      return (await mirror.receive<PipelineAck>(mirrorPatience)).header;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      if (!this.isStopped) this.log.info(DATANODE_LOG, name, error);
      return undefined;
    }
  }

  private async nextPacket(): Promise<WrittenPacket | undefined> {
    while (!this.isStopped && this.packets.length === 0) await this.queue.wait();
    return this.packets.shift();
  }

  /** Throws if the replies show that this DataNode got or sent corrupt data. @throws JavaException */
  private check(replies: readonly TransferStatus[]): void {
    const [mine, next] = replies;
    if (mine === 'ERROR_CHECKSUM') {
      const why = 'Shutting down writer and responder due to a checksum error in received data.';
      throw ioError(`${why} The error response has been sent upstream.`);
    }
    if (next === 'ERROR_CHECKSUM') {
      const why =
        'Shutting down writer and responder since the down streams reported the data sent by this thread is corrupt';
      throw ioError(why);
    }
  }
}
