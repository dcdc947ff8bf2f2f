/**
 * Reads a file. Each block is read from the first DataNode that works, and failed DataNodes are skipped
 * until all have failed. The reader then backs off and asks the NameNode for new block
 * locations.
 */

import { ioError, JAVA } from '../../../../core/stdlib/java/index.ts';
import { isJava, JavaException, joinBytes } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import {
  datanodeName,
  datanodeNames,
  extendedName,
  xferAddress,
} from '../../protocols/block-names.ts';
import type { DatanodeInfo, LocatedBlock } from '../../protocols/blocks.ts';
import type { DFSClient } from '../dfs-client.ts';
import { CHECKSUM_EXCEPTION, readBlockRange } from './block-reader-remote.ts';
import { type LocatedFile, locateFile } from './locate-file.ts';
import { StripedReader } from './striped-reader.ts';

const LOG = 'hdfs.DFSClient';
/** The default of `dfs.client.read.prefetch.size`, in blocks of the client's `dfs.blocksize`. */
const PREFETCHED_BLOCKS = 10;
export const BLOCK_MISSING = 'org.apache.hadoop.hdfs.BlockMissingException';

export class DFSInputStream {
  /** The DataNodes that have failed, by uuid, in order of failure. */
  private readonly deadNodes = new Map<string, DatanodeInfo>();
  /** The offsets of the blocks that were located after the file was opened. */
  private readonly laterOffsets = new Set<number>();

  private constructor(
    private readonly client: DFSClient,
    private readonly src: string,
    private file: LocatedFile,
  ) {}

  /** @throws JavaException of the NameNode */
  static async open(client: DFSClient, src: string): Promise<DFSInputStream> {
    const file = await locateFile(client, src);
    if (file.blocks.some(({ striped }) => striped)) client.loadCodec();
    return new DFSInputStream(client, src, file);
  }

  /** The length of the file, including the readable part of a block that is still being written. */
  get length(): number {
    return this.file.length;
  }

  get blockOffsets(): readonly number[] {
    return this.file.blocks.map(({ offset }) => offset);
  }

  /** Reads up to `length` bytes from `offset`, by default to the end. @throws JavaException */
  async read(offset = 0, length = this.length - offset): Promise<Uint8Array> {
    const end = Math.min(offset + length, this.length);
    const pieces: Uint8Array[] = [];
    for (let at = offset; at < end; at += pieces.at(-1)!.length) {
      pieces.push(await this.readBlock(at, end));
    }
    return joinBytes(pieces);
  }

  private async readBlock(from: number, end: number): Promise<Uint8Array> {
    if (!this.isPrefetched(this.blockAt(from))) await this.locateFrom(from);

    // A client gives up at once if its only other source is the replica that has just failed its checksum.
    let corrupt: { readonly uuid: string; readonly error: JavaException } | undefined;

    for (let round = 0; ; round++) {
      const located = this.blockAt(from);
      if (located.striped) {
        const { client, src, deadNodes } = this;
        const reader = new StripedReader(client, src, located, deadNodes, client.namenode);
        const last = Math.min(end - located.offset, located.block.bytes);
        return reader.read(from - located.offset, last);
      }

      const offset = from - located.offset;
      const length = Math.min(located.block.bytes, end - located.offset) - offset;
      for (const node of located.locations.filter(({ uuid }) => !this.deadNodes.has(uuid))) {
        if (node.uuid === corrupt?.uuid) throw corrupt.error;
        const piece = await this.readFrom(node, located, offset, length);
        if (!(piece instanceof JavaException)) return piece;

        if (piece.javaClass === CHECKSUM_EXCEPTION) corrupt = { uuid: node.uuid, error: piece };
        this.deadNodes.set(node.uuid, node);
      }
      await this.waitAndRelocate(located, round);
    }
  }

