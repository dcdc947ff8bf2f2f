/**
 * The write pipeline: the chain of DataNodes that receives a file's current block, and its recovery when one fails.
 *
 * If a DataNode cannot be reached for a new block, `begin` abandons the block and excludes that DataNode for a while. A
 * block that already has data cannot be abandoned, because the client discards each packet once it is acknowledged.
 * Recovery relies on every byte being either on all DataNodes of the pipeline or still in `DataStreamer`'s send window.
 *
 * Suppose that 300 bytes were sent to A, B and C, 200 are acknowledged, and B dies. `rebuild` drops B, adds a
 * replacement if the policy asks for one (`replaceLostDataNode`), gets a new generation stamp from the NameNode, and
 * reconnects. A and C truncate what they have not acknowledged and take the new stamp (`resumeReplica` in
 * `datanode/pipeline-recovery.ts`). `DataStreamer.repair` then has the window resent from byte 200. `fitLength` rejects
 * a replica with fewer than 200 acknowledged bytes, since nothing would fill the gap.
 *
 * Simply continuing with A and C under the old stamp would be unsafe. B may return with its partial replica, and while
 * the block is open, only the stamp shows that this replica is stale.
 *
 * The NameNode is called twice, and the order matters. `updateBlockForPipeline` only issues the stamp. `updatePipeline`
 * makes it the block's stamp, and comes after the DataNodes have taken it. If the NameNode switched first and the
 * client then died, every replica would look stale, and block recovery could use none of them. Both calls go through
 * `checkPipeline`, so a writer whose lease is being recovered cannot resume.
 *
 * If reconnecting fails, `rebuild` repeats without the DataNode that is to blame, and fails the write when none is
 * left. A DataNode that announces a restart is first given time to return, if it is local or the only one
 * (`expectRestart`).
 */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf, type JavaException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import {
  blockName,
  datanodeName,
  datanodeNames,
  extendedName,
  xferAddress,
} from '../../protocols/block-names.ts';
import type { DatanodeInfo, ExtendedBlock, LocatedBlock } from '../../protocols/blocks.ts';
import {
  type BlockConstructionStage,
  type BlockOpResponse,
  pipelineFields,
  type WriteBlock,
} from '../../protocols/data-transfer.ts';
import { DataChannel } from '../../transfer/channel.ts';
import { checkStatus } from '../../transfer/check-status.ts';
import type { DFSClient } from '../dfs-client.ts';
import { allocateBlock } from './namenode-retries.ts';
import { replaceLostDataNode } from './pipeline-replacement.ts';
import { readTimeout, STREAMER_LOG, type WrittenFile } from './stream-client.ts';

const RESTART_TIMEOUT = hdfsKeys['dfs.client.datanode-restart.timeout'];
const RESTART_POLL_MS = 4_000;

type Stage =
  'PIPELINE_SETUP_CREATE' | 'PIPELINE_SETUP_APPEND' | 'DATA_STREAMING' | 'PIPELINE_CLOSE';

/** Current stage -> the stage to request from the DataNodes during pipeline recovery. */
const RECOVERY: Readonly<Record<Stage, BlockConstructionStage>> = {
  PIPELINE_SETUP_CREATE: 'PIPELINE_SETUP_CREATE',
  PIPELINE_SETUP_APPEND: 'PIPELINE_SETUP_APPEND_RECOVERY',
  DATA_STREAMING: 'PIPELINE_SETUP_STREAMING_RECOVERY',
  PIPELINE_CLOSE: 'PIPELINE_CLOSE_RECOVERY',
};

