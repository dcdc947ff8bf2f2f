/**
 * `TakeSnapshotHandler`: writes the manifest of a table. RegionServers list the files of an enabled table,
 * and the master lists those of a disabled table. A failed snapshot leaves no files.
 */

import { JavaException } from '../../../hadoop-common/api.ts';
import type { HBaseFileSystem } from '../../fs/hbase-file-system.ts';
import { type RegionManifest, SnapshotFiles } from '../../fs/snapshots.ts';
import { hbaseException } from '../../protocols/exceptions.ts';
import type { RegionInfo } from '../../protocols/regions.ts';
import { type SnapshotDescription, snapshotText } from '../../protocols/snapshots.ts';
import type { TableDescriptor } from '../../protocols/tables.ts';
import { ignoreJava } from '../../server/remote-error.ts';
import { traceOf } from '../../trace.ts';
import type { MasterContext } from '../context.ts';
import { Coordinator } from './coordinator.ts';

const LOG = 'snapshot.TakeSnapshotHandler';

export class TakeSnapshot {
  isDone = false;
  error: JavaException | undefined;
  private coordinator: Coordinator | undefined;

  constructor(
    private readonly master: MasterContext,
    readonly snapshot: SnapshotDescription,
  ) {}

  /** The progress of the RegionServers that take part. */
  get status(): string {
    return this.coordinator?.status ?? '';
  }

  async run(): Promise<void> {
    const { snapshot, master } = this;
    const { fs, log, sys } = master.server;
    const { name, table, type } = snapshot;
    const files = new SnapshotFiles(fs);
    log.info(LOG, `Running ${type} table snapshot ${name} C_M_SNAPSHOT_TABLE on table ${table}`);

    try {
      const descriptor = master.tables.descriptor(table);
      const regions = master.assignment.states.ofTable(table).map(({ info }) => info);

      // Delete any unfinished snapshot of the same name that an earlier master left.
      await fs.delete(files.working(name));
      await files.begin(snapshot);
      if (type === 'DISABLED') await this.addOffline(files, regions, descriptor);
      else await this.addOnline();

      const added = await files.addedRegions(name);
      this.verify(regions, added);
      await files.finish(name, { descriptor, regions: added });
      log.info(LOG, `Snapshot ${name} of table ${table} completed`);
      traceOf(sys).observe('snapshot-taken', { snapshot: name, table, regions: added.length });
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const why = `Failed taking snapshot ${snapshotText(snapshot)} due to exception:${error.message}`;
      log.error(LOG, why, error);
      this.error = error;
      traceOf(sys).observe('snapshot-failed', { snapshot: name, table, why: error.message });
      await fs.delete(files.working(name)).catch(ignoreJava);
    }
    this.isDone = true;
  }

  private async addOnline(): Promise<void> {
    const { master, snapshot } = this;
    const nodes = master.assignment.states.ofTable(snapshot.table);
    const servers = new Set(nodes.flatMap(({ server }) => server ?? []));
    this.coordinator = new Coordinator(master.server, snapshot, [...servers]);
    await this.coordinator.run();
    const text = `Done waiting - online snapshot for ${snapshot.name}`;
    master.server.log.info('snapshot.EnabledTableSnapshotHandler', text);
  }

  private async addOffline(
    files: SnapshotFiles,
    regions: readonly RegionInfo[],
    descriptor: TableDescriptor,
  ): Promise<void> {
    const { fs, log } = this.master.server;
    const text = `Starting to write region info and WALs for regions for offline snapshot:${snapshotText(this.snapshot)}`;
    log.info('snapshot.DisabledTableSnapshotHandler', text);
    for (const region of regions) {
      const manifest = await regionOnDisk(fs, region, descriptor);
      await files.addRegion(this.snapshot.name, manifest);
    }
  }

  /** `MasterSnapshotVerifier` */
  private verify(regions: readonly RegionInfo[], added: readonly RegionManifest[]): void {
    const found = new Set(added.map(({ region }) => region.encodedName));
    if (regions.every(({ encodedName }) => found.has(encodedName))) return;
    const counts = `expected=${regions.length} snapshotted=${added.length}`;
    const text = `Regions moved during the snapshot '${snapshotText(this.snapshot)}'. ${counts}.`;
    throw hbaseException('snapshotCorrupted', text);
  }
}

async function regionOnDisk(
  fs: HBaseFileSystem,
  region: RegionInfo,
  { families }: TableDescriptor,
): Promise<RegionManifest> {
  const read = families.map(async ({ name }) => ({
    name,
    files: await fs.files(fs.layout.family(region, name)),
  }));
  return { region, families: await Promise.all(read) };
}
