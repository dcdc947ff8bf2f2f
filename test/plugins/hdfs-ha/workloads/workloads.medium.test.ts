/** Workloads raise no false alarm in a failover. The long tests show that they detect bugs. */

import { expect, test } from 'vitest';
import { CASES, work } from './failovers.ts';

test.each(CASES)(
  'hdfs-ha/$workload gets correct answers without $error',
  async ({ workload, timeline, seed }) => {
    const measures = await work(workload, timeline(), seed);
    expect(measures).toMatchObject({ lost: 0, failed: 0 });
    expect(measures['not-done'] ?? 0).toBe(0);
    expect(measures.twice ?? 0).toBe(0);
    expect(measures.acknowledged).toBeGreaterThan(10);
  },
);
