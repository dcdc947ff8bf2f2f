/** HDFS uses ZooKeeper only for the election, so only its failover controllers have sessions. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

const OTHERS: readonly string[] = ['NameNode', 'DataNode', 'JournalNode'];

export const onlyZkfcUsesZooKeeper = defineInvariant({
  summary: 'failover controllers are the only HDFS daemons that use ZooKeeper',
  start: () => undefined,
  on: {
    'zookeeper/session-held': (_, { host, process }, fail) => {
      if (OTHERS.includes(process))
        fail(msg`[session-zookeeper] the ${process} on ${host} has a session of ZooKeeper`);
    },
  },
});
