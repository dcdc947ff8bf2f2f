/** The metric `acknowledged-writes`, and the note for a recovery that consists only of reads. */

import { expect, test } from 'vitest';
import { definePlugin, type WorkloadDefinition } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

/** Its writes fail while the file /full exists. */
const pluginWith = (declared: Pick<WorkloadDefinition, 'model' | 'isWrite'>) => () =>
  definePlugin({
    name: 'store',
    summary: 'Has a workload that writes and reads',
    workloads: {
      clients: {
        summary: 'Writes and reads in turn',
        options: {},
        example: { workload: 'store/clients', host: 'c1' },
        ...declared,
        async main(sys, _options, operations) {
          while (await operations.pause(100)) {
            const input = { op: 'write', value: 7 };
            const write = operations.begin('write', '', { client: 1, input });
            if (sys.disk.exists('/full')) write.failed('full');
            else write.acknowledged();
            operations.begin('read', '', { client: 1, input: { op: 'read' } }).acknowledged(7);
          }
        },
      },
    },
  });

const BY_MODEL = pluginWith({ model: 'register' });
const BY_NAME = pluginWith({ isWrite: (what) => what === 'write' });

function recover(plugin: typeof BY_MODEL, fault: string, check: object) {
  const timeline = [
    { wait: '1s' },
    { host: 'c1', run: fault, as: 'fault' },
    { expect: { ...check, since: 'fault', is: 'at least 5' }, within: '5s' },
  ];
  const workloads = { users: { workload: 'store/clients', host: 'c1' } };
  const scenario = { cluster: { hosts: { c1: {} } }, workloads, timeline };
  return play(scenario, { plugins: [plugin], strict: true });
}

const WRITES = { measure: 'users.acknowledged-writes' };
const ALL = { measure: 'users.acknowledged' };

test.each([BY_MODEL, BY_NAME])('reads are no recovery (%#)', async (plugin) => {
  expect((await recover(plugin, 'touch /full', WRITES)).failure?.actual).toContain('writes is 0');
  expect((await recover(plugin, 'touch /full', ALL)).failure?.by).toBe('check/only-reads');

  (await recover(plugin, 'date', WRITES)).expectPassed();
  (await recover(plugin, 'date', ALL)).expectPassed();
});

test('`not` does not hide that only reads were counted', async () => {
  const none = { ...ALL, since: 'fault', is: 0 };
  const timeline = [
    { wait: '1s' },
    { host: 'c1', run: 'touch /full', as: 'fault' },
    { expect: { not: none }, within: '5s' },
  ];
  const workloads = { users: { workload: 'store/clients', host: 'c1' } };

  const run = await play(
    { cluster: { hosts: { c1: {} } }, workloads, timeline },
    { plugins: [BY_NAME], strict: true },
  );
  expect(run.failure?.by).toBe('check/only-reads');
});

test('the metric is unknown if nothing says which operations are writes', async () => {
  const { failure, result } = await recover(pluginWith({}), 'date', WRITES);

  expect(failure?.actual).toContain('does not declare which of its operations are writes');
  expect(result.workloads[0]!.measures).not.toHaveProperty('acknowledged-writes');
});
