/** Periodically removes split parent regions, old WALs, archived store files and expired snapshots. */

import { archiveRegion } from '../fs/archive.ts';
import { containsRow } from '../protocols/names.ts';
import { hasReferences } from '../regionserver/reference.ts';
import { javaError } from '../server/remote-error.ts';
import type { MasterContext } from './context.ts';
import { HFileCleaner } from './hfile-cleaner.ts';
import type { SnapshotManager } from './snapshots/snapshot-manager.ts';

/** `hbase.catalogjanitor.interval` */
const PERIOD_MS = 300_000;

interface JanitorContext extends MasterContext {
  readonly snapshots: SnapshotManager;
}

export class CatalogJanitor {
  isEnabled = true;
  /** `cleaner_chore_switch` */
  isCleaning = true;

  constructor(private readonly master: JanitorContext) {}

  run(): void {
    const { server } = this.master;
    void this.every(PERIOD_MS, async () => {
      if (this.isEnabled) await this.scan();
    });
    void this.every(server.read('hbase.master.cleaner.interval'), async () => {
      if (this.isCleaning) await this.clean();
    });
    void this.every(server.read('hbase.master.cleaner.snapshot.interval'), () =>
      this.master.snapshots.deleteExpired(),
    );
  }

  private every(periodMs: number, work: () => Promise<void>): Promise<void> {
    const { server } = this.master;
    const report = (error: unknown) =>
      server.log.error('hbase.ScheduledChore', 'Caught error', javaError(error));
    return server.every(periodMs, () => work().catch(report));
  }

  /** Runs `LogCleaner` and `HFileCleaner`. @returns whether no file is left */
  async clean(): Promise<boolean> {
    const hasNoLogs = await this.cleanLogs();
    // Keep all archived files while a snapshot is in progress, because the snapshot may refer to any of them.
    if (this.master.snapshots.isTaking) return false;
    return (await new HFileCleaner(this.master).clean()) && hasNoLogs;
  }

  /** Removes split parents whose daughters are open and no longer refer to the parent's files. Returns a count. */
  async scan(): Promise<number> {
    const { assignment, server, tables } = this.master;
    const { states, meta } = assignment;

    let removed = 0;
    for (const node of states.all().filter(({ info }) => info.split)) {
      const children = states
        .ofTable(node.info.tableName)
        .filter(({ info }) => containsRow(node.info, info.startKey));
      if (children.some(({ state }) => state !== 'OPEN')) continue;

      const descriptor = tables.descriptor(node.info.tableName);
      const needs = children.map(({ info }) => hasReferences(server.fs, info, descriptor));
      if ((await Promise.all(needs)).includes(true)) continue;

      await archiveRegion(server.fs, node.info);
      await meta.deleteRow(node.info.regionName);
      states.remove(node);
      removed += 1;
    }

    return removed;
  }

  private async cleanLogs(): Promise<boolean> {
    const { fs, sys } = this.master.server;
    const { oldWals } = fs.layout;
    const limitMs = sys.clock.wall() - this.master.server.read('hbase.master.logcleaner.ttl');
    const { old, isAll } = await fs.olderThan(oldWals, limitMs);
    if (old.length === 0) return isAll;
    const needed = await this.master.peers.neededLogs();
    const free = old.filter((name) => !needed.has(name));
    for (const name of free) await fs.delete(`${oldWals}/${name}`);
    return isAll && free.length === old.length;
  }
}
