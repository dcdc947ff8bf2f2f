/** The load that a RegionServer reports to the master. */

import type { ServerLoad } from '../protocols/cluster-status.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { Regions } from './regions.ts';
import type { Replication } from './replication.ts';

export class ServerLoads {
  /** The total of requests at the last report. */
  private requests = 0;

  constructor(
    private readonly server: HBaseServer,
    private readonly regions: Regions,
    private readonly replication: Replication,
  ) {}

  /** A value that changes whenever the load changes. */
  fingerprint(): string {
    const replication = this.replication.loads();
    const sent = replication ? ` ${JSON.stringify(replication)}` : '';
    return this.regions.fingerprint() + sent;
  }

  take(intervalMs: number): ServerLoad {
    const regions = this.regions.loads();
    const requests = regions.reduce(
      (sum, region) => sum + region.readRequests + region.writeRequests,
      0,
    );
    const requestsPerSecond = Math.max(0, (requests - this.requests) / (intervalMs / 1_000));
    this.requests = requests;
    const replication = this.replication.loads();

    return {
      serverName: this.server.serverName,
      requestsPerSecond,
      usedHeapMb: 48,
      maxHeapMb: 400,
      regions,
      coprocessors: [],
      ...(replication && { replication }),
    };
  }
}
