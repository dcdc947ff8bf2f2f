/**
 * A client's snapshot operations, which all wait for completion. Before an existing table is restored, it is
 * saved in a failsafe snapshot, to which a failed restore rolls back.
 */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import { illegalNameReason, SYSTEM_NAMESPACE, tableParts } from '../protocols/names.ts';
import type { TableName } from '../protocols/regions.ts';
import type { SnapshotDescription } from '../protocols/snapshots.ts';
import type { Cluster } from './cluster.ts';

export class Snapshots {
  constructor(private readonly cluster: Cluster) {}

  list(): Promise<readonly SnapshotDescription[]> {
    return this.cluster.master.call((master) => master.getCompletedSnapshots({}));
  }

  /** Takes a snapshot. If `ttlSeconds` is omitted, the master's default TTL applies. */
  async take(
    name: string,
    table: TableName,
    options: { readonly isFlushed?: boolean; readonly ttlSeconds?: number } = {},
  ): Promise<void> {
    const problem =
      (name === '' && 'Snapshot qualifier must not be empty') ||
      illegalNameReason('Snapshot', name) ||
      (tableParts(table)[0] === SYSTEM_NAMESPACE && 'System table snapshots are not allowed');
    if (problem) throw illegalArgument(problem);

    const { sys, caller, master } = this.cluster;
    const { isFlushed = true, ttlSeconds = -1 } = options;
    const type = isFlushed ? 'FLUSH' : 'SKIPFLUSH';
    const snapshot = { name, table, type, creationTime: 0, ttlSeconds } as const;
    const { expectedTimeoutMs } = await master.call((remote) => remote.snapshot({ snapshot }));
    const endMs = sys.clock.monotonic() + expectedTimeoutMs;

    for (const pauses = caller.pauses(); sys.clock.monotonic() < endMs;) {
      await sys.sleep(pauses.next().value);
      if (await master.call((remote) => remote.isSnapshotDone({ name }))) return;
    }

    const text = `Snapshot '${name}' wasn't completed in expectedTime:${expectedTimeoutMs} ms`;
    throw hbaseException('snapshotCreation', text);
  }

  async delete(name: string): Promise<void> {
    await this.cluster.master.call((master) => master.deleteSnapshot({ name }));
  }

  /** Creates a table with the contents of a snapshot. */
  async clone(name: string, table: TableName): Promise<void> {
    if (await this.cluster.locator.tableState(table)) throw hbaseException('tableExists', table);
    await this.copy(name, table);
  }

  async restore(name: string): Promise<void> {
    const { locator, conf } = this.cluster;
    const table = (await this.list()).find((snapshot) => snapshot.name === name)?.table;
    if (table === undefined) {
      throw hbaseException('snapshotRestore', `Unable to find the table name for snapshot=${name}`);
    }
    const state = await locator.tableState(table);
    if (!state) return this.clone(name, table);
    if (state !== 'DISABLED') throw hbaseException('tableNotDisabled', table);
    const isSaved = conf.read(hbaseKeys['hbase.snapshot.restore.take.failsafe.snapshot']);
    return isSaved ? this.copyOrUndo(name, table) : this.copy(name, table);
  }

  private copy(name: string, tableName: TableName): Promise<void> {
    return this.cluster.master.run((master) => master.restoreSnapshot({ name, tableName }));
  }

  private async copyOrUndo(name: string, table: TableName): Promise<void> {
    const { conf, sys } = this.cluster;
    const fields: Readonly<Record<string, string>> = {
      '{snapshot.name}': name,
      '{table.name}': table.replace(':', '.'),
      '{restore.timestamp}': String(sys.clock.wall()),
    };
    const before = conf
      .read(hbaseKeys['hbase.snapshot.restore.failsafe.name'])
      .replace(/\{.*?\}/g, (field) => fields[field] ?? field);
    await this.take(before, table);

    await this.copy(name, table).catch(async (error: unknown) => {
      if (!(error instanceof JavaException)) throw error;
      await this.copy(before, table);
      throw hbaseException(
        'snapshotRestore',
        `Restore snapshot=${name} failed. Rollback to snapshot=${before} succeeded.`,
      );
    });
    await this.delete(before);
  }
}
