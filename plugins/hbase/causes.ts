/** Why the real HBase fails in some storms. clusters/explored has a scenario for each cause. */

import type { ClusterPlan, KnownCause } from '../../core/plugin/index.ts';
import { Changes } from '../hadoop-common/door.ts';
import { hbaseKeys } from './conf/keys.ts';

export function causes(cluster: ClusterPlan): readonly KnownCause[] {
  return [
    {
      name: 'clock-steps-back',
      when: /^.*(\brows\.(lost|wrong-reads)|`rows` is not served)/,
      fault: /fault: clock/,
      why: 'A read returns the cell with the highest time stamp. After the clock of a RegionServer has stepped back, old values hide new ones. With that of the master, `hbase:meta` keeps the old server of a region.',
      cure: 'Let the time service slow a clock down and never set it back, or let clients set time stamps that only grow.',
    },
    {
      name: 'log-with-one-replica',
      when: /^`rows` is not served while a fault lasts/,
      // A pipeline of two DataNodes loses one.
      logged: /Error Recovery for \S+ in pipeline \[(DatanodeInfoWithStorage\[[^\]]*\](, )?){2}\]/,
      fault: /DataNode|\bfor: /,
      why: 'While the other DataNodes are down, a RegionServer writes its log to one host, and HDFS copies no block of an open file. If that host is lost, its regions wait for it.',
      cure: 'When the DataNodes are back, run `wal_roll` for each RegionServer.',
    },
    {
      name: 'unsynced-log',
      when: /hbase\/acknowledged-survive|^.*\brows\.(lost|wrong-reads)/,
      fault: /power-off/,
      why: 'HBase acknowledges an edit when the DataNodes have it in memory. It is lost if they all lose power before they have written it.',
      cure: 'Sync the write-ahead log. Each write then waits for the disks.',
      set: new Changes(cluster).to(hbaseKeys['hbase.wal.hsync'], 'true'),
    },
  ];
}
