/** The entry `lost` of a workload that ended without counting its losses. */

import { expect, test } from 'vitest';
import { formatMeasureTable } from '../../../../core/report/summary/measures.ts';
import { styleFor } from '../../../../core/report/text/style.ts';
import { distributions, seedsWithoutValue } from '../../../../core/scenario/over-seeds.ts';
import { play } from '../../../../features/test-api/index.ts';
import { countLosses } from '../../../../features/trials/measurements.ts';
import type { TestedService } from '../../../../features/trials/services.ts';

async function playWorkload(workload: string, ...steps: object[]) {
  const { result } = await play({
    cluster: { hosts: { z1: { roles: 'QuorumPeerMain' }, c1: {} } },
    workloads: { users: { workload, host: 'c1' } },
    timeline: [{ wait: '1s' }, ...steps],
  });
  return result;
}

const sessions = await playWorkload('zookeeper/sessions');

test.each(['zookeeper/sessions', 'zookeeper/idle'])(
  '%s says that `lost` is not measured, also in JSON',
  async (workload) => {
    const { workloads } = JSON.parse(JSON.stringify(await playWorkload(workload)));

    expect(workloads[0].measures.lost).toEqual({
      value: -1,
      unit: 'count',
      text: 'not measured',
      isUnmeasured: true,
    });
  },
);

test('a workload that was killed has no entry', async () => {
  const killed = await playWorkload('zookeeper/sessions', { fault: 'power-off', host: 'c1' });

  expect(killed.workloads[0]!.measures).not.toHaveProperty('lost');
});

test('statistics over seeds get no value from the entry', () => {
  expect([...distributions([sessions]).keys()]).not.toContain('users.lost');
  expect(seedsWithoutValue('users.lost', [sessions])).toEqual([sessions.seed]);
});

test('the table of metrics has no column for it', () => {
  const table = formatMeasureTable(sessions, styleFor(false), { verbose: true, columns: 200 });

  expect(table.join('\n')).not.toMatch(/lost|not measured/);
});

test('a trial does not take it for verified data', () => {
  const service = { handle: 'users', harms: ['lost'] } as unknown as TestedService;

  expect(countLosses(service, sessions)).toBeUndefined();
});
