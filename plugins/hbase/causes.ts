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
      name: 'unsynced-log',
      when: /hbase\/acknowledged-survive|^.*\brows\.(lost|wrong-reads)/,
      fault: /power-off/,
      why: 'HBase acknowledges an edit when the DataNodes have it in memory. It is lost if they all lose power before they have written it.',
      cure: 'Sync the write-ahead log. Each write then waits for the disks.',
      set: new Changes(cluster).to(hbaseKeys['hbase.wal.hsync'], 'true'),
    },
  ];
}
