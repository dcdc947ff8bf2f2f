/**
 * Sends the packets of a file through pipelines, block by block.
 *
 * A packet stays in the send window until all DataNodes have acknowledged it. When a DataNode fails, the
 * pipeline is recovered and the window is resent, at most five times without progress. The last packet of
 * a block is sent only after all earlier packets are acknowledged. An idle pipeline gets heartbeats.
 * An error that cannot be attributed to a DataNode fails the stream.
 */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf, JavaException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { datanodeName, extendedName } from '../../protocols/block-names.ts';
import type { LocatedBlock } from '../../protocols/blocks.ts';
import {
  HEARTBEAT_SEQNO,
  type PacketHeader,
  type PipelineAck,
} from '../../protocols/data-transfer.ts';
import { CLOSED_CHANNEL } from '../../transfer/channel.ts';
import { crc32c } from '../../transfer/crc32c.ts';
import { Monitor } from '../../transfer/monitor.ts';
import type { DFSClient } from '../dfs-client.ts';
import { Pipeline } from './pipeline.ts';
import { readTimeout, STREAMER_LOG, type WrittenFile, writeTimeout } from './stream-client.ts';

/** `DFSPacket`: a part of a block that is sent through the pipeline. */
interface DFSPacket {
  readonly seqno: number;
  /** Offset in the block. */
  readonly offset: number;
  readonly data: Uint8Array;
  /** Whether this is the empty packet that ends a block. */
  readonly last: boolean;
  readonly sync: boolean;
}

const MAX_REPAIRS = 5;
const HEARTBEAT = {
  seqno: HEARTBEAT_SEQNO,
  offset: 0,
  data: new Uint8Array(0),
  last: false,
  sync: false,
};

export class DataStreamer {
  readonly pipeline: Pipeline;
  isClosed = false;
  /** The error that closed the stream, or else the last error that it recovered from. */
  error: JavaException | undefined;
  /** Called as soon as the stream fails, even if no write is in progress. */
  onBroken: ((why: JavaException) => void) | undefined;
  private readonly window: DFSPacket[] = [];
  /** The number of packets in the send window that were sent to the current pipeline. */
  private sent = 0;
  private repairsLeft = MAX_REPAIRS;
  private quietSinceMs = 0;
  private readonly change: Monitor;

  constructor(
    private readonly client: DFSClient,
    file: WrittenFile,
    lastBlock?: LocatedBlock,
  ) {
    this.change = new Monitor(client.sys);
    this.pipeline = new Pipeline(client, file, lastBlock);
    client.sys.thread(`DataStreamer of ${client.clientName} for ${file.src}`).run(() => this.run());
  }

  /** Queues a packet, blocking while more than `limit` packets are unacknowledged. @throws JavaException */
  async queue(packet: DFSPacket, limit: number): Promise<void> {
    while (this.window.length > limit) await this.change.wait();
    this.check();
    this.window.push(packet);
    this.change.notifyAll();
  }

  /** Waits until all packets queued so far are acknowledged. @throws JavaException */
  async flush(): Promise<void> {
    const newest = this.window.at(-1);
    while (newest && this.window.includes(newest)) await this.change.wait();
    this.check();
  }

  close(why = this.error): void {
    this.error = why;
    this.isClosed = true;
    this.pipeline.disconnect();
    this.window.length = 0;
    this.change.notifyAll();
  }

  /** @throws JavaException the error that closed the stream */
  check(): void {
    if (this.isClosed) throw this.error ?? new JavaException(CLOSED_CHANNEL, '');
  }

  private get isHealthy(): boolean {
    return !this.isClosed && this.pipeline.suspect === undefined;
  }

  private async run(): Promise<void> {
    while (!this.isClosed) {
      const error = await exceptionOf(() => (this.isHealthy ? this.advance() : this.repair()));
      if (!error || this.isClosed) continue;
      // Quota errors are not logged here, because commands print them.
      if (!error.javaClass.endsWith('QuotaExceededException')) {
        this.client.log.warn(STREAMER_LOG, 'DataStreamer Exception', error);
      }
      this.error = error;
      if (this.pipeline.suspect === undefined) this.close();
    }
    this.pipeline.disconnect();
    if (this.error) this.onBroken?.(this.error);
  }

