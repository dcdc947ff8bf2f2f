/** One open scanner of one region. */

import type { Remote } from '../../hadoop-common/api.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type { Result, Scan } from '../protocols/cells.ts';
import type { ClientService } from '../protocols/client-service.ts';

/** The maximum number of rows per scan response. The real HBase limits a response to 2 MB instead. */
const ROWS = 1_000;

export class RegionScan {
  /** All rows of this region have been read. */
  isOver = false;
  private scannerId: number | undefined;
  private nextCallSeq = 0;

  constructor(
    private readonly server: Remote<ClientService>,
    private readonly regionName: Bytes,
    private readonly scan: Scan,
  ) {}

  async next(limit = ROWS): Promise<readonly Result[]> {
    const { scannerId, nextCallSeq, regionName, scan } = this;
    const which = scannerId === undefined ? { regionName, scan } : { scannerId, nextCallSeq };
    const numberOfRows = Math.min(limit, ROWS);
    const answer = await this.server.scan({ ...which, numberOfRows, closeScanner: false });
    if (scannerId !== undefined) this.nextCallSeq += 1;
    this.scannerId = answer.scannerId;
    this.isOver = !answer.moreResultsInRegion;
    return answer.results;
  }

  /** Closes the scanner. Skips the RPC after the last row, when the server has already closed the scanner. */
  async close(): Promise<void> {
    const { scannerId } = this;
    if (scannerId === undefined || this.isOver) return;
    this.isOver = true;
    await this.server.scan({ scannerId, numberOfRows: 0, closeScanner: true });
  }
}
