/** Why the real MapReduce fails in some storms. clusters/explored has a scenario for each cause. */

import type { StormsDefinition } from '../../core/plugin/index.ts';
import { Changes } from '../hadoop-common/door.ts';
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
  ],
};
