/** `error-rate` is the share of errors among the operations that have ended. */

import { expect, test } from 'vitest';
import { definePlugin, defineWorkload } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const mixed = defineWorkload({
  summary: 'Has two errors, six successes and one operation that never ends',
  options: {},
  example: { workload: 'test/mixed' },
  async main(_sys, _options, operations) {
    for (let at = 0; await operations.pause(100); at++) {
      if (at > 8) continue;
      const operation = operations.begin('ask');
      if (at < 6) operation.acknowledged();
      if (at === 6) operation.failed('no');
      if (at === 7) operation.unknown('silence');
    }
    operations.measure('error-rate', 7);
  },
});

const plugin = definePlugin({
  name: 'test',
  summary: 'Clients with known results',
  workloads: {
    mixed,
  },
});

/** At the end of the run, the operation in flight becomes a third error. */
function playWith(checks: string, workload = 'test/mixed', lastStep = '') {
  const text = `workloads: { w: { workload: ${workload}, host: m1 } }
timeline: [{ wait: 3s, as: done }, { wait: 1s }, ${lastStep}]
${checks}
`;
  return play(text, { cluster: { plugins: ['test'], hosts: ['m1'] }, plugins: [plugin] });
}

function playSteps(step: string) {
  return playWith('', 'test/mixed', step);
}

test.each(['25%', 'at most 25%', '24.5%..25.5%', 'more than 0'])(
  'two errors in eight are %s',
  async (rate) => {
    (await playSteps(`{ expect: { measure: w.error-rate, is: ${rate} } }`)).expectPassed();
  },
);

test.each(['less than 25%', 'at most 24.9%', '0'])(
  'two errors in eight are not %s',
  async (rate) => {
    const run = await playSteps(`{ expect: { measure: w.error-rate, is: ${rate} } }`);
    expect(run.expectFailed().actual).toContain('w.error-rate is 25%');
  },
);

test('`always` follows the rate from the first operation on', async () => {
  (await playWith('always: { measure: w.error-rate, is: at most 34% }')).expectPassed();
  (await playWith('always: { measure: w.error-rate, is: at most 20% }')).expectFailed();
});

test.each([
  '{ measure: w.error-rate, since: done, is: at most 1% }',
  '{ not: { measure: w.error-rate, since: done, is: at most 1% } }',
])('without operations, %s does not pass', async (check) => {
  const run = await playWith(`eventually: ${check}`);
  expect(run.expectFailed().actual).toContain('no operation has ended');
});

test('a workload cannot declare a standard metric, whose value would be ignored', async () => {
  const own = {
    ...mixed,
    measures: { 'error-rate': { about: 'its own', unit: 'count' } },
  } as const;
  const plugins = [() => definePlugin({ name: 'test', summary: 'Counts', workloads: { own } })];
  const playing = play({ cluster: { hosts: ['m1'] }, timeline: [{ wait: '1s' }] }, { plugins });
  await expect(playing).rejects.toThrow('declares the metric `error-rate`');
});

test.each([
  ['w.errors, is: at most 1%', "check a workload's `error-rate`"],
  ['w.error-rate, is: at most 0.07', 'write `7%`'],
  ['w.error-rate, is: at most 5', 'add a unit: `5%`'],
])('the error for `%s` says: %s', async (check, hint) => {
  await expect(playWith(`eventually: { measure: ${check} }`)).rejects.toThrow(hint);
});

test('a rate `during` an instantaneous fault points to `since`', async () => {
  const check = 'eventually: { measure: w.error-rate, during: hit, is: at most 1% }';
  const run = await playWith(check, 'test/mixed', '{ fault: kill, process: sshd, as: hit }');
  expect(run.expectFailed().actual).toContain('use `since`');
});
