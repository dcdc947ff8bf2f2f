/** `MasterQuotaManager` and `NamespaceAuditor`: maintains `hbase:quota`, and enforces namespace limits. */

import { hbaseException } from '../protocols/exceptions.ts';
import { tableParts } from '../protocols/names.ts';
import {
  QUOTA_FAMILY,
  QUOTA_TABLE,
  type QuotaOwner,
  quotaCell,
  readQuotas,
  THROTTLE_TYPES,
  type Throttle,
  type ThrottleType,
  throttlesContent,
} from '../protocols/quotas.ts';
import type { TableName } from '../protocols/regions.ts';
import { familyDescriptor } from '../protocols/table-text.ts';
import type { TableDescriptor } from '../protocols/tables.ts';
import type { MasterContext } from './context.ts';
import { RegionTable } from './region-table.ts';
import { TABLE_VALUES } from './system-tables.ts';

const DESCRIPTOR: TableDescriptor = {
  tableName: QUOTA_TABLE,
  values: TABLE_VALUES,
  families: ['q', 'u'].map((name) => familyDescriptor(name, { IN_MEMORY: 'true' })),
};

export class Quotas {
  constructor(private readonly master: MasterContext) {}

  get isEnabled(): boolean {
    return this.master.server.read('hbase.quota.enabled');
  }

  /** Creates `hbase:quota` if it is needed and missing. */
  async start(create: (descriptor: TableDescriptor) => Promise<void>): Promise<void> {
    if (this.isEnabled && !this.master.tables.descriptors.has(QUOTA_TABLE))
      await create(DESCRIPTOR);
  }

  private get table(): RegionTable {
    const [region] = this.master.assignment.states.ofTable(QUOTA_TABLE);
    if (this.isEnabled && region) return new RegionTable(this.master.server, region);
    const text = 'java.lang.UnsupportedOperationException: quota support disabled';
    throw hbaseException('doNotRetry', text);
  }

  async set(owner: QuotaOwner, throttle: Throttle): Promise<void> {
    const others = (await this.of(owner)).filter(({ type }) => type !== throttle.type);
    await this.save(owner, [...others, throttle]);
  }

  /** Removes an owner's quota of the given type, or all of the owner's quotas if `type` is undefined. */
  async remove(owner: QuotaOwner, type: ThrottleType | undefined): Promise<void> {
    const left = type ? (await this.of(owner)).filter((throttle) => throttle.type !== type) : [];
    await this.save(owner, left);
  }

  private async of(owner: QuotaOwner): Promise<readonly Throttle[]> {
    const wanted = quotaCell(owner);
    for await (const result of this.table.rows()) {
      if (result.row !== wanted.row) continue;
      const cells = result.cells.filter(({ qualifier }) => qualifier === wanted.qualifier);
      return readQuotas({ row: result.row, cells })[0]?.throttles ?? [];
    }
    return [];
  }

  private async save(owner: QuotaOwner, throttles: readonly Throttle[]): Promise<void> {
    const { row, qualifier } = quotaCell(owner);
    const column = `${QUOTA_FAMILY}:${qualifier}`;
    const order = Object.keys(THROTTLE_TYPES);
    const sorted = throttles.toSorted((a, b) => order.indexOf(a.type) - order.indexOf(b.type));
    if (sorted.length > 0) await this.table.put(row, { [column]: throttlesContent(sorted) });
    else await this.table.deleteColumn(row, column);
  }

  /** Checks the limits `maxtables` and `maxregions` of the namespace. @throws QuotaExceededException */
  checkNewTable(table: TableName, regions: number): void {
    if (!this.isEnabled) return;

    const { namespaces, tables, assignment } = this.master;
    const [namespace] = tableParts(table);
    const { configuration } = namespaces.find(namespace);
    const limitOf = (what: string): number =>
      Number(configuration[`hbase.namespace.quota.${what}`] ?? Number.POSITIVE_INFINITY);
    const own = tables.ofNamespace(namespace);
    const maxTables = limitOf('maxtables');
    if (own.length >= maxTables) {
      const text = `The table ${table} cannot be created as it would exceed maximum number of tables allowed  in the namespace.  The total number of tables permitted is ${maxTables}`;
      throw hbaseException('quotaExceeded', text);
    }

    const maxRegions = limitOf('maxregions');
    const count = own.reduce((sum, name) => sum + assignment.states.ofTable(name).length, 0);
    if (count + regions <= maxRegions) return;

    const text = `The table ${table} is not allowed to have ${regions} regions. The total number of regions permitted is only ${maxRegions}, while current region count is ${count}. This may be transient, please retry later if there are any ongoing split operations in the namespace.`;
    throw hbaseException('quotaExceeded', text);
  }
}
