/**
 * `FlushSnapshotSubprocedure`: the part of a RegionServer in a snapshot of an enabled table. It flushes
 * its regions of the table, and lists their store files in the manifest.
 */

import { JavaException } from '../../hadoop-common/api.ts';
import { SnapshotFiles } from '../fs/snapshots.ts';
import { bytesOfText, textOfBytes } from '../protocols/bytes.ts';
import { readSnapshot, type SnapshotDescription } from '../protocols/snapshots.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { inParallel } from '../server/workers.ts';
import { traceOf } from '../trace.ts';
import { ProcedureNodes } from '../zookeeper/procedure-nodes.ts';
import type { OnlineRegion, Regions } from './regions.ts';

const LOG = 'procedure.ZKProcedureMemberRpcs';
/** `hbase.snapshot.region.concurrentTasks` */
const TASKS = 3;

export class SnapshotMember {
  constructor(
    private readonly server: HBaseServer,
    private readonly regions: Regions,
  ) {}

  /** Takes part in a snapshot, unless the master has already abandoned it. */
  async join(name: string): Promise<void> {
    const { sys, zk, log, serverName } = this.server;
    const nodes = new ProcedureNodes(sys, zk, name);
    const content = await zk.read(nodes.acquired);
    const snapshot = readSnapshot(content ?? '');
    if (!snapshot) return;

    log.info(LOG, `Received procedure start children changed event: ${nodes.acquired}`);
    const involved = this.regions
      .all()
      .filter(({ region }) => region.info.tableName === snapshot.table);
    if (!(await nodes.join(nodes.acquired, serverName))) return;

    traceOf(sys).observe('snapshot-joined', { snapshot: name, server: serverName });
    if (!(await this.isReached(nodes))) return;

    log.info(LOG, `Received created event:${nodes.reached}`);
    try {
      await this.add(snapshot, involved);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      // Aborts only a running snapshot: a late `abort` znode would linger and fail the next one of this name.
      if (await nodes.exists(nodes.acquired)) await zk.create(nodes.abort, bytesOfText(error.text));
      return;
    }
    await nodes.join(nodes.reached, serverName);
  }

  /** Waits until all members are ready. @returns false if the snapshot has ended before */
  private async isReached(nodes: ProcedureNodes): Promise<boolean> {
    for (;;) {
      const change = nodes.changed();
      if (await nodes.exists(nodes.abort)) return false;
      if (await nodes.exists(nodes.reached)) return true;
      await change;
    }
  }

  private async add(
    { name, type }: SnapshotDescription,
    involved: readonly OnlineRegion[],
  ): Promise<void> {
    const files = new SnapshotFiles(this.server.fs);
    await inParallel(TASKS, involved, async ({ region }) => {
      // Looks the region up again, because it may have moved in the meantime.
      const online = this.regions.online(region.info.regionName);
      if (type === 'FLUSH') await this.regions.flush(online);

      const families = [...online.storage.files].map(([family, stored]) => ({
        name: textOfBytes(family),
        files: stored,
      }));
      await files.addRegion(name, { region: region.info, families });
    });
  }
}
