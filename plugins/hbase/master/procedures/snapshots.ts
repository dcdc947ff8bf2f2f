/** Procedures of snapshots: locking a table, cloning and restoring. */

import { archiveRegion } from '../../fs/archive.ts';
import { SnapshotFiles, type SnapshotManifest } from '../../fs/snapshots.ts';
import type { TableName } from '../../protocols/regions.ts';
import type { TableDescriptor } from '../../protocols/tables.ts';
import type { MasterContext } from '../context.ts';
import { procedureType, retriedOnceBegun } from '../procedure.ts';
import { restoredRegions, restoreRegions } from '../snapshots/restore-regions.ts';
import { addToMeta, beginEnabling, requireDisabled, tableLock } from './tables.ts';

interface TableLock {
  readonly lockType: 'EXCLUSIVE' | 'SHARED';
  readonly table: TableName;
  /** Identifies the lock's holder: the snapshot handler and the snapshot's name. */
  readonly description: string;
}

/** Locks a table against other procedures while the master takes a snapshot of it. */
export const lockTable = procedureType<TableLock>({
  javaClass: 'locking.LockProcedure',
  lock: ({ lockType, table }) => (lockType === 'EXCLUSIVE' ? `TABLE ${table}` : undefined),
  share: ({ lockType, table }) => (lockType === 'SHARED' ? `TABLE ${table}` : undefined),
  steps: { HOLD: ({ snapshots }, { description }) => snapshots.whileLocked(description) },
});

interface RestoreData {
  readonly table: TableName;
  readonly snapshot: string;
}

async function read(
  { server }: MasterContext,
  { table, snapshot }: RestoreData,
): Promise<{ readonly manifest: SnapshotManifest; readonly descriptor: TableDescriptor }> {
  const manifest = await new SnapshotFiles(server.fs).manifest(snapshot);
  return { manifest, descriptor: { ...manifest.descriptor, tableName: table } };
}

export const cloneSnapshot = procedureType<RestoreData>({
  javaClass: 'procedure.CloneSnapshotProcedure',
  retryMessage: retriedOnceBegun(
    ({ snapshot, table }, state) => `clone snapshot=${snapshot} to table=${table} state=${state}`,
  ),
  lock: tableLock,
  steps: {
    CLONE_SNAPSHOT_PRE_OPERATION: ({ tables }, { table }) => tables.requireAbsent(table),
    async CLONE_SNAPSHOT_WRITE_FS_LAYOUT(master, data) {
      const { manifest, descriptor } = await read(master, data);
      await master.tables.saveDescriptor(descriptor);
      await restoreRegions(master, data.snapshot, manifest, descriptor);
    },
    async CLONE_SNAPSHOT_ADD_TO_META(master, data) {
      const { manifest } = await read(master, data);
      await addToMeta(master, restoredRegions(data.table, manifest));
    },
    CLONE_SNAPSHOT_ASSIGN_REGIONS: beginEnabling,
    CLONE_SNAPSHOT_UPDATE_DESC_CACHE: (master, { table }) =>
      master.tables.setState(table, 'ENABLED'),
    CLONE_SNAPSHOT_POST_OPERATION: () => {},
    CLONE_SNAPHOST_RESTORE_ACL: () => {},
  },
});

export const restoreSnapshot = procedureType<RestoreData>({
  javaClass: 'procedure.RestoreSnapshotProcedure',
  retryMessage: retriedOnceBegun(
    ({ snapshot, table }, state) =>
      `restore snapshot=${snapshot} to table=${table} (in state=${state})`,
  ),
  lock: tableLock,
  steps: {
    RESTORE_SNAPSHOT_PRE_OPERATION: (master, { table }) => requireDisabled(master, table),
    async RESTORE_SNAPSHOT_UPDATE_TABLE_DESCRIPTOR(master, data) {
      await master.tables.saveDescriptor((await read(master, data)).descriptor);
    },
    async RESTORE_SNAPSHOT_WRITE_FS_LAYOUT(master, data) {
      const { manifest, descriptor } = await read(master, data);
      await restoreRegions(master, data.snapshot, manifest, descriptor);
    },
    async RESTORE_SNAPSHOT_UPDATE_META(master, data) {
      const { assignment, server } = master;
      const { manifest } = await read(master, data);
      const wanted = restoredRegions(data.table, manifest);
      const names = new Set(wanted.map(({ encodedName }) => encodedName));
      const present = assignment.states.all().filter(({ info }) => info.tableName === data.table);
      for (const node of present) {
        const isWanted = names.has(node.info.encodedName);
        // Keep unsplit regions of the snapshot. A region that has split since is removed here and recreated whole.
        if (isWanted && !node.info.split) continue;
        if (!isWanted) await archiveRegion(server.fs, node.info);
        await assignment.meta.deleteRow(node.info.regionName);
        assignment.states.remove(node);
      }

      const missing = wanted.filter(({ encodedName }) => !assignment.states.find(encodedName));
      if (missing.length > 0) await addToMeta(master, missing);
    },
    RESTORE_SNAPSHOT_RESTORE_ACL: () => {},
  },
});
