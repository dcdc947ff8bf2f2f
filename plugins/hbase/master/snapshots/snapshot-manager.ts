/** `SnapshotManager`: manages a cluster's snapshots, with at most one snapshot in progress per table. */

import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { SnapshotFiles } from '../../fs/snapshots.ts';
import { hbaseException } from '../../protocols/exceptions.ts';
import { tableParts } from '../../protocols/names.ts';
import type { TableName } from '../../protocols/regions.ts';
import { isExpired, type SnapshotDescription, snapshotText } from '../../protocols/snapshots.ts';
import type { MasterContext } from '../context.ts';
import type { ProcedureExecutor } from '../procedure-executor.ts';
import type { Quotas } from '../quotas.ts';
import { TakeSnapshot } from './take-snapshot.ts';

const LOG = 'snapshot.SnapshotManager';

interface SnapshotContext extends MasterContext {
  readonly executor: ProcedureExecutor;
  readonly quotas: Quotas;
}

export class SnapshotManager {
  readonly files: SnapshotFiles;
  /** The latest snapshot of each table. */
  private readonly taken = new Map<TableName, TakeSnapshot>();
  /** The work to run while a `LockProcedure` holds its lock, keyed by the procedure's description. */
  private readonly underLock = new Map<string, () => Promise<void>>();

  constructor(private readonly master: SnapshotContext) {
    this.files = new SnapshotFiles(master.server.fs);
  }

  /** Fails the master's start-up if snapshots are disabled but some exist. */
  async checkAtStart(): Promise<void> {
    const { server } = this.master;
    if (server.read('hbase.snapshot.enabled') || (await this.files.list()).length === 0) return;
    server.log.error(LOG, 'Snapshots are present, but cleaners are not enabled.');
    server.abort('Unhandled exception. Starting shutdown.', notEnabled());
  }

  get isTaking(): boolean {
    return [...this.taken.values()].some(({ isDone }) => !isDone);
  }

  requireEnabled(): void {
    if (!this.master.server.read('hbase.snapshot.enabled')) throw notEnabled();
  }

  /** Begins a snapshot. Clients poll {@link isDone} for the result. */
  async take(given: SnapshotDescription): Promise<void> {
    this.requireEnabled();
    const { tables, server } = this.master;
    const { name, table } = given;
    const hasTtl = given.ttlSeconds !== -1;
    const ttlSeconds = hasTtl ? given.ttlSeconds : server.read('hbase.master.snapshot.ttl');
    const creationTime = server.sys.clock.wall();
    const wanted = { ...given, ttlSeconds, creationTime };
    server.log.info('master.MasterRpcServices', `snapshot request for:${snapshotText(wanted)}`);

    if (await this.files.exists(name)) {
      throw hbaseException(
        'snapshotExists',
        `Snapshot '${name}' already stored on the filesystem.`,
      );
    }

    this.refuseSecond(wanted);
    if (!tables.descriptors.has(table)) {
      const text = `Table '${table}' doesn't exist, can't take snapshot.`;
      throw hbaseException('snapshotCreation', text);
    }

    const state = tables.states.get(table) ?? 'ENABLED';
    if (state === 'DISABLING' || state === 'ENABLING') {
      throw hbaseException('snapshotCreation', 'Table is not entirely open or closed');
    }

    const isOnline = state === 'ENABLED';
    const type = isOnline ? wanted.type : 'DISABLED';
    const taking = new TakeSnapshot(this.master, { ...wanted, type });
    this.taken.set(table, taking);
    void this.run(taking, isOnline);
  }

  /** Takes a snapshot under a table lock. For an online table the lock is shared, so regions may still move. */
  private async run(taking: TakeSnapshot, isOnline: boolean): Promise<void> {
    const { name, table } = taking.snapshot;
    const handler = `${isOnline ? 'Enabled' : 'Disabled'}TableSnapshotHandler`;
    const description = `org.apache.hadoop.hbase.master.snapshot.${handler}: take snapshot ${name}`;
    const { executor } = this.master;
    const type = 'LockProcedure';
    if (isOnline) {
      const data = { lockType: 'EXCLUSIVE', table, description };
      await executor.result(await executor.submit({ type, data }));
    }
    this.underLock.set(description, () => taking.run());
    const lockType = isOnline ? 'SHARED' : 'EXCLUSIVE';
    await executor.submit({ type, data: { lockType, table, description } });
  }

