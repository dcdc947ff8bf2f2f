/** `Table`: row operations on one table. An operation is retried while its region moves or its server is down. */

import type { Bytes } from '../protocols/bytes.ts';
import type { Get, Mutation, Result, Scan } from '../protocols/cells.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { TableName } from '../protocols/regions.ts';
import type { Cluster } from './cluster.ts';
import type { RegionLocation } from './region-locations.ts';
import { NoMetaZnode } from './registry.ts';
import { type RegionCall, TableScanner } from './table-scanner.ts';

/** Mutations that are not idempotent, and so carry a nonce. */
const NEEDS_NONCE: readonly Mutation['kind'][] = ['INCREMENT', 'APPEND'];

export class Table {
  constructor(
    private readonly cluster: Cluster,
    readonly name: TableName,
  ) {}

  /** The result has no cells if the row does not exist. */
  get(get: Get): Promise<Result> {
    return this.onRegion(get.row, (server, { regionName }) => server.get({ regionName, get }));
  }

  /** Applies a mutation. For an increment or append, the result holds the new cells. */
  mutate(mutation: Mutation): Promise<Result> {
    const nonce = NEEDS_NONCE.includes(mutation.kind) ? this.cluster.nextNonce() : undefined;
    const sent = nonce === undefined ? mutation : { ...mutation, nonce };
    return this.onRegion(mutation.row, (server, { regionName }) =>
      server.mutate({ regionName, mutation: sent }),
    );
  }

  scan(scan: Scan, limit?: number): TableScanner {
    return new TableScanner((row, call) => this.onRegion(row, call, true), scan, limit);
  }

  /** `RegionServerCallable`: calls the server of a row, with retries. */
  private onRegion<T>(row: Bytes, call: RegionCall<T>, isScan = false): Promise<T> {
    const { caller, locator, servers } = this.cluster;
    return caller.call(async (isRepeated) => {
      if (isRepeated) await this.requireEnabled();
      const location = await (isScan ? this.locateForScan(row) : locator.locate(this.name, row));
      try {
        return await call(servers.client(location.serverName), location.region);
      } catch (error) {
        locator.failed(location, error);
        throw error;
      }
    });
  }

  /** Locates a row for a scan. Unlike other calls, a scan fails without retries if the meta znode is missing. */
  private async locateForScan(row: Bytes): Promise<RegionLocation> {
    try {
      return await this.cluster.locator.locate(this.name, row);
    } catch (error) {
      if (!(error instanceof NoMetaZnode)) throw error;
      throw hbaseException('retriesExhausted', error.message);
    }
  }

  /** Throws if the table is disabled, because retrying would be pointless. */
  private async requireEnabled(): Promise<void> {
    if ((await this.cluster.locator.tableState(this.name)) !== 'DISABLED') return;
    throw hbaseException('tableNotEnabled', `${this.name} is disabled.`);
  }
}
