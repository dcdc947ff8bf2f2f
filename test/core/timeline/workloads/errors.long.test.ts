/** "No operation failed" must not pass because the errors were counted elsewhere, or because nobody tried. */

import { expect, test } from 'vitest';
import { definePlugin, defineWorkload } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const rotating = defineWorkload({
  summary: 'Has one refused operation, two without an answer, and then only successes',
  options: {},
  example: { workload: 'test/rotating' },
  async main(_sys, _options, operations) {
    for (let at = 0; await operations.pause(100); at++) {
      const operation = operations.begin('ask');
      if (at === 0) operation.failed('no');
      else if (at < 3) operation.unknown('silence');
      else operation.acknowledged();
    }
    operations.measure('errors', 7);
  },
});

const plugin = () =>
  definePlugin({
    name: 'test',
    summary: 'Clients with known results',
    workloads: {
      rotating,
    },
  });

async function strictRun(steps: string, checks: string, client = 'test/rotating, host: m1') {
  const text = `workloads: { w: { workload: ${client} } }\ntimeline: [{ wait: 2s }, ${steps}]\n${checks}\n`;
  const cluster = { plugins: ['test'], hosts: ['m1', 'm2'] };
  const { result } = await play(text, { cluster, plugins: [plugin], strict: true });
  return [result.failure?.kind ?? 'passed', ...result.vacuous.map(({ code }) => code)].join(' ');
}

test.each([
  ['{ measure: w.errors, is: 3 }', 'passed'],
  ['{ measure: w.errors, is: at most 2 }', 'expectation'],
  ['{ measure: w.failed, is: 1 }', 'strict check/unknown-operations'],
  ['[{ measure: w.failed, is: 1 }, { measure: w.unknown, is: 2 }]', 'passed'],
])('with rejected and unanswered operations, %s gives "%s"', async (check, verdict) => {
  expect(await strictRun('', `eventually: ${check}`)).toBe(verdict);
});

const OFF = '{ fault: power-off, host: m1, as: off }, { wait: 5s }';
const FEW_ERRORS = 'eventually: { measure: w.errors, is: at most 3 }';

test.each([
  [OFF, FEW_ERRORS],
  ['{ fault: kill, process: w }, { wait: 5s }', FEW_ERRORS],
  [OFF, 'eventually: { measure: w.p99, is: at most 1s }'],
  [`${OFF}, { expect: { measure: w.longest-outage, is: at most 1s } }`, ''],
  [OFF, 'always: { measure: w.errors, is: at most 3 }'],
  [OFF, 'never: { measure: w.errors, is: at least 4 }'],
])('a dead client does not satisfy a limit: %s %s', async (steps, checks) => {
  expect(await strictRun(steps, checks)).toBe('strict check/dead-client');
});

test('the work of a client before it died does not show that a fault was survived', async () => {
  const checks = 'eventually: { measure: w.acknowledged, is: 5..30 }';
  expect(await strictRun(OFF, checks)).toBe('strict check/old-work');
});

test.each([
  ['eventually: { measure: w.errors, is: at least 1 }', 'm1'],
  ['eventually: { measure: w.errors, is: at most 3, outside: off }', 'm1'],
  ['eventually: { measure: w.errors, is: at most 6 }', 'all'],
])('%s passes although one of the clients on %s is dead', async (checks, hosts) => {
  expect(await strictRun(OFF, checks, `test/rotating, host: ${hosts}`)).toBe('passed');
});