export class Pipeline {
  /** The current block. Its length is the number of bytes acknowledged by all DataNodes. */
  block: ExtendedBlock | null = null;
  nodes: readonly DatanodeInfo[] = [];
  /** The index in `nodes` of the DataNode that has failed. */
  suspect: number | undefined;
  stage: Stage = 'PIPELINE_SETUP_CREATE';
  /** Whether the block already had data when this stream was opened. */
  isAppend = false;
  isHflushed = false;
  bytesSent = 0;
  channel: DataChannel | undefined;
  /** The DataNodes that failed while they had data of a block. */
  readonly failed: DatanodeInfo[] = [];
  /** Called for each DataNode that is removed from the pipeline. */
  onLost: ((address: string, uuid: string) => void) | undefined;
  /** The DataNode that stops for an upgrade, and until when the writer waits for it, if it does. */
  private restart:
    | { readonly node: DatanodeInfo; readonly untilMs: number | undefined }
    | undefined;
  /** DataNode uuid -> the time until which that DataNode is excluded from new blocks. */
  private readonly excludedUntilMs = new Map<string, number>();

  /** @throws JavaException if no DataNode has the block to append to */
  constructor(
    readonly client: DFSClient,
    readonly file: WrittenFile,
    last: LocatedBlock | undefined,
  ) {
    if (!last) return;
    if (last.locations.length === 0) {
      const text = `Unable to retrieve blocks locations  for last block ${this} of file ${file.src}`;
      throw ioError(text);
    }
    this.take(last, last.block.bytes);
    this.isAppend = true;
    this.stage = 'PIPELINE_SETUP_APPEND';
  }

  exclude(uuids: readonly string[]): void {
    for (const uuid of uuids) this.excludedUntilMs.set(uuid, Number.POSITIVE_INFINITY);
  }

  /** Sets up the pipeline for the next packet. Returns a fatal error, if there is one. @throws JavaException */
  async begin(): Promise<JavaException | undefined> {
    if (this.stage === 'PIPELINE_SETUP_APPEND') return this.rebuild();

    const { client, file, excludedUntilMs, block: previous } = this;
    const { clientName, conf, namenode, sys } = client;
    const retries = hdfsKeys['dfs.client.block.write.retries'];
    const tries = 1 + conf.read(retries);
    const exclusionMs = conf.read(
      hdfsKeys['dfs.client.write.exclude.nodes.cache.expiry.interval.millis'],
    );

    for (let tried = 0; tried < tries; tried++) {
      this.suspect = undefined;
      const excluded = [...excludedUntilMs.keys()].filter(
        (uuid) => excludedUntilMs.get(uuid)! > sys.clock.monotonic(),
      );
      const located = await allocateBlock(client, file, previous, excluded);
      this.take(located, 0);

      const bad = await this.connect(this.stage, 0);
      if (!bad) return undefined;

      const { block } = located;
      this.warn(`Abandoning ${extendedName(block)}`);
      await namenode.abandonBlock({ block, fileId: file.fileId, src: file.src, clientName });
      this.warn(`Excluding datanode ${datanodeName(bad)}`);
      this.onLost?.(bad.address, bad.uuid);
      excludedUntilMs.set(bad.uuid, sys.clock.monotonic() + exclusionMs);
      this.block = null;
    }

    sys.ranOut(retries.name, tries - 1);
    throw ioError('Unable to create new block.');
  }

  /** Notes that a DataNode stops for an upgrade. A writer waits only for its own or its only one. Returns the log line. */
  expectRestart(index: number): string {
    const { conf, log, sys } = this.client;
    const node = this.nodes[index]!;
    const isAwaited = this.nodes.length === 1 || node.address === sys.host.address;
    const untilMs = isAwaited ? sys.clock.monotonic() + conf.read(RESTART_TIMEOUT) : undefined;
    this.restart = { node, untilMs };
    const text = `Datanode ${index} is restarting: ${datanodeName(node)}`;
    log.info(STREAMER_LOG, text);
    return text;
  }

