/** Keeps table descriptors and states in memory, and persists them to HDFS, `hbase:meta` and ZooKeeper. */

import { JavaException } from '../../hadoop-common/api.ts';
import { readTableDescriptor, regionInfoFile, tableInfoFile } from '../fs/descriptors.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import { tableStateMessage } from '../protocols/messages.ts';
import { META_TABLE, tableParts } from '../protocols/names.ts';
import type { RegionInfo, TableName } from '../protocols/regions.ts';
import type { TableDescriptor, TableState } from '../protocols/tables.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { traceOf } from '../trace.ts';
import type { RegionTable } from './region-table.ts';

export class Tables {
  readonly states = new Map<TableName, TableState>();
  readonly descriptors = new Map<TableName, TableDescriptor>();

  constructor(
    private readonly server: HBaseServer,
    private readonly meta: RegionTable,
  ) {}

  /** @throws TableNotFoundException */
  descriptor(table: TableName): TableDescriptor {
    const found = this.descriptors.get(table);
    if (found) return found;
    throw hbaseException('tableNotFound', table);
  }

  /** @throws TableExistsException */
  requireAbsent(table: TableName): void {
    if (this.descriptors.has(table)) throw hbaseException('tableExists', table);
  }

  ofNamespace(name: string): readonly TableName[] {
    return [...this.descriptors.keys()].filter((table) => tableParts(table)[0] === name).sort();
  }

  /** Reads the descriptors of all tables. */
  async load(): Promise<void> {
    const { fs } = this.server;
    for (const namespace of await fs.names(`${fs.root}/data`)) {
      for (const table of await fs.names(fs.layout.namespace(namespace))) {
        const folder = `${fs.layout.namespace(namespace)}/${table}/.tabledesc`;
        const descriptor = await this.newestDescriptor(folder);
        if (descriptor) this.descriptors.set(descriptor.tableName, descriptor);
      }
    }
  }

  /** Deletes damaged versions, as the real master does. The regions of a table without a descriptor never open. */
  private async newestDescriptor(folder: string): Promise<TableDescriptor | undefined> {
    const { fs, log } = this.server;
    for (const name of (await fs.names(folder)).toReversed()) {
      const path = `${folder}/${name}`;
      const descriptor = readTableDescriptor(name, await fs.readBytes(path));
      if (descriptor) return descriptor;
      log.info(
        'util.FSTableDescriptors',
        `Failed to load file ${fs.qualify(path)} due to EOF, it should be half written: java.io.EOFException`,
      );
      await fs.delete(path);
    }
    return undefined;
  }

  /** Stores the state in `hbase:meta`, and mirrors it to ZooKeeper. */
  async setState(table: TableName, state: TableState): Promise<void> {
    const { sys } = this.server;
    this.states.set(table, state);
    if (table !== META_TABLE)
      await this.meta.put(table, { 'table:state': tableStateMessage(state) });
    await this.mirror(table, state);
    traceOf(sys).observe('table-state', { table, state });
  }

  async mirror(table: TableName, state: TableState): Promise<void> {
    const { zk, sys } = this.server;
    const path = sys.hook('mutant:foreign-znode') ? `/hbase-other-${table}` : zk.paths.table(table);
    try {
      await zk.ensure(path);
      await zk.set(path, `PBUF${tableStateMessage(state)}`);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const text = 'Failed setting table state to zookeeper mirrored for hbase-1.x clients';
      this.server.log.warn('master.MirroringTableStateManager', text, error);
    }
  }

  /** Writes the next version of the descriptor, and deletes the one before. */
  async saveDescriptor(descriptor: TableDescriptor): Promise<void> {
    const { fs } = this.server;
    const folder = `${fs.layout.table(descriptor.tableName)}/.tabledesc`;
    const old = await fs.names(folder);
    const version = Number(old.at(-1)?.split('.')[2] ?? 0) + 1;
    const { name, content } = tableInfoFile(descriptor, version);
    await fs.write(`${folder}/${name}`, content);
    for (const file of old) if (file !== name) await fs.delete(`${folder}/${file}`);
    this.descriptors.set(descriptor.tableName, descriptor);
  }

  /** Creates the folders and files of a new region. */
  async createRegion(region: RegionInfo, { families }: TableDescriptor): Promise<void> {
    const { fs } = this.server;
    await fs.write(`${fs.layout.region(region)}/.regioninfo`, regionInfoFile(region));
    for (const { name } of families) await fs.makeFolder(fs.layout.family(region, name));
    await fs.write(`${fs.layout.recoveredEdits(region)}/1.seqid`, '');
  }

  async forget(table: TableName): Promise<void> {
    const { zk } = this.server;
    await this.meta.deleteRow(table);
    await zk.delete(zk.paths.table(table));
    this.states.delete(table);
    this.descriptors.delete(table);
  }
}
