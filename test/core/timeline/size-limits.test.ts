/** Commands that take a size reject one above its limit, and name the limit. */

import { expect, test } from 'vitest';
import { SIZE_LIMITS, type SizeLimit } from '../../../core/base/errors/limits.ts';
import { play } from '../../support/play.ts';

test.each<[string, SizeLimit]>([
  ['seq 1 1000000000', 'sequence'],
  ['seq 0 -1 -1000000000', 'sequence'],
  ['echo {1..1000000000}', 'braceWords'],
  ['echo {1..2000}{1..2000}', 'braceWords'],
  ['printf %999999999s x', 'fieldWidth'],
  ['printf "%.*d" 999999999 1', 'fieldWidth'],
  ['dd if=/dev/zero of=a bs=1G count=9', 'zeros'],
  ['head -c 1G /dev/urandom', 'noise'],
  [`awk 'BEGIN { $999999999 = 1 }'`, 'awkFields'],
])('`%s` is rejected for exceeding a size limit', async (run, limit) => {
  const refusal = `not modelled: more than ${SIZE_LIMITS[limit].most} `;
  const timeline = [
    { host: 'm1', run: `{ ${run}; } 2>&1`, exit: 2, expect: { contains: refusal } },
  ];
  const cluster = { plugins: [], hosts: { m1: {} } };
  (await play({ cluster, start: 'bare', timeline })).expectPassed();
});

test('creating a table with too many regions is rejected', async () => {
  const create = "create 't', 'f', {NUMREGIONS => 100000000, SPLITALGO => 'HexStringSplit'}";
  const run = `echo "${create}" | hbase shell -n 2>&1`;
  const timeline = [
    {
      host: 'm1',
      run,
      exit: 1,
      expect: { contains: ['more than 100000 regions', 'not modelled'] },
    },
  ];
  const cluster = './clusters/hbase/cluster.yaml';
  (await play({ cluster, start: 'configured', timeline })).expectPassed();
});

test('a workload with too many clients is invalid input', async () => {
  const cluster = { plugins: ['zookeeper'], hosts: { m1: { roles: 'zookeeper' } } };
  const workloads = { many: { workload: 'zookeeper/counters', host: 'm1', clients: 100_000_000 } };
  await expect(play({ cluster, workloads, timeline: [{ wait: '1s' }] })).rejects.toThrow(
    /\b10000\b/,
  );
});
