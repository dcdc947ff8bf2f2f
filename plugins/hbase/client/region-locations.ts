/** `MetaCache`: a client's cache of region locations, keyed by table and start key. */

import type { Bytes } from '../protocols/bytes.ts';
import { containsRow, serverAddress } from '../protocols/names.ts';
import type { RegionInfo, ServerName, TableName } from '../protocols/regions.ts';

/** `HRegionLocation` */
export interface RegionLocation {
  readonly region: RegionInfo;
  readonly serverName: ServerName;
}

/** `m1:16020` */
export function hostAndPort({ serverName }: RegionLocation): string {
  const { host, port } = serverAddress(serverName);
  return `${host}:${port}`;
}

export class RegionLocations {
  private readonly tables = new Map<TableName, RegionLocation[]>();

  find(table: TableName, row: Bytes): RegionLocation | undefined {
    const known = this.tables.get(table) ?? [];
    const found = known[this.positionAfter(known, row) - 1];
    return found && containsRow(found.region, row) ? found : undefined;
  }

  add(location: RegionLocation): void {
    const { tableName, startKey } = location.region;
    const known = this.tables.get(tableName) ?? [];
    this.tables.set(tableName, known);
    const at = this.positionAfter(known, startKey);
    const isKnown = known[at - 1]?.region.startKey === startKey;
    known.splice(isKnown ? at - 1 : at, isKnown ? 1 : 0, location);
  }

  remove({ region }: RegionLocation): void {
    const known = this.tables.get(region.tableName) ?? [];
    const at = known.findIndex(({ region: { regionName } }) => regionName === region.regionName);
    if (at >= 0) known.splice(at, 1);
  }

  forget(table: TableName): void {
    this.tables.delete(table);
  }

  /** Binary search: the number of regions that start at or before the row. */
  private positionAfter(known: readonly RegionLocation[], row: Bytes): number {
    let low = 0;
    let high = known.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (known[middle]!.region.startKey <= row) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
