/** Runs of a store that shows writes which it never commits. */

import { expect, test } from 'vitest';
import type { AllowedAnomaly } from '../../../../core/plugin/history.ts';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

function playRollback(allow: AllowedAnomaly[], strict = true) {
  const store = () =>
    definePlugin({
      name: 'store',
      summary: 'Rolls a write back',
      workloads: {
        users: {
          summary: 'Reads 2, which s1 lacks in the end, while s2 refuses',
          options: {},
          example: {},
          model: { collection: 'set', allow },
          async main(sys, _, operations) {
            const begin = async (input: object, more = {}) => {
              await sys.sleep(10);
              return operations.begin('call', 'calls', { client: 1, input, ...more });
            };
            (await begin({ op: 'add', value: 1 })).acknowledged();
            (await begin({ op: 'add', value: 2 })).unknown('timeout');
            (await begin({ op: 'read' })).acknowledged([1, 2]);
            await operations.stopped;
            (await begin({ op: 'read' }, { isFinal: true, server: 's1' })).acknowledged([1]);
            (await begin({ op: 'read' }, { isFinal: true, server: 's2' })).failed('refused');
            return 0;
          },
        },
      },
    });

  return play(
    {
      cluster: { hosts: { c1: {}, s1: {}, s2: {} } },
      workloads: { users: { workload: 'store/users', host: 'c1' } },
      timeline: [{ wait: '5s' }],
      eventually: { measure: 'users.lost', is: 0 },
    },
    { plugins: [store], strict },
  );
}

test('with `stale-reads`, a dirty read is a note that names only the servers that were read', async () => {
  const run = await playRollback(['stale-reads'], false);
  run.expectPassed();
  const note = run.result.vacuous.find(({ code }) => code === 'check/dirty-read');
  expect(note?.why).toMatch(/missing on s1: 2$/);
  expect(run.result.workloads[0]!.history!.collection!.dirtyValues).toBe(1);
});

test('a dirty read fails a strict run', async () => {
  const run = await playRollback(['stale-reads']);
  expect(run.result.passed).toBe(false);
  expect(run.report()).toContain('`dirty-reads`');
});

test('`dirty-reads` allows it, and stays out of the closed set in the report', async () => {
  const run = await playRollback(['dirty-reads']);
  run.expectPassed();
  const { collection } = run.result.workloads[0]!.history!;
  expect(collection).toMatchObject({ allow: [], allowsDirtyReads: true });
});

test('without an allowance, the failure does not blame lag', async () => {
  const run = await playRollback([], false);
  run.expectFailed('linearizability');
  expect(run.result.failure!.hint).toContain('`dirty-reads`');
});
