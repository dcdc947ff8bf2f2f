/**
 * `ServerManager.sendRegionWarmup`: the master waits until the destination of a move has read the region's files.
 * That gives a new server time for its first report, without which the region would go elsewhere (HBASE-25032).
 */

import { msg } from '../../../../core/plugin/internal.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import { ADMIN_SERVICE, type AdminService } from '../../protocols/admin-service.ts';
import type { RegionInfo, ServerName } from '../../protocols/regions.ts';
import type { MasterContext } from '../context.ts';

/** The real delays vary with the machine, so a race that is won here proves nothing. */
export function noteEarlyMove({ server, servers }: MasterContext, destination: ServerName): void {
  if (!servers.awaitsFirstReport(destination)) return;
  server.sys.caveat({
    bug: 'HBASE-25032',
    release: 'HBase',
    isPossible: true,
    what: msg`[move-before-report] a region that moves to a server before its first report can end up elsewhere, or keep RegionMover waiting for a minute`,
  });
}

/** The real master warms up every destination, but only for a new one does that decide where the region goes. */
export function needsWarmUp({ server, servers }: MasterContext, destination: ServerName): boolean {
  return servers.awaitsFirstReport(destination) && server.read('hbase.master.warmup.before.move');
}

/** A failure does not stop the move. */
export async function warmUp(
  { server, tables }: MasterContext,
  region: RegionInfo,
  destination: ServerName,
): Promise<void> {
  const families = tables.descriptor(region.tableName).families.map(({ name }) => name);
  try {
    await server
      .remote<AdminService>(ADMIN_SERVICE, destination)
      .warmupRegion({ region, families });
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    const text = `Received exception in RPC for warmup server:${destination}region: ${region.regionName}exception: ${error}`;
    server.log.error('master.ServerManager', text);
  }
}
