/** Historical bugs of the JournalNode. They are part of the table of `hdfs-ha`, whose fault turns them on or off. */

import type { HistoricalBug } from '../hadoop-common/api.ts';

export const JOURNAL_BUGS = {
  'HDFS-16771': {
    role: 'JournalNode',
    code: 'org.apache.hadoop.hdfs.qjournal.server.Journal',
    story: 'a standby that tailed in-progress edits fell further and further behind',
    wrong:
      'a JournalNode that had missed edits replied that there were no new ones, and the standby used the first majority of responses (HDFS-16659)',
    afterFix: 'the JournalNode returns an error, and the standby waits for other responses',
    fixedIn: ['3.4.0'],
    usual: 'old',
  },
} as const satisfies Readonly<Record<string, HistoricalBug>>;
