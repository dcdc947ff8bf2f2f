/**
 * `DFSStripedOutputStream`: writes an erasure-coded file, with one DataNode for each internal block of a
 * block group. It continues after failures as long as the lost cells can be reconstructed.
 */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException, joinBytes } from '../../../hadoop-common/api.ts';
import { restoreUnits } from '../../erasure/codec.ts';
import type { ErasureCodingPolicy } from '../../erasure/policies.ts';
import { blockName, datanodeName, extendedName } from '../../protocols/block-names.ts';
import type { ExtendedBlock } from '../../protocols/blocks.ts';
import { CLOSED_CHANNEL } from '../../transfer/channel.ts';
import type { DFSClient } from '../dfs-client.ts';
import { allocateBlock, completeFile } from './namenode-retries.ts';
import type { FileOutput, WrittenFile } from './stream-client.ts';
import { STREAMER_LOG } from './stream-client.ts';
import { UnitWriter } from './unit-writer.ts';

const LOG = 'hdfs.DFSOutputStream';
const FEW_NODES =
  "There may not be enough datanodes or racks. You can check if the cluster topology supports the enabled erasure coding policies by running the command 'hdfs ec -verifyClusterSetup'.";

export class DFSStripedOutputStream implements FileOutput {
  private readonly pending: Uint8Array[] = [];
  private pendingBytes = 0;
  private isGroupOpen = false;
  private groups = 0;
  /** One writer for each internal block; undefined for a writer that has failed. */
  private writers: (UnitWriter | undefined)[] = [];
  private isOpen = true;

  constructor(
    private readonly client: DFSClient,
    private readonly file: WrittenFile,
    private readonly policy: ErasureCodingPolicy,
    /** The last block group of the file. An earlier stream may have written it. */
    private group: ExtendedBlock | null = null,
  ) {
    client.loadCodec();
    client.leases.put(file.fileId, this);
  }

  async write(bytes: Uint8Array): Promise<void> {
    if (!this.isOpen) throw new JavaException(CLOSED_CHANNEL, '');
    this.pending.push(bytes.slice());
    this.pendingBytes += bytes.length;
    const { cellBytes, dataUnits } = this.policy;
    while (this.pendingBytes >= cellBytes * dataUnits) {
      await this.writeStripe(this.takePending(cellBytes * dataUnits));
    }
  }

  /** Does nothing, as in Hadoop: a stripe is written when it is full. */
  async hflush(): Promise<void> {}

  async hsync(): Promise<void> {}

  async close(): Promise<void> {
    if (!this.isOpen) return;
    try {
      if (this.pendingBytes > 0) await this.writeStripe(this.takePending(this.pendingBytes));
      await this.endGroup();
      await completeFile(this.client, this.file, this.group);
    } finally {
      this.abort();
    }
  }

  abort(): void {
    this.isOpen = false;
    for (const writer of this.writers) writer?.abort();
    this.client.leases.closeFile(this.file.fileId);
  }

  private async writeStripe(data: Uint8Array): Promise<void> {
    const { cellBytes, dataUnits, parityUnits } = this.policy;
    if (!this.isGroupOpen) await this.beginGroup();
    const cells = Array.from({ length: dataUnits }, (_, unit) =>
      data.subarray(unit * cellBytes, (unit + 1) * cellBytes),
    );
    const parity = Array.from({ length: parityUnits }, (_, at) => dataUnits + at);
    cells.push(...restoreUnits(this.policy, new Map(cells.entries()), parity));
    await this.onAll((writer, unit) => writer.write(cells[unit]!));
    this.group = { ...this.group!, bytes: this.group!.bytes + data.length };
    if (this.group.bytes >= this.file.blockSize * dataUnits) await this.endGroup();
  }

  /** Allocates the next block group, with a writer for each internal block that has a DataNode. */
  private async beginGroup(): Promise<void> {
    const { client, file, policy } = this;
    const { block, locations, striped } = await allocateBlock(client, file, this.group, []);
    this.group = { ...block, bytes: 0 };
    this.isGroupOpen = true;
    this.groups += 1;
    this.writers = [];

    for (let unit = 0; unit < policy.dataUnits + policy.parityUnits; unit += 1) {
      const node = locations[striped!.units.indexOf(unit)];
      if (node) {
        const own = { ...block, id: block.id + unit, bytes: file.blockSize };
        this.writers[unit] = new UnitWriter(client, node, own);
        continue;
      }
      const what = `parity block(index=${unit}, policy=${policy.name}). Exclude nodes=[]`;
      client.log.warn(LOG, `Cannot allocate ${what}. ${FEW_NODES}`);
    }
  }

  private async endGroup(): Promise<void> {
    if (!this.isGroupOpen) return;
    await this.onAll((writer) => writer.close());
    this.isGroupOpen = false;
    const { parityUnits } = this.policy;
    const failed = this.failedUnits;
    if (failed === 0) return;
    const risk = failed === parityUnits ? " It's at high risk of losing data." : '';
    const text = `Block group <${this.groups}> failed to write ${failed} blocks.${risk}`;
    this.client.log.warn(LOG, text);
  }

  private get failedUnits(): number {
    return this.policy.dataUnits + this.policy.parityUnits - this.writers.filter(Boolean).length;
  }

  /** Runs `body` on all writers, and drops those that fail. @throws JavaException if too few are left */
  private async onAll(body: (writer: UnitWriter, unit: number) => Promise<void>): Promise<void> {
    const { policy } = this;
    const working = this.writers.map(async (writer, unit) => {
      if (!writer) return;

      try {
        await body(writer, unit);
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        this.report(writer, unit, error);
        writer.abort();
        this.writers[unit] = undefined;
      }
    });
    await Promise.all(working);

    const failed = this.failedUnits;
    if (failed <= policy.parityUnits) return;

    const limit = `the number of parity blocks = ${policy.parityUnits}`;
    throw ioError(`Failed: the number of failed blocks = ${failed} > ${limit}`);
  }

  private report(writer: UnitWriter, unit: number, error: JavaException): void {
    const warn = (text: string, why?: JavaException) =>
      this.client.log.warn(STREAMER_LOG, text, why);
    if (writer.isOpen) return warn(`Exception for ${extendedName(writer.block)}`, error);
    const failed = `#${unit}: failed, block==null`;
    warn(`Exception in createBlockOutputStream #${unit}: ${blockName(writer.block)}`, error);
    warn(`Excluding datanode ${datanodeName(writer.node)}`);
    const why = ioError(`Unable to create new block.${failed}`);
    warn('DataStreamer Exception', why);
    warn(`Could not get block locations. Source file "${this.file.src}" - Aborting...${failed}`);
  }

  private takePending(length: number): Uint8Array {
    const joined = joinBytes(this.pending.splice(0));
    this.pendingBytes -= length;
    if (this.pendingBytes > 0) this.pending.push(joined.subarray(length));
    return joined.subarray(0, length);
  }
}