  /** Sends the next packet, or begins or ends a block. Waits if none of these is possible. */
  private async advance(): Promise<void> {
    const { client, pipeline, sent, window } = this;
    const next = window[sent];

    if (pipeline.stage === 'PIPELINE_CLOSE') {
      return sent > 0 ? this.change.wait() : pipeline.endBlock();
    }
    if (pipeline.stage !== 'DATA_STREAMING') {
      if (!next) return this.change.wait();
      const fatal = await pipeline.begin();
      return fatal ? this.close(fatal) : this.listen();
    }
    if (next) return next.last && sent > 0 ? this.change.wait() : this.send(next);

    const idleMs = client.sys.clock.monotonic() - this.quietSinceMs;
    const restMs = client.conf.read(hdfsKeys['dfs.client.socket-timeout']) / 2 - idleMs;
    return restMs < 1 ? this.send(HEARTBEAT) : this.change.wait(restMs);
  }

  private async send(packet: DFSPacket): Promise<void> {
    const { client, pipeline } = this;
    const { seqno, offset, data, last, sync } = packet;
    if (last) pipeline.stage = 'PIPELINE_CLOSE';
    if (packet !== HEARTBEAT) this.sent += 1;

    const header: PacketHeader = { seqno, offset, last, sync, checksum: crc32c(data) };
    const channel = pipeline.channel!;
    try {
      channel.send(header, data);
      await channel.flush(writeTimeout(client, pipeline.nodes.length));
    } catch (error) {
      pipeline.suspect ??= 0;
      throw error;
    }

    this.quietSinceMs = client.sys.clock.monotonic();
    pipeline.bytesSent = Math.max(pipeline.bytesSent, offset + data.length);
  }

  private async repair(): Promise<void> {
    const { client, pipeline } = this;
    pipeline.disconnect();
    this.sent = 0;

    if (this.repairsLeft-- === 0) {
      const block = pipeline.block && extendedName(pipeline.block);
      const text = `Error recovering pipeline for writing ${block}. Already retried 5 times for the same packet.`;
      client.log.warn(STREAMER_LOG, text);
      const why = 'Failing write. Tried pipeline recovery 5 times without success.';
      return this.close(ioError(why));
    }

    const fatal = await pipeline.rebuild();
    if (fatal || this.isClosed) return this.close(fatal);

    // In the close stage, the recovery has already finalized the replicas, so the last packet is done.
    if (pipeline.stage === 'PIPELINE_CLOSE') this.slide();
    else this.listen();
  }

  /** Drops the oldest packet, which all DataNodes have acknowledged. */
  private slide(): void {
    this.window.shift();
    this.sent = Math.max(0, this.sent - 1);
    this.repairsLeft = MAX_REPAIRS;
    this.change.notifyAll();
  }

  /** Reads acknowledgements on another thread, until the block ends or the connection is replaced. */
  private listen(): void {
    const { client, pipeline } = this;
    const { channel, nodes } = pipeline;
    const name = extendedName(pipeline.block!);
    pipeline.stage = 'DATA_STREAMING';
    this.quietSinceMs = client.sys.clock.monotonic();

    const isCurrent = () => pipeline.channel === channel;
    client.sys.thread(`ResponseProcessor for block ${name}`).run(async () => {
      const error = await exceptionOf(async () => {
        for (let isOver = false; !isOver;) {
          const { header } = await channel!.receive<PipelineAck>(readTimeout(client, nodes.length));
          isOver = !isCurrent() || this.handleAck(header, name);
        }
      });
      if (!error || !isCurrent()) return;

      this.error = error;
      pipeline.suspect ??= 0;
      client.log.warn(STREAMER_LOG, `Exception for ${name}`, error);
      this.change.notifyAll();
    });
  }

  /** Returns whether the block has ended. @throws JavaException */
  private handleAck({ replies, seqno }: PipelineAck, name: string): boolean {
    const { pipeline } = this;
    const bad = replies.findLastIndex((reply) => reply !== 'SUCCESS');
    if (bad >= 0) {
      pipeline.suspect = bad;
      if (replies[bad] === 'OOB_RESTART') throw ioError(pipeline.expectRestart(bad));
      const text = `Bad response ${replies[bad]} for ${name} from datanode ${datanodeName(pipeline.nodes[bad]!)}`;
      throw ioError(text);
    }
    if (seqno === HEARTBEAT_SEQNO) return false;

    const oldest = this.sent > 0 ? this.window[0] : undefined;
    if (oldest?.seqno !== seqno) {
      const text = `ResponseProcessor: Expecting seqno ${oldest?.seqno} for block ${name} but received ${seqno}`;
      throw ioError(text);
    }

    pipeline.block = { ...pipeline.block!, bytes: oldest.offset + oldest.data.length };
    this.slide();
    return oldest.last;
  }
}