  /** Runs the work registered for a `LockProcedure`. Returns at once if a master failover has lost that work. */
  async whileLocked(description: string): Promise<void> {
    const work = this.underLock.get(description);
    this.underLock.delete(description);
    await work?.();
  }

  private refuseSecond(wanted: SnapshotDescription): void {
    const running = [...this.taken.values()].filter(({ isDone }) => !isDone);
    const other = running.find(
      ({ snapshot }) => snapshot.table === wanted.table || snapshot.name === wanted.name,
    );
    if (!other) return;
    const same = other.snapshot.table === wanted.table ? 'on the same table' : 'with the same name';
    const text = `Rejected taking ${snapshotText(wanted)} because we are already running another snapshot ${same} ${snapshotText(other.snapshot)}`;
    throw hbaseException('snapshotCreation', text);
  }

  /** @throws JavaException if the snapshot has failed or is unknown */
  async isDone(name: string): Promise<boolean> {
    const taking = [...this.taken.values()].find(({ snapshot }) => snapshot.name === name);
    if (taking?.error) {
      const { snapshot, status, error } = taking;
      const what = `Snapshot ${snapshotText(snapshot)} had an error.  ${status}`;
      throw hbaseException('snapshot', `${what}\nCaused by: ${error.text}`);
    }
    if (taking && !taking.isDone) return false;
    if (await this.files.exists(name)) return true;
    const text = `Snapshot ${name} is not currently running or one of the known completed snapshots.`;
    throw hbaseException('snapshotUnknown', text);
  }

  /** @throws SnapshotDoesNotExistException */
  async find(name: string): Promise<SnapshotDescription> {
    if (await this.files.exists(name)) return this.files.info(name);
    throw hbaseException('snapshotMissing', `Snapshot '${name}' doesn't exist on the filesystem`);
  }

  async delete(name: string): Promise<void> {
    this.requireEnabled();
    await this.find(name);
    const { fs, log } = this.master.server;
    log.info(LOG, `Deleting snapshot: ${name}`);
    await fs.delete(this.files.folder(name));
  }

  /** `SnapshotCleanerChore` */
  async deleteExpired(): Promise<void> {
    const { server, switches } = this.master;
    if (!server.read('hbase.snapshot.enabled')) return;
    const now = server.sys.clock.wall();
    const expired = (await this.files.list()).filter((snapshot) => isExpired(snapshot, now));
    if (expired.length === 0 || !switches.isOn('snapshot-cleanup')) return;
    for (const { name } of expired) await this.delete(name);
  }

  /** Restores a table from a snapshot, creating the table if needed. @returns the id of the procedure */
  async restore(name: string, table: TableName): Promise<number> {
    this.requireEnabled();
    const { server, tables, executor, namespaces } = this.master;
    namespaces.find(tableParts(table)[0]);

    const snapshot = await this.find(name);
    if (isExpired(snapshot, server.sys.clock.wall())) {
      throw hbaseException('snapshotExpired', `TTL for snapshot '${name}' has already expired.`);
    }

    // A damaged manifest fails the request here. The procedure would try again for ever.
    const { regions } = await this.files.manifest(name);
    const verb = tables.descriptors.has(table) ? 'Restore' : 'Clone';
    if (verb === 'Clone' && this.master.quotas.isEnabled)
      this.master.quotas.checkNewTable(table, regions.length);
    server.log.info(LOG, `${verb} snapshot=${name} as table=${table}`);
    return executor.submit({ type: `${verb}SnapshotProcedure`, data: { table, snapshot: name } });
  }
}

function notEnabled(): JavaException {
  const text =
    "To use snapshots, You must add to the hbase-site.xml of the HBase Master: 'hbase.snapshot.enabled' property with value 'true'.";
  return new JavaException(JAVA.io, text);
}
