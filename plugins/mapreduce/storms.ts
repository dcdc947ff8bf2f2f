/** Why the real MapReduce fails in some storms. clusters/explored has a scenario for each cause. */

import type { StormsDefinition } from '../../core/plugin/index.ts';
import { Changes } from '../hadoop-common/door.ts';
import { yarnKeys } from '../yarn-ha/door.ts';
import { mapredKeys } from './keys.ts';

export const storms: StormsDefinition = {
  causes: (cluster) => [
    {
      name: 'silent-task',
      when: /`jobs` is not served.*YarnChild/s,
      fault: /fault: /,
      why: 'Nobody reports the end of a task whose host has started again. Its job waits ten minutes for a sign of life.',
      cure: 'Give up on a silent task sooner. A task that reports no progress for that long then runs again.',
      set: new Changes(cluster).atMost(mapredKeys['mapreduce.task.timeout'], 30_000),
    },
    {
      name: 'cleanup-on-lost-node',
      when: /^`jobs` is not served/,
      fault: /kill|stop|partition|power-off/,
      why: 'Before a task of a lost node runs again, its ApplicationMaster asks that node 19 times to stop it. If the host is silent, that takes more than nine minutes.',
      cure: 'Give up on a NodeManager sooner. Tasks then fail to start on one that takes longer to restart.',
      set: new Changes(cluster).atMost(
        yarnKeys['yarn.client.nodemanager-connect.max-wait-ms'],
        20_000,
      ),
    },
  ],
};
