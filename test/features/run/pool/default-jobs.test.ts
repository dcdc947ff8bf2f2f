import { expect, test } from 'vitest';
import { defaultJobs, type RunSize } from '../../../../features/run/pool/default-jobs.ts';

const runs = (count: number, size: Partial<RunSize> = {}): RunSize[] =>
  Array(count).fill({ hosts: 5, hasHostThreads: false, ...size });

test.each([
  ['one per core when inline', runs(20), 64_000, 8],
  ['half as many with host threads', runs(20, { hasHostThreads: true }), 64_000, 4],
  ['no more than there are runs', runs(3), 64_000, 3],
  ['one without any run', [], 64_000, 1],
  ['fewer in a small container', runs(20), 2_048, 3],
  ['fewer with one large cluster', [...runs(20), ...runs(1, { hosts: 2_000 })], 8_000, 2],
  ['one even if it does not fit', runs(20), 256, 1],
])('the default job count on eight cores is %s', (_, sizes, memoryMb, jobs) => {
  expect(defaultJobs({ sizes, maxJobs: sizes.length }, { cores: 8, memoryMb })).toBe(jobs);
});

test.each([
  [0.5, 1],
  [2.5, 2],
])('a quota of %d cores gives %i jobs', (cores, jobs) => {
  expect(defaultJobs({ sizes: runs(1), maxJobs: 8 }, { cores, memoryMb: 64_000 })).toBe(jobs);
});

test.each([
  [64_000, 8],
  [4_096, 3],
])('beside four other jobs, %i MB leave room for %i', (memoryMb, jobs) => {
  const demand = { sizes: runs(1), maxJobs: 8, otherJobs: 4 };
  expect(defaultJobs(demand, { cores: 8, memoryMb })).toBe(jobs);
});
