/**
 * Historical bugs of HDFS high availability. Daemons behave like the selected release, unless the fault
 * `hdfs-ha/behaviour` turns a bug on or off. docs/reference/historical-bugs.md is generated from this table.
 */

import type { HistoricalBug } from '../../hadoop-common/api.ts';
import { JOURNAL_BUGS } from '../../journalnode/api.ts';

export const BUGS = {
  'HDFS-3561': {
    role: 'DFSZKFailoverController',
    code: 'org.apache.hadoop.ha.FailoverController',
    story: "HDFS was down for 15 minutes after the active NameNode's host became unreachable",
    wrong:
      'before fencing, the controller asks the old NameNode to step down. With the default IPC settings, it made 46 connection attempts of 20 s each',
    afterFix:
      'this call has its own limit, `ha.failover-controller.graceful-fence.connection.retries`, which defaults to 1',
    fixedIn: ['2.0.3-alpha'],
  },
  'HADOOP-10251': {
    role: 'DFSZKFailoverController',
    code: 'org.apache.hadoop.ha.ZKFailoverController',
    story: 'both NameNodes stayed in standby although they were healthy',
    wrong:
      'a delayed request from the other controller moved the active NameNode to standby. Its own controller checked its health but not its state, and kept the lock',
    afterFix:
      'the controller also checks the state, and leaves the election on the second mismatch (`verifyChangedServiceState`)',
    fixedIn: ['2.5.0'],
  },
  'HADOOP-9459': {
    role: 'DFSZKFailoverController',
    code: 'org.apache.hadoop.ha.ActiveStandbyElector',
    story: 'no NameNode could become active on the second failover',
    wrong:
      'an elector that had lost its session joined the election although its NameNode had never been healthy, and wrote an empty breadcrumb, which the next winner could not read',
    afterFix: 'an elector joins only when it has data to write',
    fixedIn: ['2.1.0-beta'],
  },
  'HDFS-4176': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.namenode.ha.EditLogTailer',
    story: 'the standby did not take over from a hung active NameNode',
    wrong:
      'the thread that tails edits also asked the active NameNode to roll its log, and blocked on the response. A standby cannot become active until this thread exits',
    afterFix: 'another thread makes the call',
    fixedIn: ['2.9.0', '3.0.0-alpha2'],
  },
  'HDFS-16689': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.namenode.ha.EditLogTailer',
    story: 'the standby exited when it became active, and no NameNode was left',
    wrong:
      'with in-progress tailing enabled, the standby also read the final edits by RPC, and used the response from a JournalNode that had missed some',
    afterFix: 'the final edits are read from the segment files, which are finalized by then',
    fixedIn: ['3.4.0'],
    usual: 'old',
  },
  ...JOURNAL_BUGS,
  'HDFS-16987': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.blockmanagement.BlockManager',
    story: 'after a failover fsck reported lost files, although all replicas were good',
    wrong:
      'the standby kept a delayed report with an old generation stamp, even after a newer report for the same replica, and applied it during the failover',
    afterFix: 'a new report for a replica replaces older ones (HDFS-17453)',
    fixedIn: ['3.5.0'],
    usual: 'old',
  },
  'HDFS-17368': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.namenode.FSNamesystem',
    story: 'HDFS accepted no writes after a failover, because a disk had been full long before',
    wrong:
      'a NameNode that had entered safe mode because of a full disk stayed in safe mode as a standby, and after becoming active again (HDFS-17231)',
    afterFix: 'a NameNode leaves this safe mode when it becomes standby',
    fixedIn: ['3.5.0'],
    usual: 'old',
  },
} as const satisfies Readonly<Record<string, HistoricalBug>>;
