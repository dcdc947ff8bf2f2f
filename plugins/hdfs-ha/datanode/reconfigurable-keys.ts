/** The keys that `dfsadmin -reconfig datanode` changes without a restart. */

import { hdfsKeys } from '../keys/index.ts';
import { type KeyHandler, positiveKeyHandler } from '../reconfiguration.ts';
import type { DataNode } from './datanode.ts';

export function dataNodeKeys({ settings, balancing }: DataNode): Record<string, KeyHandler> {
  return {
    'dfs.datanode.data.dir': 'refused',
    'dfs.datanode.balance.max.concurrent.moves': positiveKeyHandler(
      hdfsKeys['dfs.datanode.balance.max.concurrent.moves'],
      'balancer max concurrent movers must be larger than 0',
      (maxMoves) => Object.assign(balancing, { maxMoves }),
    ),
    'dfs.blockreport.intervalMsec': positiveKeyHandler(
      hdfsKeys['dfs.blockreport.intervalMsec'],
      'dfs.blockreport.intervalMsec should be larger than 0',
      (blockReportMs) => Object.assign(settings, { blockReportMs }),
    ),
    'dfs.blockreport.split.threshold': 'inert',
    'dfs.blockreport.initialDelay': (next) => {
      settings.initialBlockReportMs = next.read(hdfsKeys['dfs.blockreport.initialDelay']);
    },
    'dfs.datanode.max.transfer.threads': positiveKeyHandler(
      hdfsKeys['dfs.datanode.max.transfer.threads'],
      'dfs.datanode.max.transfer.threads should be larger than 0',
      (maxXceivers) => Object.assign(settings, { maxXceivers }),
    ),
    'dfs.cachereport.intervalMsec': 'inert',
    'dfs.datanode.peer.stats.enabled': 'inert',
    'dfs.datanode.min.outlier.detection.nodes': 'inert',
    'dfs.datanode.slowpeer.low.threshold.ms': 'inert',
    'dfs.datanode.peer.metrics.min.outlier.detection.samples': 'inert',
    'dfs.datanode.fileio.profiling.sampling.percentage': 'inert',
    'dfs.datanode.outliers.report.interval': 'inert',
    'dfs.datanode.min.outlier.detection.disks': 'inert',
    'dfs.datanode.slowdisk.low.threshold.ms': 'inert',
    'fs.du.interval': 'inert',
    'fs.getspaceused.jitterMillis': 'inert',
    'fs.getspaceused.classname': 'inert',
  };
}
