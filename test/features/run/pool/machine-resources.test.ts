import { expect, test } from 'vitest';
import { cgroupLimits } from '../../../../features/run/pool/machine-resources.ts';

const GIB = `${2 ** 30}\n`;
const V1 = '5:cpuset:/other\n4:memory:/docker/1a\n3:cpu,cpuacct:/docker/1a\n0::/\n';

test.each<[string, string, Record<string, string>, number, number]>([
  ['a system without cgroups', '', {}, Infinity, Infinity],
  [
    'v2 without limits',
    '0::/\n',
    { 'cpu.max': 'max 100000\n', 'memory.max': 'max\n' },
    Infinity,
    Infinity,
  ],
  ['a v2 container', '0::/\n', { 'cpu.max': '150000 100000\n', 'memory.max': GIB }, 1.5, 1_024],
  [
    'a v2 task whose job has the limits',
    '0::/job:7/task\n',
    {
      'job:7/cpu.max': '100000 50000\n',
      'job:7/memory.high': GIB,
      'job:7/task/cpu.max': '400000 100000\n',
      'job:7/task/memory.max': 'max\n',
      'other/cpu.max': '1000 100000\n',
    },
    2,
    1_024,
  ],
  [
    'v1 without a CPU quota',
    V1,
    {
      'cpu/docker/1a/cpu.cfs_quota_us': '-1\n',
      'cpu/docker/1a/cpu.cfs_period_us': '100000\n',
      'memory/memory.limit_in_bytes': '9223372036854771712\n',
      'memory/docker/1a/memory.limit_in_bytes': GIB,
    },
    Infinity,
    1_024,
  ],
  [
    'a v1 group seen from its host',
    V1,
    { 'cpu/docker/1a/cpu.cfs_quota_us': '300000\n', 'cpu/docker/1a/cpu.cfs_period_us': '100000\n' },
    3,
    Infinity,
  ],
  [
    'a v1 container, whose group is the root of the mount',
    V1,
    { 'cpu/cpu.cfs_quota_us': '50000\n', 'cpu/cpu.cfs_period_us': '100000\n' },
    0.5,
    Infinity,
  ],
])('the limits of %s', (_, memberships, files, cores, memoryMb) => {
  const read = (path: string) =>
    path === '/proc/self/cgroup' ? memberships : (files[path.replace('/sys/fs/cgroup/', '')] ?? '');
  expect(cgroupLimits(read)).toEqual({ cores, memoryMb });
});
