/** `RSRpcServices`: the calls of clients and administrators to a RegionServer. */

import { msg } from '../../../core/plugin/internal.ts';
import type { RpcImplementation } from '../../hadoop-common/api.ts';
import type { AdminService } from '../protocols/admin-service.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type {
  ClientService,
  RegionAction,
  RegionActionResult,
} from '../protocols/client-service.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { remoteError } from '../server/remote-error.ts';
import type { WalManager } from './logs.ts';
import type { Regions } from './regions.ts';
import { type RpcQuotas, withQuotas } from './rpc-quotas.ts';
import { Scanners } from './scanners.ts';
import { RegionWarmUp } from './warm-up.ts';

interface Host {
  readonly server: HBaseServer;
  readonly regions: Regions;
  readonly logs: WalManager;
  readonly quotas: RpcQuotas | undefined;
  readonly isOnline: boolean;
  readonly isClusterUp: boolean;
}

export function clientService(host: Host): RpcImplementation<ClientService> {
  const { server } = host;
  const timeoutMs = server.read('hbase.client.scanner.timeout.period');
  const scanners = new Scanners(server.sys, timeoutMs);
  const regionOf = (name: Bytes) => host.regions.online(name).region;
  const services: RpcImplementation<ClientService> = {
    get: ({ regionName, get }) =>
      host.regions.reading(regionName, () => regionOf(regionName).get(get)),
    mutate: ({ regionName, mutation }) =>
      host.regions.mutate(host.regions.online(regionName), mutation),
    multi: ({ regionActions }) =>
      Promise.all(regionActions.map((action) => runActions(action, host))),
    scan: (request) =>
      host.regions.reading(request.regionName ?? '', () => scanners.scan(request, regionOf)),
  };
  const limited = host.quotas ? withQuotas(services, host.quotas, regionOf) : services;

  return {
    get: whileOpen(host, limited.get),
    mutate: whileOpen(host, limited.mutate),
    multi: whileOpen(host, limited.multi),
    scan: whileOpen(host, limited.scan),
  };
}

/** Rejects clients while the server starts or stops, whichever regions are open. */
function whileOpen<A extends unknown[], R>(host: Host, method: (...args: A) => R) {
  return (...args: A): R => {
    const { serverName, isStopping } = host.server;
    // In a cluster shutdown, a real server counts as stopped only after it has closed its regions.
    if (isStopping && host.isClusterUp)
      throw hbaseException('serverStopped', `Server ${serverName} stopping`);
    if (!host.isOnline)
      throw hbaseException('serverNotRunningYet', `Server ${serverName} is not running yet`);
    return method(...args);
  };
}

/** Runs a batch of actions on one region. Each action succeeds or fails independently. */
async function runActions(
  { regionName, actions }: RegionAction,
  host: Host,
): Promise<RegionActionResult> {
  try {
    const online = host.regions.online(regionName);
    const run = async ({ mutation }: RegionAction['actions'][number]) => {
      try {
        return { result: await host.regions.mutate(online, mutation) };
      } catch (error) {
        return { result: { row: mutation.row, cells: [] }, error: remoteError(error) };
      }
    };
    return { results: await Promise.all(actions.map(run)) };
  } catch (error) {
    return { results: [], error: remoteError(error) };
  }
}

export function adminService(host: Host): RpcImplementation<AdminService> {
  const { regions, logs, server } = host;
  const warmUp = new RegionWarmUp(server);

  const wholeRegion = (command: string, regionName: Bytes, family: string | undefined) => {
    const online = regions.online(regionName);
    if (family && online.region.schema.descriptor.families.some(({ name }) => name !== family)) {
      const what = msg`[all-families] it applies to all column families`;
      server.sys.caveat({ notModelled: `${command} TABLE, FAMILY`, what, isMinor: true });
    }
    return online;
  };

  return {
    getOnlineRegion: () => regions.all().map(({ region }) => region.info.regionName),
    flushRegion: ({ regionName, family }) =>
      regions.flush(wholeRegion('flush', regionName, family)),
    compactRegion: ({ regionName, major, family }) =>
      void regions.compact(wholeRegion('compact', regionName, family), major),
    compactionSwitch: ({ enabled }) => {
      const old = regions.isCompacting;
      regions.isCompacting = enabled;
      return old;
    },
    getCompactionState: ({ regionName }) => regions.online(regionName).compaction ?? 'NONE',
    warmupRegion: whileOpen(host, ({ region, families }) => warmUp.run(region, families)),
    rollWALWriter: () => logs.roll(),
    stopServer: ({ reason }) => server.stop(reason),
  };
}
