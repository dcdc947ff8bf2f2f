/** Workloads detect bugs of the NameNodes in a failover. */

import { test } from 'vitest';
import { CASES, UNWATCHED, work } from './failovers.ts';

test.each(CASES)(
  'hdfs-ha/$workload detects $error',
  async ({ error, workload, timeline, seed, by }) => {
    // It is luck what is under way at the moment: one of a few runs has to see it.
    for (let at = seed; at < seed + 8; at++) {
      const measures = await work(workload, timeline(error), at, UNWATCHED);
      if (measures[by]! > 0) return;
    }
    throw new Error(`\`${by}\` is 0 in all runs`);
  },
);
