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
    story: 'no master was left after the first one had died during its initialization',
    wrong:
      'a waiting master looked whether the cluster was up when the active one disappeared; the znode that says so is only written during the initialization, so it believed in a shutdown, and exited',
    afterFix: 'only the deletion of this znode means that the cluster shuts down',
    fixedIn: ['0.95.1'],
  },
  'HBASE-23187': {
    role: 'HMaster',
    code: `${PACKAGE}.assignment.AssignmentManager`,
    story: 'a region that had been split came back after a new master had taken over',
    wrong:
      'only the memory of the old master knew that the region was split; the new one found it closed in `hbase:meta`, and opened it beside its daughters',
    afterFix: '`hbase:meta` says that the region is split, and masters look there',
    fixedIn: ['2.3.0'],
  },
  'HBASE-24632': {
    role: 'HMaster',
    code: `${PACKAGE}.SplitWALManager`,
    story: 'logs of dead servers vanished, and replication missed the edits in them',
    wrong: 'after a log had been split by a procedure, the master deleted it',
    afterFix: 'it moves the log to `oldWALs`, where the log cleaner deletes it later',
    fixedIn: ['2.4.0'],
  },
  'HBASE-28659': {
    role: 'HMaster',
    code: `${PACKAGE}.assignment.RegionStates`,
    story: 'regions of a dead server stayed closed after the master had been restarted, too',
    wrong:
      'the new master took up the ServerCrashProcedure, had no entry for the dead server, and the procedure ended with a NullPointerException',
    afterFix: 'a missing entry is tolerated',
    fixedIn: [],
  },
} as const satisfies Readonly<Record<string, HistoricalBug>>;

export const behaviour = behaviourFault('hbase', BUGS, 'HBASE-24632');

export function hasHBaseBug(sys: System, bug: keyof typeof BUGS): boolean {
  return hasBug(sys, BUGS, bug);
}
