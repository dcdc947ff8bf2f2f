/** `hdfs-ha.without-active`: the longest time in which no NameNode led. */

import { timeWithoutLeader } from '../../zookeeper/api.ts';

export const withoutActive = timeWithoutLeader(
  'NameNode',
  'the longest time without an active NameNode that is running and can reach a majority of its JournalNodes',
  'active NameNode',
);
