/**
 * Tracks failed DataNodes, which a server's WALs avoid even after the DataNodes have recovered
 * (HBASE-26347). If no other DataNode is left, the server aborts.
 */

import type { System } from '../../../core/plugin/index.ts';
import type { ReleaseDifference } from '../../../core/plugin/internal.ts';
import type { Configuration, Logger } from '../../hadoop-common/api.ts';
import { hbaseKeys } from '../conf/keys.ts';

const HOUR_MS = 3_600_000;

export const EXCLUSION_PER_FILE = {
  before: '2.5',
  behaviour: 'wal-forgets-failed-datanodes',
  about: 'a write-ahead log avoids a failed DataNode only while it creates one file',
  source: '`FanOutOneBlockAsyncDFSOutputHelper` of 2.1.0, 2.4.18 and 2.5.0',
} satisfies ReleaseDifference;

export class ExcludedDataNodes {
  /** Maps each DataNode's UUID to the time at which its exclusion expires, oldest first. */
  private readonly untilMs = new Map<string, number>();
  private readonly maxCount: number;
  private readonly ttlMs: number;

  constructor(
    private readonly sys: System,
    private readonly log: Logger,
    conf: Configuration,
  ) {
    const count = conf.read(hbaseKeys['hbase.regionserver.async.wal.max.exclude.datanode.count']);
    const hours = conf.read(
      hbaseKeys['hbase.regionserver.async.wal.exclude.datanode.info.ttl.hour'],
    );

    // Exclude nothing for the `filesystem` provider, whose ordinary HDFS pipelines exclude DataNodes per file.
    const isPerFile =
      conf.read(hbaseKeys['hbase.wal.provider']) === 'filesystem' ||
      sys.release.behaviours.includes(EXCLUSION_PER_FILE.behaviour);
    this.maxCount = isPerFile ? 0 : count;
    this.ttlMs = hours * HOUR_MS;
  }

  get isEnabled(): boolean {
    return this.maxCount > 0;
  }

  get uuids(): readonly string[] {
    const nowMs = this.sys.clock.monotonic();
    return [...this.untilMs].filter(([, untilMs]) => untilMs > nowMs).map(([uuid]) => uuid);
  }

  add(address: string, uuid: string): void {
    if (!this.isEnabled || this.uuids.includes(uuid)) return;
    this.untilMs.delete(uuid);
    this.untilMs.set(uuid, this.sys.clock.monotonic() + this.ttlMs);
    const [oldest = ''] = this.untilMs.keys();
    if (this.untilMs.size > this.maxCount) this.untilMs.delete(oldest);
    this.log.info(
      'monitor.ExcludeDatanodeManager',
      `Added datanode: ${address} to exclude cache by [connect error] success, current excludeDNsCache size=${this.uuids.length}`,
    );
  }
}
