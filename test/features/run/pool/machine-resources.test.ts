import { expect, test } from 'vitest';
import {
  cgroupMemoryBytes,
  cgroupThrottledUs,
} from '../../../../features/run/pool/machine-resources.ts';

const GIB = 2 ** 30;
const V1 = '5:cpuset:/other\n4:memory:/docker/1a\n3:cpu,cpuacct:/docker/1a\n0::/\n';

test.each<[string, string, Record<string, string | number>, number]>([
  ['a system without cgroups', '', {}, Infinity],
  ['v2 without limits', '0::/\n', { 'memory.max': 'max' }, Infinity],
  ['a v2 container', '0::/\n', { 'memory.max': GIB }, GIB],
  [
    'a v2 task whose job has the limit',
    '0::/job:7/task\n',
    { 'job:7/memory.high': GIB, 'job:7/task/memory.max': 'max', 'other/memory.max': 1 },
    GIB,
  ],
  [
    'a v1 group seen from its host',
    V1,
    {
      'memory/memory.limit_in_bytes': '9223372036854771712',
      'memory/docker/1a/memory.limit_in_bytes': GIB,
    },
    GIB,
  ],
  [
    'a v1 container, whose group is the root of the mount',
    V1,
    { 'memory/memory.limit_in_bytes': GIB },
    GIB,
  ],
])('the memory limit of %s', (_, memberships, files, bytes) => {
  const read = (path: string) =>
    path === '/proc/self/cgroup'
      ? memberships
      : `${files[path.replace('/sys/fs/cgroup/', '')] ?? ''}\n`;
  expect(cgroupMemoryBytes(read)).toBe(bytes);
});

test.each<[string, string, Record<string, string>, number]>([
  ['a system without cgroups', '', {}, 0],
  [
    'a v2 task whose job has the quota',
    '0::/job/task\n',
    { 'job/cpu.stat': 'nr_throttled 3\nthrottled_usec 70\n' },
    70,
  ],
  ['a v1 container', V1, { 'cpu/cpu.stat': 'nr_throttled 3\nthrottled_time 70000\n' }, 70],
])('the throttled time of %s', (_, memberships, files, throttledUs) => {
  const read = (path: string) =>
    path === '/proc/self/cgroup' ? memberships : (files[path.replace('/sys/fs/cgroup/', '')] ?? '');
  expect(cgroupThrottledUs(read)).toBe(throttledUs);
});
