/**
 * `MasterRegion`: the master's own store, with its procedures and the location of `hbase:meta`. A new
 * active master fences the previous master by taking over the store's WAL.
 */

import { exceptionOf, JAVA, JavaException } from '../../hadoop-common/api.ts';
import { EditLog } from '../fs/edit-log.ts';
import { urlEncoded } from '../fs/layout.ts';
import type { RegionState, ServerName } from '../protocols/regions.ts';
import { parseLine } from '../regionserver/store-file.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { traceOf } from '../trace.ts';
import type { ProcedureRecord } from './procedure-record.ts';

const DEAD = '-dead';

export interface MetaLocation {
  readonly state: RegionState;
  readonly server?: ServerName;
  readonly openSeqNum: number;
}

/** One entry of the store's WAL. */
interface Entry {
  readonly procedures?: readonly ProcedureRecord[];
  readonly removed?: readonly number[];
  readonly meta?: MetaLocation;
  readonly started?: readonly ServerName[];
  readonly expired?: ServerName;
  readonly lastId?: number;
}

export class MasterStore {
  readonly procedures = new Map<number, ProcedureRecord>();
  meta: MetaLocation | undefined;
  /** RegionServers that have registered. A server is removed when its crash procedure is stored. */
  readonly servers = new Set<ServerName>();
  lastId = 0;
  private entries = 0;
  private readonly log: EditLog;

  constructor(private readonly server: HBaseServer) {
    const { sys, fs, serverName } = server;
    const prefix = `${this.folder(serverName)}/${urlEncoded(serverName)}`;
    const failed = (why: JavaException): never => server.abort('IOE in log roller', why);
    this.log = new EditLog(sys, fs, 'store', () => `${prefix}.${sys.clock.wall()}`, failed);
  }

  /** Loads the store by replaying the WALs of earlier masters, which fences them. */
  async open(): Promise<void> {
    const { fs, log, serverName, sys } = this.server;
    const old = await fs.names(fs.layout.masterWals);
    const isFencing = !sys.hook('mutant:skip-store-fence');
    for (const name of old) await this.read(name, isFencing);
    await fs.makeFolder(this.folder(serverName));
    await this.log.roll();

    const { meta, lastId } = this;
    await this.append({
      procedures: [...this.procedures.values()],
      lastId,
      ...(meta && { meta }),
      ...(this.servers.size > 0 && { started: [...this.servers] }),
    });

    if (isFencing)
      for (const name of old)
        await fs.delete(this.folder(name.endsWith(DEAD) ? name : name + DEAD));

    log.info(
      'procedure2.ProcedureExecutor',
      `Loaded RegionProcedureStore, ${this.procedures.size} procedures`,
    );
    traceOf(sys).observe('store-opened', { master: serverName, procedures: this.procedures.size });

    const periodMs = this.server.read('hbase.master.store.region.walroll.period.ms');
    void this.server.every(periodMs, () => this.roll());
  }

  /** `MasterRegionWALRoller`: even an idle master needs HDFS for a new file. */
  private async roll(): Promise<void> {
    const error = await exceptionOf(() => this.log.roll());
    if (error) this.server.abort('IOE in log roller', error);
  }

  /** Stores procedure records, which are durable when the promise resolves. */
  save(procedures: readonly ProcedureRecord[]): Promise<void> {
    for (const procedure of procedures) this.procedures.set(procedure.id, procedure);
    const { sys, serverName: master } = this.server;
    const entry = this.entries + 1;
    return this.append({ procedures }).then(() => {
      traceOf(sys).observe('procedures-stored', { master, entry });
    });
  }

  remove(removed: readonly number[]): Promise<void> {
    return this.update({ removed, lastId: this.lastId });
  }

  /** Applies a change at once. It is durable when the promise resolves. */
  async update(change: Entry): Promise<void> {
    this.apply(change);
    await this.append(change);
  }

  /** Aborts this master if another master has fenced it by renaming its WAL directory. */
  async abortIfFenced(): Promise<void> {
    const { fs, serverName } = this.server;
    if (await fs.exists(this.folder(serverName))) return;
    const why = new JavaException(
      JAVA.fileNotFound,
      `Parent directory doesn't exist: ${this.folder(serverName)}`,
    );
    this.server.abort('IOE in log roller', why);
  }

  private append(entry: Entry): Promise<unknown> {
    this.entries += 1;
    return this.log.append(entry);
  }

  async close(): Promise<void> {
    await this.log.close();
  }

  /** Closes the WAL under a master that is still running. Later changes never become durable. */
  seal(): Promise<void> {
    return this.log.seal();
  }

  private folder(master: string): string {
    return `${this.server.fs.layout.masterWals}/${master}`;
  }

  /** Replays an earlier master's WAL. Fences that master by renaming the directory, so that it cannot roll the WAL. */
  private async read(name: string, isFencing: boolean): Promise<void> {
    const { fs, log, sys } = this.server;
    let folder = this.folder(name);
    if (isFencing && !name.endsWith(DEAD)) {
      await fs.move(folder, folder + DEAD);
      log.info(
        'region.MasterRegion',
        `Renamed ${fs.qualify(folder)} to ${fs.qualify(folder + DEAD)} as it is dead`,
      );
      folder += DEAD;
    }

    let entries = 0;
    for (const file of await fs.names(folder)) {
      if (isFencing) await fs.recoverLease(`${folder}/${file}`);
      const lines = await fs.lines(`${folder}/${file}`);
      for (const entry of lines.map(parseLine)) {
        if (!entry) throw new JavaException(JAVA.io, `Cannot get log reader for ${folder}/${file}`);
        this.apply(entry as Entry);
      }
      entries += lines.length;
    }
    traceOf(sys).observe('store-taken-over', { from: name.replace(DEAD, ''), entries });
  }

  private apply(entry: Entry): void {
    const { procedures = [], removed = [], started = [], expired = '', lastId = 0 } = entry;
    for (const name of started) this.servers.add(name);
    this.servers.delete(expired);
    for (const procedure of procedures) this.procedures.set(procedure.id, procedure);
    for (const id of removed) this.procedures.delete(id);
    this.meta = entry.meta ?? this.meta;
    this.lastId = Math.max(this.lastId, lastId, ...procedures.map(({ id }) => id));
  }
}
