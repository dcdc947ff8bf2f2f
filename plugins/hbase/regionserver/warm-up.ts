/** `warmupRegion`: a server reads a region's store files before the region moves to it. Only the duration is modelled. */

import type { RegionInfo } from '../protocols/regions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';

/** How long a new JVM needs for its first store files. An estimate: real reloads took 2 to 4 s longer than unloads. */
const COLD_READ_MS = { min: 1_500, max: 2_500 };

export class RegionWarmUp {
  private firstRead: Promise<unknown> | undefined;

  constructor(private readonly server: HBaseServer) {}

  async run(region: RegionInfo, families: readonly string[]): Promise<void> {
    const { sys, fs, log } = this.server;
    log.info('regionserver.RSRpcServices', `Warmup ${region.regionName}`);
    for (const family of families) {
      const files = await fs.names(fs.layout.family(region, family));
      if (files.length === 0) continue;
      this.firstRead ??= sys.sleep(sys.random('warm-up').int(COLD_READ_MS.min, COLD_READ_MS.max));
      await this.firstRead;
    }
  }
}
