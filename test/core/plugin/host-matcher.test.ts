/** `t.hostMatcher` accepts every bound name that `host` accepts. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../core/plugin/index.ts';
import { play } from '../../support/play.ts';

const bell = definePlugin({
  name: 'bell',
  summary: 'Hangs on m2',
  expectations: {
    at: {
      summary: 'The host of the bell',
      options: { at: t.hostMatcher() },
      example: { 'bell/at': 'm1' },
      check: ({ at }) => at.test('m2'),
    },
  },
});

async function check(printed: string, matcher: string) {
  const scenario = `cluster: { plugins: [], hosts: [m1, m2, m3] }
start: bare
timeline:
  - { host: m1, run: echo ${printed}, as: asked }
  - let: { chosen: "\${{ asked.stdout }}", pair: [m1, m2] }
  - expect: { bell/at: ${matcher} }`;
  return play(scenario, { plugins: [bell] });
}

test.each([
  ['m2', 'chosen', true],
  ['m1', 'chosen', false],
  ['m2:8020', `"\${{ asked.stdout }}"`, true],
  ['m1 m2', 'chosen', true],
  ['m2', '[m3, chosen]', true],
  ['m1', '[m3, chosen]', false],
  ['m1', 'pair', true],
])('after `echo %s`, the host matcher %s matches m2: %s', async (printed, matcher, matches) => {
  expect((await check(printed, matcher)).passed).toBe(matches);
  expect((await check(printed, `{ not: ${matcher} }`)).passed).toBe(!matches);
});

test('a name that refers to no host does not satisfy `not`', async () => {
  const run = await check('nobody', '{ not: chosen }');
  expect([run.passed, run.report()]).toEqual([false, expect.stringContaining('no host')]);
});
