/**
 * The master's client of `hbase:meta` and `hbase:namespace`, which have one region each. Changes that
 * arrive during an RPC are batched into the next RPC.
 */

import { JavaException, type Remote } from '../../hadoop-common/api.ts';
import { scanRows } from '../client/operations.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type { CellType, Mutation, Result } from '../protocols/cells.ts';
import { CLIENT_SERVICE, type ClientService } from '../protocols/client-service.ts';
import { META_TABLE } from '../protocols/names.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { RegionNode } from './assignment/region-states.ts';

const PAUSE_MS = 100;
/** The maximum number of rows per RPC. */
const BATCH = 500;

interface Change {
  readonly mutation: Mutation;
  readonly done: () => void;
}

/** `{ 'info:state': 'OPEN' }` */
export type Columns = Readonly<Record<string, Bytes>>;

export class RegionTable {
  private queue: Change[] = [];
  private isWriting = false;
  /** The cached server of the region. Refreshed only after a failed call, even if this master moved the region. */
  private location: ServerName | undefined;

  constructor(
    private readonly server: HBaseServer,
    private readonly region: RegionNode,
  ) {}

  put(row: Bytes, columns: Columns): Promise<void> {
    const timestamp = this.server.sys.clock.wall();
    const cells = Object.entries(columns).map(([column, value]) => {
      const [family = '', qualifier = ''] = column.split(':');
      return { family, qualifier, value, timestamp, type: 'Put' as CellType };
    });
    return this.change({ kind: 'PUT', row, cells });
  }

  deleteRow(row: Bytes): Promise<void> {
    const families = this.region.info.tableName === META_TABLE ? ['info', 'table'] : ['info'];
    const type: CellType = 'DeleteFamily';
    const cells = families.map((family) => ({ family, qualifier: '', value: '', type }));
    return this.change({ kind: 'DELETE', row, cells });
  }

  /** @param column as `family:qualifier` */
  deleteColumn(row: Bytes, column: string): Promise<void> {
    const colon = column.indexOf(':');
    const [family, qualifier] = [column.slice(0, colon), column.slice(colon + 1)];
    const cells = [{ family, qualifier, value: '', type: 'DeleteColumn' as const }];
    return this.change({ kind: 'DELETE', row, cells });
  }

  /** All rows, read in pages. */
  async *rows(): AsyncIterable<Result> {
    let startRow = '';
    for (;;) {
      const scan = scanRows({ startRow, includeStartRow: startRow === '' });
      const { regionName } = this.region.info;
      const request = { regionName, scan, numberOfRows: BATCH, closeScanner: true };
      const { results, moreResultsInRegion } = await this.retrying((meta) => meta.scan(request));
      yield* results;
      if (!moreResultsInRegion) return;
      startRow = results.at(-1)?.row ?? '';
    }
  }

  private change(mutation: Mutation): Promise<void> {
    return this.server.sys.promise((resolve) => {
      this.queue.push({ mutation, done: resolve });
      if (!this.isWriting) void this.write();
    });
  }

  private async write(): Promise<void> {
    this.isWriting = true;
    while (this.queue.length > 0) {
      const changes = this.queue.splice(0, BATCH);
      const actions = changes.map(({ mutation }) => ({ mutation }));
      const regionActions = [{ regionName: this.region.info.regionName, actions }];
      await this.retrying(async (meta) => {
        const [result] = await meta.multi({ regionActions });
        const error = result?.error ?? result?.results.find((candidate) => candidate.error)?.error;
        if (error) throw new JavaException(error.javaClass, error.message);
      });
      for (const { done } of changes) done();
    }
    this.isWriting = false;
  }

  /** Retries the call until the region is open and answers. */
  private async retrying<T>(call: (meta: Remote<ClientService>) => Promise<T>): Promise<T> {
    const { sys } = this.server;
    for (let attempt = 1; ; attempt++) {
      const { state, server } = this.region;
      if (state === 'OPEN') this.location ??= server;

      if (this.location !== undefined) {
        try {
          return await call(this.server.remote<ClientService>(CLIENT_SERVICE, this.location));
        } catch (error) {
          if (!(error instanceof JavaException)) throw error;
          this.location = undefined;
        }
      }
      await sys.sleep(PAUSE_MS * Math.min(attempt, 10));
    }
  }
}