  /** Reconnects without the failed DataNode, if any. Returns a fatal error, if there is one. @throws JavaException */
  async rebuild(): Promise<JavaException | undefined> {
    const { clientName, namenode } = this.client;
    const { block: oldBlock, nodes, suspect } = this;
    if (!oldBlock) {
      const why = `Could not get block locations. Source file "${this.file.src}" - Aborting...${this}`;
      this.warn(why);
      return ioError(why);
    }

    if (suspect !== undefined && this.awaitsRestartOf(suspect)) {
      const { conf, sys } = this.client;
      await sys.sleep(Math.min(conf.read(RESTART_TIMEOUT), RESTART_POLL_MS));
      this.suspect = undefined;
    } else if (suspect !== undefined) {
      const [all, bad] = [datanodeNames(nodes), nodes[suspect]!];
      this.nodes = nodes.filter((node) => node !== bad);

      if (this.nodes.length === 0) {
        return ioError(`All datanodes ${all} are bad. Aborting...`);
      }

      this.warn(
        `Error Recovery for ${extendedName(oldBlock)} in pipeline ${all}: datanode ${suspect}(${datanodeName(bad)}) is ${this.restart?.node === bad ? 'restarting' : 'bad'}.`,
      );
      this.failed.push(bad);
      this.onLost?.(bad.address, bad.uuid);
      this.suspect = undefined;
    }
    this.nodes = await replaceLostDataNode(this);

    const { stamp } = (await namenode.updateBlockForPipeline({ block: oldBlock, clientName }))
      .block;
    const stage = suspect === undefined ? this.stage : RECOVERY[this.stage];
    if (await this.connect(stage, stamp)) return this.rebuild();

    this.restart = undefined;
    const newBlock = { ...oldBlock, stamp };
    const storageIds = this.nodes.map((node) => node.storageIds[0] ?? '');
    const newNodes = this.nodes;
    await namenode.updatePipeline({ clientName, oldBlock, newBlock, newNodes, storageIds });
    this.block = newBlock;
    return undefined;
  }

  disconnect(): void {
    this.channel?.close();
    this.channel = undefined;
  }

  endBlock(): void {
    this.disconnect();
    this.stage = 'PIPELINE_SETUP_CREATE';
    this.isAppend = false;
  }

  toString(): string {
    return this.block === null ? 'block==null' : blockName(this.block);
  }

  private awaitsRestartOf(index: number): boolean {
    const { conf, sys } = this.client;
    const { node, untilMs } = this.restart ?? {};
    if (!node || node !== this.nodes[index] || untilMs === undefined) return false;
    if (sys.clock.monotonic() < untilMs) return true;
    this.warn(
      `Datanode ${index} did not restart within ${conf.read(RESTART_TIMEOUT)}ms: ${datanodeName(node)}`,
    );
    this.restart = undefined;
    return false;
  }

  private take({ block, locations }: LocatedBlock, bytes: number): void {
    this.block = { ...block, bytes };
    this.nodes = locations;
    this.bytesSent = bytes;
  }

  /** Connects the pipeline. On failure, returns the DataNode to blame. */
  private async connect(stage: BlockConstructionStage, newStamp: number) {
    const { client, nodes, file } = this;
    const { address, xferPort } = nodes[0]!;
    const patience = readTimeout(client, nodes.length);
    const request: WriteBlock = {
      op: 'WRITE_BLOCK',
      block: { ...this.block!, bytes: file.blockSize },
      clientName: client.clientName,
      ...pipelineFields(nodes),
      stage,
      minBytesRcvd: this.block!.bytes,
      maxBytesRcvd: this.bytesSent,
      newStamp,
    };

    let [channel, blamed]: [DataChannel | undefined, string] = [undefined, ''];
    const error = await exceptionOf(async () => {
      channel = await DataChannel.connect(client.sys, address, xferPort, readTimeout(client, 0));
      channel.send(request);
      const { header } = await channel.receive<BlockOpResponse>(patience);
      blamed = header.firstBadLink;
      checkStatus(header, `ack with firstBadLink as ${blamed}`);
    });

    this.channel = channel;
    if (!error) return undefined;

    this.disconnect();
    this.warn(`Exception in createBlockOutputStream ${this}`, error);
    this.suspect = Math.max(0, nodes.map(xferAddress).indexOf(blamed));
    return nodes[this.suspect];
  }

  private warn(text: string, error?: JavaException): void {
    this.client.log.warn(STREAMER_LOG, text, error);
  }
}
