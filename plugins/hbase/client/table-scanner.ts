/** `ClientScanner`: reads rows region by region. After a failure, it resumes after the last row. */

import { isJava, type Remote } from '../../hadoop-common/api.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type { Result, Scan } from '../protocols/cells.ts';
import type { ClientService } from '../protocols/client-service.ts';
import { HBASE_EXCEPTION as X } from '../protocols/exceptions.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import { RegionScan } from './region-scan.ts';

/** Sorts after all realistic row keys (`ConnectionUtils.MAX_BYTE_ARRAY`). */
const HIGHEST = '\xff'.repeat(9);
/** Errors after which the client opens a new scanner. */
const LOST_SCANNER: readonly string[] = [X.unknownScanner, X.scannerReset, X.outOfOrderScannerNext];

/** A call to the server of a region. */
export type RegionCall<T> = (server: Remote<ClientService>, region: RegionInfo) => Promise<T>;

export class TableScanner {
  /** The range that is left to read; undefined at the end. */
  private rest: Scan | undefined;
  private open: { readonly scan: RegionScan; readonly region: RegionInfo } | undefined;

  constructor(
    private readonly onRegion: <T>(row: Bytes, call: RegionCall<T>) => Promise<T>,
    scan: Scan,
    private rowsLeft = Number.POSITIVE_INFINITY,
  ) {
    this.rest = scan;
  }

  /** Returns the next batch of rows, which is empty at the end of the scan. */
  async next(): Promise<readonly Result[]> {
    while (this.rest && this.rowsLeft > 0) {
      const rows = await this.read(this.rest);
      if (rows.length === 0) continue;
      this.rowsLeft -= rows.length;
      return rows;
    }
    await this.close();
    return [];
  }

  async all(): Promise<readonly Result[]> {
    const rows: Result[] = [];
    for (let some = await this.next(); some.length > 0; some = await this.next())
      rows.push(...some);
    return rows;
  }

  async close(): Promise<void> {
    const { open } = this;
    this.open = undefined;
    this.rest = undefined;
    await open?.scan.close();
  }

  private async read(rest: Scan): Promise<readonly Result[]> {
    const from = rest.reversed && rest.startRow === '' ? HIGHEST : rest.startRow;
    const row = rest.reversed && !rest.includeStartRow ? rowBefore(from) : from;
    const rows = await this.onRegion(row, async (server, region) => {
      this.open ??= { scan: new RegionScan(server, region.regionName, rest), region };
      try {
        return await this.open.scan.next(this.rowsLeft);
      } catch (error) {
        this.open = undefined;
        if (LOST_SCANNER.some((javaClass) => isJava(error, javaClass))) return [];
        throw error;
      }
    });
    const last = rows.at(-1);
    if (last) this.rest = { ...rest, startRow: last.row, includeStartRow: false };

    if (this.open?.scan.isOver) {
      this.rest = scanAfter(rest, this.open.region);
      this.open = undefined;
    }
    return rows;
  }
}

/** Returns the part of the scan that follows this region; undefined after the last region. */
function scanAfter(rest: Scan, { startKey, endKey }: RegionInfo): Scan | undefined {
  const { stopRow, includeStopRow, reversed } = rest;
  if (reversed) {
    const isLast = startKey === '' || (stopRow !== '' && startKey <= stopRow);
    return isLast ? undefined : { ...rest, startRow: startKey, includeStartRow: false };
  }
  const isBehind = stopRow !== '' && (includeStopRow ? endKey > stopRow : endKey >= stopRow);
  if (endKey === '' || isBehind) return undefined;
  return { ...rest, startRow: endKey, includeStartRow: true };
}

/** A row key just below this one, where a reverse scan continues. */
function rowBefore(row: Bytes): Bytes {
  const last = row.charCodeAt(row.length - 1);
  const others = row.slice(0, -1);
  return last === 0 ? others : others + String.fromCharCode(last - 1) + HIGHEST;
}