  private async readFrom(
    node: DatanodeInfo,
    located: LocatedBlock,
    offset: number,
    length: number,
  ): Promise<Uint8Array | JavaException> {
    const { client, src } = this;
    const { block } = located;
    const name = extendedName(block);

    let isConnected = false;
    try {
      return await readBlockRange(client, node, { src, block, offset, length }, () => {
        isConnected = true;
      });
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;

      if (!isConnected) {
        const what = `/${xferAddress(node)} for file ${src} for block ${name}`;
        client.log.warn(
          LOG,
          `Failed to connect to ${what}, add to deadNodes and continue. `,
          error,
        );
      } else if (isJava(error, CHECKSUM_EXCEPTION)) {
        const where = `${name} from ${datanodeName(node)} at ${offset}`;
        client.log.warn(LOG, `Found Checksum error for ${where}`);
        const bad = { ...located, locations: [node] };
        await client.namenode.reportBadBlocks({ blocks: [bad] });
      } else {
        const what = `${name} of ${src} from ${datanodeName(node)}`;
        client.log.warn(LOG, `Exception while reading from ${what}`, error);
      }

      return error;
    }
  }

  private get prefetchBytes(): number {
    return PREFETCHED_BLOCKS * this.client.conf.read(hdfsKeys['dfs.blocksize']);
  }

  /** Whether a real client would know the block's locations without another call. */
  private isPrefetched({ offset }: LocatedBlock): boolean {
    if (offset === 0 || offset === this.file.openBlockOffset) return true;
    return offset < this.prefetchBytes || this.laterOffsets.has(offset);
  }

  /** @throws JavaException if no NameNode answers, or the file has gone or shrunk */
  private async locateFrom(offset: number): Promise<void> {
    const { client, src, prefetchBytes: length } = this;
    const located = await client.namenode.getBlockLocations({ src, offset, length });
    if (!located?.blocks.length)
      throw new JavaException(JAVA.eof, `Could not find target position ${offset}`);

    for (const block of located.blocks) this.laterOffsets.add(block.offset);
  }

  private blockAt(offset: number): LocatedBlock {
    const found = this.file.blocks.find(
      ({ offset: start, block }) => start <= offset && offset < start + block.bytes,
    );
    if (found) return found;
    throw ioError(`Could not find target position ${offset}`);
  }

  /** @param round the number of earlier retries for this block. @throws JavaException BlockMissingException */
  private async waitAndRelocate({ block, locations }: LocatedBlock, round: number): Promise<void> {
    const { client, src, deadNodes } = this;
    const { conf, log, sys } = client;
    const name = extendedName(block);
    const list = (nodes: Iterable<DatanodeInfo>) =>
      [...nodes].map((node) => ` ${datanodeName(node)}`).join('');
    const seen = ` No live nodes contain current block Block locations:${list(locations)} Dead nodes: ${list(deadNodes.values())}`;

    log.warn(
      LOG,
      `No live nodes contain block ${name} after checking nodes = ${datanodeNames(locations)}, ignoredNodes = null`,
    );

    if (round >= conf.read(hdfsKeys['dfs.client.max.block.acquire.failures'])) {
      const why = `Could not obtain block: ${name} file=${src}${seen}`;
      log.warn(LOG, `${why}. Throwing a BlockMissingException`);
      throw new JavaException(BLOCK_MISSING, why);
    }

    if (locations.length === 0) log.info(LOG, `No node available for ${name} file=${src}`);
    const plan = 'Will get new block locations from namenode and retry...';
    log.info(LOG, `Could not obtain ${name} from any node: ${seen}. ${plan}`);

    const stepMs = conf.read(hdfsKeys['dfs.client.retry.window.base']);
    const chance = sys.random('DFSInputStream').int(0, 999_999) / 1_000_000;
    const waitMs = stepMs * round + stepMs * (round + 1) * chance;
    log.warn(
      LOG,
      `DFS chooseDataNode: got # ${round + 1} IOException, will wait for ${waitMs} msec.`,
    );
    await sys.sleep(Math.floor(waitMs));
    deadNodes.clear();
    this.file = await locateFile(client, src);
  }
}
