/** `DFSStripedInputStream`: reads a block group, and restores missing cells from the parity. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { isJava, JavaException } from '../../../hadoop-common/api.ts';
import { type ErasureCodingPolicy, ecPolicyById } from '../../erasure/policies.ts';
import { cellRange, restoreRange, type UnitRange } from '../../erasure/stripes.ts';
import {
  datanodeName,
  datanodeNames,
  extendedName,
  xferAddress,
} from '../../protocols/block-names.ts';
import type { DatanodeInfo, LocatedBlock } from '../../protocols/blocks.ts';
import type { DFSClient } from '../dfs-client.ts';
import { CHECKSUM_EXCEPTION, readBlockRange } from './block-reader-remote.ts';

const LOG = 'hdfs.DFSClient';

type Reader = Pick<DFSClient, 'clientName' | 'conf' | 'log' | 'sys'>;

export class StripedReader {
  private readonly policy: ErasureCodingPolicy;

  constructor(
    private readonly client: Reader,
    private readonly src: string,
    private readonly group: LocatedBlock,
    /** DataNodes that have failed, by uuid. */
    private readonly dead: Map<string, DatanodeInfo>,
    /** The NameNode to which corrupt internal blocks are reported. */
    private readonly namenode?: DFSClient['namenode'],
  ) {
    this.policy = ecPolicyById(group.striped!.policy)!;
  }

  /** Reads from `at` to the end of its cell, at most to `end`. @throws JavaException if too few units are left */
  async read(at: number, end: number): Promise<Uint8Array> {
    const range = cellRange(this.policy, at, end);
    const bytes = (await this.readUnit(range)) ?? (await this.restore(range));
    if (bytes) return bytes;
    const { dataUnits, parityUnits } = this.policy;
    const alive = this.group.locations.filter(({ uuid }) => !this.dead.has(uuid)).length;
    const missing = dataUnits + parityUnits - alive;
    const why = `${missing} missing blocks, the stripe is: unrecoverable`;
    throw ioError(`${why}; ${extendedName(this.group.block)} of ${this.src}`);
  }

  restore(range: UnitRange): Promise<Uint8Array | undefined> {
    const { bytes } = this.group.block;
    return restoreRange(this.policy, bytes, range, (other) => this.readUnit(other));
  }

  /** Reads a range of one internal block. Returns undefined if no DataNode has that block, or the read fails. */
  async readUnit({ unit, offset, length }: UnitRange): Promise<Uint8Array | undefined> {
    const { client, src, group, dead } = this;
    const node = group.locations[group.striped!.units.indexOf(unit)];
    if (!node || dead.has(node.uuid)) return undefined;

    const block = { ...group.block, id: group.block.id + unit };
    try {
      return await readBlockRange(client, node, { src, block, offset, length });
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;

      dead.set(node.uuid, node);
      if (isJava(error, CHECKSUM_EXCEPTION)) {
        const where = `${extendedName(block)} from ${datanodeName(node)} at ${offset}`;
        client.log.warn(LOG, `Found Checksum error for ${where}`);
        await this.namenode?.reportBadBlocks({ blocks: [{ ...group, block, locations: [node] }] });
        return undefined;
      }

      const what = `/${xferAddress(node)} for block${extendedName(block)}`;
      client.log.warn(LOG, `Failed to connect to ${what}`, error);

      const lost = 'are unavailable and all striping blocks on them are lost.';
      client.log.warn(LOG, `${datanodeNames([node])} ${lost} IgnoredNodes = null`);
      return undefined;
    }
  }
}
