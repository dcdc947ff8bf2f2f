/**
 * `RegionServerRpcQuotaManager`: rejects requests that exceed a quota. It polls `hbase:quota`, so a new
 * quota takes effect after a delay.
 */

import { KeeperException } from '../../../core/plugin/zookeeper.ts';
import { JavaException, type RpcImplementation } from '../../hadoop-common/api.ts';
import { HBaseConnection } from '../client/connection.ts';
import { scanRows } from '../client/operations.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type { ClientService } from '../protocols/client-service.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import { SYSTEM_NAMESPACE, tableParts } from '../protocols/names.ts';
import {
  QUOTA_TABLE,
  type QuotaOwner,
  quotaCell,
  readQuotas,
  THROTTLE_TYPES,
  type ThrottleType,
} from '../protocols/quotas.ts';
import type { TableName } from '../protocols/regions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { readThrottleSwitch } from '../zookeeper/znode-contents.ts';
import { RateLimiter } from './rate-limiter.ts';
import type { Region } from './region.ts';

/** The size of a request. */
interface Load {
  readonly reads: number;
  readonly writes: number;
  readonly writtenBytes: number;
}

/** `QuotaUtil`: the estimated size of a read, until its result is known. */
const READ_BYTES = 100;

export class RpcQuotas {
  private limiters = new Map<string, readonly RateLimiter[]>();
  private isThrottling = true;

  constructor(private readonly server: HBaseServer) {}

  async readSwitch(): Promise<void> {
    const { zk } = this.server;
    this.isThrottling = readThrottleSwitch(await zk.read(zk.paths.rpcThrottle));
  }

  /** Reads the quotas periodically, until the server stops. */
  async refresh(): Promise<void> {
    const { sys, conf, stopped } = this.server;
    const connection = new HBaseConnection(sys, conf);
    const periodMs = this.server.read('hbase.quota.refresh.period');
    while (!this.server.isStopping) {
      await sys.sleep(periodMs, stopped);
      try {
        await this.read(connection);
      } catch (error) {
        if (!(error instanceof JavaException || error instanceof KeeperException)) throw error;
        this.server.log.warn('quotas.QuotaCache', `Unable to read quotas: ${error.message}`);
      }
    }
    await connection.close();
  }

  /** Reloads the quotas, and keeps the rate limiters of unchanged quotas. */
  private async read(connection: HBaseConnection): Promise<void> {
    const { sys } = this.server;
    const found = new Map<string, readonly RateLimiter[]>();
    const scanner = connection.table(QUOTA_TABLE).scan(scanRows());
    for (let rows = await scanner.next(); rows.length > 0; rows = await scanner.next()) {
      for (const { owner, throttles } of rows.flatMap(readQuotas)) {
        const known = this.limiters.get(keyOf(owner)) ?? [];
        const limiters = throttles.map((throttle) => {
          const same = known.find(
            (limiter) => JSON.stringify(limiter.throttle) === JSON.stringify(throttle),
          );
          return same ?? new RateLimiter(sys, throttle);
        });
        found.set(keyOf(owner), limiters);
      }
    }
    this.limiters = found;
  }

  /** @returns a callback that replaces the estimated read size with the actual size. @throws RpcThrottlingException */
  check(user: string, table: TableName, load: Load): (readBytes: number) => void {
    const [namespace] = tableParts(table);
    if (!this.isThrottling || this.limiters.size === 0 || namespace === SYSTEM_NAMESPACE) {
      return () => {};
    }

    const ofUser = [{ user, table }, { user, namespace }, { user }].find((owner) =>
      this.limiters.has(keyOf(owner)),
    );
    const owners = [ofUser, { table }, { namespace }, { regionServer: 'all' }];
    const limiters = owners.flatMap((owner) => (owner && this.limiters.get(keyOf(owner))) ?? []);
    for (const limiter of limiters) {
      const waitMs = limiter.waitMs(AMOUNTS[limiter.throttle.type](load));
      if (waitMs === 0) continue;
      const text = `${THROTTLE_TYPES[limiter.throttle.type]} - wait ${durationText(waitMs)}`;
      throw hbaseException('rpcThrottling', text);
    }

    for (const limiter of limiters) limiter.consume(AMOUNTS[limiter.throttle.type](load));
    const ofReads = limiters.filter(({ throttle }) => /^RE.*_SIZE$/.test(throttle.type));

    return (readBytes) => {
      for (const limiter of ofReads) limiter.consume(readBytes - load.reads * READ_BYTES);
    };
  }
}

/** Checks the quotas before each request. */
export function withQuotas(
  services: RpcImplementation<ClientService>,
  quotas: RpcQuotas,
  regionOf: (name: Bytes) => Region,
): RpcImplementation<ClientService> {
  const tableOf = (name: Bytes): TableName => regionOf(name).info.tableName;
  const read = { reads: 1, writes: 0, writtenBytes: 0 };

  return {
    async get(request, call) {
      const done = quotas.check(call.user, tableOf(request.regionName), read);
      const result = await services.get(request, call);
      done(sizeOf(result.cells));
      return result;
    },
    mutate(request, call) {
      const writtenBytes = sizeOf(request.mutation.cells);
      const load = { reads: 0, writes: 1, writtenBytes };
      quotas.check(call.user, tableOf(request.regionName), load);
      return services.mutate(request, call);
    },
    multi(request, call) {
      for (const { regionName, actions } of request.regionActions) {
        const writtenBytes = sizeOf(actions.flatMap(({ mutation }) => mutation.cells));
        const load = { reads: 0, writes: actions.length, writtenBytes };
        quotas.check(call.user, tableOf(regionName), load);
      }
      return services.multi(request, call);
    },
    async scan(request, call) {
      const { regionName } = request;
      const done =
        regionName === undefined ? undefined : quotas.check(call.user, tableOf(regionName), read);
      const response = await services.scan(request, call);
      done?.(sizeOf(response.results.flatMap(({ cells }) => cells)));
      return response;
    },
  };
}

function sizeOf(cells: readonly { readonly qualifier: Bytes; readonly value: Bytes }[]): number {
  return cells.reduce((sum, { qualifier, value }) => sum + qualifier.length + value.length, 0);
}

function keyOf(owner: QuotaOwner): string {
  const { row, qualifier } = quotaCell(owner);
  return `${row} ${qualifier}`;
}

/** How much of each type of quota a request uses. */
const AMOUNTS: Readonly<Record<ThrottleType, (load: Load) => number>> = {
  REQUEST_NUMBER: ({ reads, writes }) => reads + writes,
  READ_NUMBER: ({ reads }) => reads,
  WRITE_NUMBER: ({ writes }) => writes,
  REQUEST_SIZE: ({ reads, writtenBytes }) => reads * READ_BYTES + writtenBytes,
  READ_SIZE: ({ reads }) => reads * READ_BYTES,
  WRITE_SIZE: ({ writtenBytes }) => writtenBytes,
};

/** `stringFromMillis`: `1hr, 2mins, 30sec, 0ms` */
function durationText(ms: number): string {
  const [hours, minutes] = [Math.floor(ms / 3_600_000), Math.floor(ms / 60_000) % 60];
  const seconds = Math.floor(ms / 1_000) % 60;
  return [
    ...(hours > 0 ? [`${hours}${hours > 1 ? 'hrs' : 'hr'}`] : []),
    ...(minutes > 0 ? [`${minutes}${minutes > 1 ? 'mins' : 'min'}`] : []),
    ...(seconds > 0 ? [`${seconds}sec`] : []),
    `${ms % 1_000}ms`,
  ].join(', ');
}
