/**
 * Historical bugs of the HBase master, which the fault `hbase/behaviour` turns on and off.
 * docs/reference/historical-bugs.md is generated from this table.
 */

import type { System } from '../../../core/plugin/index.ts';
import { behaviourFault, type HistoricalBug, hasBug } from '../../hadoop-common/api.ts';

const PACKAGE = 'org.apache.hadoop.hbase.master';

export const BUGS = {
  'HBASE-8519': {
    role: 'HMaster',
    code: `${PACKAGE}.ActiveMasterManager`,
    story: 'no master was left after the first one died during initialization',
    wrong:
      'when the active master disappeared, a backup master checked whether the cluster was up. That znode is only written during initialization, so the backup assumed a shutdown and exited',
    afterFix: 'only the deletion of this znode signals a cluster shutdown',
    fixedIn: ['0.95.1'],
  },
  'HBASE-23187': {
    role: 'HMaster',
    code: `${PACKAGE}.assignment.AssignmentManager`,
    story: 'a region that had been split came back after a new master took over',
    wrong:
      "the split was recorded only in the old master's memory. The new master found the region closed in `hbase:meta`, and opened it alongside its daughters",
    afterFix: '`hbase:meta` records that the region is split, and masters check this',
    fixedIn: ['2.3.0'],
  },
  'HBASE-24632': {
    role: 'HMaster',
    code: `${PACKAGE}.SplitWALManager`,
    story: "dead servers' logs vanished, and replication missed their edits",
    wrong: 'the master deleted a log after a procedure had split it',
    afterFix: 'the master moves the log to `oldWALs`, where the log cleaner deletes it later',
    fixedIn: ['2.4.0'],
  },
  // 2.5.13 creates the missing entry, so it does not have this bug. In 2.6.4, the entry is missing only for a server
  // without regions, whereas the fault drops it for every server.
  'HBASE-28659': {
    role: 'HMaster',
    code: `${PACKAGE}.assignment.RegionStates`,
    story: "a dead server's regions stayed closed after the master was also restarted",
    wrong:
      'the new master resumed the ServerCrashProcedure without an entry for the dead server, and the procedure failed with a NullPointerException',
    afterFix: 'a missing entry is tolerated',
    fixedIn: [],
  },
} as const satisfies Readonly<Record<string, HistoricalBug>>;

export const behaviour = behaviourFault('hbase', BUGS, 'HBASE-24632');

export function hasHBaseBug(sys: System, bug: keyof typeof BUGS): boolean {
  return hasBug(sys, BUGS, bug);
}
