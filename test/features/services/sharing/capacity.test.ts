/** Which real clusters run side by side, and how many of them. */

import { expect, test } from 'vitest';
import { loadProject } from '../../../../features/project/load-project.ts';
import { fitsBeside, realJobs } from '../../../../features/services/sharing/capacity.ts';
import {
  mayHaveOutsideState,
  mayMeetOtherRuns,
} from '../../../../features/services/sharing/outside-state.ts';

test('the processors, the load and the memory each limit the number of storms', () => {
  const usage = { cores: 0.33, memoryMb: 500 };
  const machine = { cores: 2, memoryMb: 8_000, load: 0.3, freeMemoryMb: 4_000 };
  expect(fitsBeside(3, usage, machine)).toBe(true);
  expect(fitsBeside(4, usage, machine)).toBe(false);
  expect(fitsBeside(1, { ...usage, outsideFile: '/var/db' }, machine)).toBe(false);
  for (const limit of [{ load: 0.7 }, { memoryMb: 1_000 }, { freeMemoryMb: 600 }])
    expect(fitsBeside(1, usage, { ...machine, ...limit })).toBe(false);
});

test.for([
  ['/usr/bin/db ${{ data }}/a http://s1:80/b 2>/dev/null', true, false],
  ['db ${{ data }} --port 7000', false, true],
  ['db data/${{ host }}', true, true],
  ['db ${{ data }} --pid=/tmp/db.pid', true, true],
  ['db ${{ data }} unix:///run/db', true, true],
  ['db ${{ data }} ~/wal', true, true],
  ['docker run --name ${{ host }} db ${{ data }}', true, true],
] as const)('`%s` (isolated: %s) may collide: %s', async ([command, isolated, mayCollide]) => {
  const cluster = {
    network: { isolated },
    programs: { Db: { command } },
    hosts: { s1: { roles: 'Db' } },
  };
  const texts = new Map([['a.yaml', JSON.stringify({ cluster, timeline: [] })]]);
  const { scenarios } = await loadProject(['a.yaml'], { texts });
  expect(mayHaveOutsideState(scenarios[0]!.cluster)).toBe(mayCollide);
});

test.for([
  ['db ${{ data }} >>${{ data }}/log 2>&1', 'Db get /locks/a > /tmp/answer', false],
  ['db ${{ data }}', 'Db dump /tmp/backup', true],
  ['db ${{ data }} > db.state', 'true', true],
  ['touch started; db ${{ data }}', 'true', true],
] as const)('`%s` with the step `%s` may meet other runs: %s', async ([command, run, mayMeet]) => {
  const cluster = { programs: { Db: { command } }, hosts: { s1: { roles: 'Db' } } };
  const texts = new Map([['a.yaml', JSON.stringify({ cluster, timeline: [{ host: 's1', run }] })]]);
  const { scenarios } = await loadProject(['a.yaml'], { texts });
  expect(mayMeetOtherRuns(scenarios[0]!)).toBe(mayMeet);
});

test.for(['etcd', 'redis', 'mongodb', 'postgres'])(
  'the example of %s cannot collide',
  async (name) => {
    const { clusters } = await loadProject([`examples/services/${name}/cluster.yaml`], {});
    expect(mayHaveOutsideState(clusters[0]!)).toBe(false);
  },
);

test.each([
  [{}, 8],
  [{ jobs: 1 }, 1],
])('with %j, up to %i real storms overlap', (flags, jobs) => {
  expect(realJobs(flags)).toBe(jobs);
});
