/** Open scanners of a RegionServer. Each scan call resumes after the last row that the previous call returned. */

import type { System } from '../../../core/plugin/index.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type { Result, Scan } from '../protocols/cells.ts';
import type { ScanRequest, ScanResponse } from '../protocols/client-service.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import { RowFilter } from '../protocols/row-filter.ts';
import type { Region } from './region.ts';

interface Scanner {
  readonly region: Region;
  readonly scan: Scan;
  readonly filter: RowFilter;
  /** The row after which the next call continues. */
  after: Bytes | undefined;
  nextCallSeq: number;
  usedMs: number;
}

export class Scanners {
  private readonly open = new Map<number, Scanner>();
  private nextId: number;

  /** @param timeoutMs how long a scanner may be idle before it expires */
  constructor(
    private readonly sys: System,
    private readonly timeoutMs: number,
  ) {
    this.nextId = sys.random('scanner').int(1, 2 ** 40);
  }

  scan(request: ScanRequest, regionOf: (name: Bytes) => Region): ScanResponse {
    const [id, scanner] = this.find(request, regionOf);
    scanner.region.checkOpen();
    const results = request.numberOfRows > 0 ? this.rows(scanner, request.numberOfRows) : [];
    const isOver = request.numberOfRows > 0 && results.length < request.numberOfRows;
    if (isOver || request.closeScanner) this.open.delete(id);
    return { scannerId: id, results, moreResultsInRegion: !isOver };
  }

  private find(request: ScanRequest, regionOf: (name: Bytes) => Region): [number, Scanner] {
    const { scannerId, regionName = '', scan, nextCallSeq } = request;
    const usedMs = this.sys.clock.monotonic();

    if (scannerId === undefined && scan) {
      const region = regionOf(regionName);
      region.checkFamilies(scan.columns);
      const filter = new RowFilter(scan.filter);
      const scanner = { region, scan, filter, after: undefined, nextCallSeq: 0, usedMs };
      this.nextId += 1;
      this.open.set(this.nextId, scanner);
      return [this.nextId, scanner];
    }

    const id = scannerId ?? 0;
    const scanner = this.open.get(id);
    if (!scanner || usedMs - scanner.usedMs > this.timeoutMs) {
      const text = `Unknown scanner '${id}'. This can happen due to any of the following reasons: a) Scanner id given is wrong, b) Scanner lease expired because of long wait between consecutive client checkins, c) Server may be closing down, d) RegionServer restart during upgrade.`;
      throw hbaseException('unknownScanner', text);
    }

    if (nextCallSeq !== undefined && request.numberOfRows > 0) {
      if (nextCallSeq !== scanner.nextCallSeq) {
        const text = `Expected nextCallSeq: ${scanner.nextCallSeq} But the nextCallSeq got from client: ${nextCallSeq}`;
        throw hbaseException('outOfOrderScannerNext', text);
      }
      scanner.nextCallSeq += 1;
    }

    scanner.usedMs = usedMs;
    return [id, scanner];
  }

  private rows(scanner: Scanner, limit: number): Result[] {
    const { region, scan, filter } = scanner;
    const results: Result[] = [];
    for (const row of rowsOf(scanner)) {
      if (results.length >= limit || filter.isDone) break;
      const result = region.select(row, scan, filter);
      scanner.after = row;
      if (result) results.push(result);
    }
    region.readRequests += results.length;
    return results;
  }
}

/** The keys that are left to read, in the order of the scan. */
function* rowsOf({ region, scan, after }: Scanner): Iterable<Bytes> {
  const { startRow, includeStartRow, stopRow, includeStopRow, reversed } = scan;
  const keys = region.rows.keys();
  const from = after ?? startRow;
  const isIncluded = after === undefined && includeStartRow;

  const isPastStop = (row: Bytes): boolean => {
    if (stopRow === '') return false;
    if (row === stopRow) return !includeStopRow;
    const isBefore = region.rows.indexOf(row) < region.rows.indexOf(stopRow);
    return reversed ? isBefore : !isBefore;
  };

  const isAtStart = from === '' && after === undefined;
  let at = reversed && isAtStart ? keys.length - 1 : region.rows.indexOf(from);
  if (!isAtStart) {
    const isFound = keys[at] === from;
    if (reversed && (!isFound || !isIncluded)) at -= 1;
    else if (!reversed && isFound && !isIncluded) at += 1;
  }

  for (; at >= 0 && at < keys.length; at += reversed ? -1 : 1) {
    const row = keys[at] as Bytes;
    if (isPastStop(row)) return;
    yield row;
  }
}
