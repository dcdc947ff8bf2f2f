/** The cures that MapReduce adds to those of YARN, whose column of `quorate assess` shows its jobs. */

import type { ServiceDefinition } from '../../core/plugin/index.ts';
import { Changes } from '../hadoop-common/door.ts';
import { yarnKeys } from '../yarn-ha/door.ts';
import { mapredKeys } from './keys.ts';

export const service: ServiceDefinition = {
  name: 'YARN',
  masters: {},
  workload: () => undefined,
  cures: (cluster) => [
    {
      when: /mapreduce\.task\.timeout/,
      set: new Changes(cluster).atMost(mapredKeys['mapreduce.task.timeout'], 30_000),
      price: 'A task that reports no progress for 30 s is killed and runs again.',
    },
    {
      when: /yarn\.client\.nodemanager-connect\.max-wait-ms/,
      set: new Changes(cluster).atMost(
        yarnKeys['yarn.client.nodemanager-connect.max-wait-ms'],
        20_000,
      ),
      price: 'Tasks fail to start on a NodeManager that takes more than 20 s to restart.',
    },
  ],
};
