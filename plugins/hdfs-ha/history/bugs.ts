/**
 * Historical bugs of HDFS high availability. Daemons have the fixed behaviour by default; the fault
 * `hdfs-ha/behaviour` restores the old one. docs/reference/historical-bugs.md is generated from this table.
 */

import type { HistoricalBug } from '../../hadoop-common/api.ts';

export const BUGS = {
  'HDFS-3561': {
    role: 'DFSZKFailoverController',
    code: 'org.apache.hadoop.ha.FailoverController',
    story: 'HDFS was down for 15 minutes after the host of the active NameNode had disappeared',
    wrong:
      'before fencing, the controller asks the old NameNode to step down; with the default settings of IPC it tried to connect 46 times, for 20 s each',
    afterFix:
      'this call has a limit of its own, `ha.failover-controller.graceful-fence.connection.retries`, which is 1',
    fixedIn: ['2.0.3-alpha'],
  },
  'HADOOP-10251': {
    role: 'DFSZKFailoverController',
    code: 'org.apache.hadoop.ha.ZKFailoverController',
    story: 'both NameNodes stayed standby although they were healthy',
    wrong:
      'a delayed request of the other controller made the active NameNode standby; its own controller checked its health but not its state, and kept the lock',
    afterFix:
      'the controller also checks the state, and leaves the election at the second mismatch (`verifyChangedServiceState`)',
    fixedIn: ['2.5.0'],
  },
  'HADOOP-9459': {
    role: 'DFSZKFailoverController',
    code: 'org.apache.hadoop.ha.ActiveStandbyElector',
    story: 'no NameNode could become active at the second failover',
    wrong:
      'an elector that had lost its session joined the election although its NameNode had never been healthy, and wrote an empty breadcrumb, which the next winner could not read',
    afterFix: 'an elector joins only when it has data to write',
    fixedIn: ['2.1.0-beta'],
  },
  'HDFS-4176': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.namenode.ha.EditLogTailer',
    story: 'the standby did not take over from an active NameNode that hung',
    wrong:
      'the thread that reads edits also asked the active NameNode to roll its log, and waited for the answer; a standby cannot become active before this thread has ended',
    afterFix: 'another thread makes the call',
    fixedIn: ['2.9.0', '3.0.0-alpha2'],
  },
  'HDFS-16689': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.namenode.ha.EditLogTailer',
    story: 'the standby exited when it became active, and no NameNode was left',
    wrong:
      'with tailing of edits in progress, the standby read the last edits by RPC too, and used the answer of a JournalNode that had missed some',
    afterFix: 'the last edits are read from the segment files, which are final by then',
    fixedIn: ['3.4.0'],
  },
  'HDFS-16771': {
    role: 'JournalNode',
    code: 'org.apache.hadoop.hdfs.qjournal.server.Journal',
    story: 'a standby that tailed edits in progress lagged more and more',
    wrong:
      'a JournalNode that had missed edits answered that there were no new ones, and the standby used the first answers of a majority (HDFS-16659)',
    afterFix: 'the JournalNode returns an error, and the standby waits for other answers',
    fixedIn: ['3.4.0'],
  },
  'HDFS-16987': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.blockmanagement.BlockManager',
    story: 'after a failover fsck reported lost files, although all replicas were good',
    wrong:
      'the standby kept a delayed report with an old generation stamp, even after a newer report of the same replica, and used it at the failover',
    afterFix: 'a new report of a replica replaces older ones (HDFS-17453)',
    fixedIn: ['3.5.0'],
  },
  'HDFS-17368': {
    role: 'NameNode',
    code: 'org.apache.hadoop.hdfs.server.namenode.FSNamesystem',
    story: 'HDFS accepted no writes after a failover, because a disk had been full long before',
    wrong:
      'a NameNode that had entered safe mode because of a full disk stayed in it as a standby, and when it became active again (HDFS-17231)',
    afterFix: 'a NameNode leaves this safe mode when it becomes standby',
    fixedIn: ['3.5.0'],
  },
} as const satisfies Readonly<Record<string, HistoricalBug>>;
