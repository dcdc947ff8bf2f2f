/** Runs the plugin of clusters/custom-role as its author would. */

import { expect, test } from 'vitest';
import { playAll } from '../../support/play.ts';

const folder = 'clusters/custom-role';
/** `test/clusters` runs seed 1. */
const SEEDS = [2, 3];

test.each(SEEDS)(
  'with seed %i, each job runs once, and a scheduler that omits its token is caught',
  async (seed) => {
    const runs = await playAll('two-leaders.yaml', { folder, seed });
    expect(runs).toHaveLength(2);
    for (const run of runs) {
      run.expectPassed();
      const jobs = run.events('scheduler/job-run').map(({ data }) => data.job as number);
      expect(new Set(jobs).size).toBe(jobs.length);
      expect(jobs.length).toBeGreaterThan(15);
      expect(new Set(run.events('scheduler/led').map(({ host }) => host)).size).toBe(2);
    }
    const [mutant] = await playAll('forgotten-token.yaml', { folder, seed });
    mutant!.expectPassed();
    const ran = mutant!.events('scheduler/job-run');
    const last = ran.at(-1)!;
    const before = ran.find(({ data }) => (data.token as number) > (last.data.token as number));
    expect(before?.host, 'somebody else led before the last job').not.toBe(last.host);
  },
);
