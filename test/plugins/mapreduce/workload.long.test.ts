/** `yarn-ha/jobs` through a failover: what it verifies holds, and fails when ResourceManagers err. */

import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { MUTANTS } from '../../../plugins/yarn-ha/mutants.ts';
import { play } from '../../support/play.ts';

const CLUSTER = fileURLToPath(new URL('../../../clusters/yarn-ha/cluster.yaml', import.meta.url));
const PLUGIN = fileURLToPath(new URL('../../fixtures/plugins/hdfs-test.ts', import.meta.url));

const UNWATCHED = {
  invariant: 'yarn-ha/applications-survive',
  because: 'the workload has to see it too',
};

async function measuresOf(error: keyof typeof MUTANTS | 'none') {
  const err = { fault: 'hdfs-test/mutant', process: 'each ResourceManager', error };
  const played = await play({
    cluster: { extends: CLUSTER, plugins: [PLUGIN] },
    // What would end a run before the workload has looked.
    without: UNWATCHED,
    workloads: { jobs: { workload: 'yarn-ha/jobs', host: 'm3' } },
    timeline: [
      ...(error === 'none' ? [] : [err]),
      { wait: '25s' },
      { fault: 'kill', process: 'active ResourceManager' },
      { wait: '60s' },
    ],
  });
  played.expectPassed();
  const { measures } = played.result.workloads[0]!;
  const value = (name: string): number => measures[name]!.value;
  expect(value('ops')).toBeGreaterThan(2);
  return { twice: value('ended-twice'), forgotten: value('forgotten'), lost: value('lost') };
}

test('each accepted job ends exactly once', async () => {
  expect(await measuresOf('none')).toEqual({ twice: 0, forgotten: 0, lost: 0 });
});

test('a ResourceManager that runs ended jobs again is noticed', async () => {
  expect((await measuresOf('run-finished-again')).twice).toBeGreaterThan(0);
});

test('a ResourceManager that forgets accepted jobs is noticed', async () => {
  expect((await measuresOf('forget-application')).forgotten).toBeGreaterThan(0);
});
