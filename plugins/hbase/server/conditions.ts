/** The waits for HDFS and ZooKeeper that masters and RegionServers have in common. */

import { publishCondition, type System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { briefDuration, STALL_MS } from '../../hadoop-common/api.ts';
import type { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { fileName } from '../fs/layout.ts';
import type { ZKWatcher } from '../zookeeper/zk-watcher.ts';

export function publishServerConditions(sys: System, fs: HBaseFileSystem, zk: ZKWatcher): void {
  publishCondition(
    sys,
    'no-zookeeper',
    () =>
      zk.zk.state === 'CONNECTING' && {
        message: msg`[hbase-no-zookeeper] has no connection to ZooKeeper`,
      },
  );
  publishCondition(
    sys,
    'safe-mode',
    () =>
      fs.awaitsSafeMode && {
        message: msg`[hbase-safe-mode] is waiting for HDFS to leave safe mode`,
      },
  );

  publishCondition(sys, 'lease-recovery', () => {
    const paths = [...fs.awaitedLeases];
    return (
      paths[0] !== undefined && {
        message: msg`[hbase-lease-recovery] is waiting for HDFS to recover the lease on the WAL ${fileName(paths[0])}`,
        facts: { paths },
      }
    );
  });
  publishCondition(sys, 'wal-stalled', () => {
    const waitedMs = sys.clock.monotonic() - Math.min(...fs.logWrites.values());
    return (
      waitedMs > STALL_MS && {
        message: msg`[hbase-wal-stalled] has waited ${briefDuration(waitedMs)} for HDFS to acknowledge a write to its WAL`,
        facts: { waitedMs },
      }
    );
  });
}
