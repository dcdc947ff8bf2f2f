/** `is: stopped` means paused, which surprises those who have stopped a process. */

import { expect, test } from 'vitest';
import { resultAt, verdictsByLevel } from '../../../support/strict.ts';

const NOTE = 'check/stopped-means-paused';
const scenario = (fault: string, watch: string) =>
  `timeline: [{ fault: ${fault}, process: Agent, host: m1 }, { wait: 1s }]\n${watch}`;

test.each([
  'never: { process: Agent, any-host: all, is: STATE }',
  'never: { process: Agent, host: m1, is: STATE }',
  'never: { process: each Agent, is: STATE }',
  'eventually: { not: { process: Agent, host: m1, is: STATE } }',
])('after an exit, level 2 fails %s for `stopped`, but not for `paused`', async (watch) => {
  const verdicts = (state: string) =>
    verdictsByLevel(scenario('stop', watch.replace('STATE', state)));
  expect(await verdicts('stopped')).toEqual(['passed', NOTE]);
  expect(await verdicts('paused')).toEqual(['passed', 'passed']);
});

test.each([
  ['pause', 'eventually: { process: Agent, host: m1, is: stopped }'],
  ['pause', 'eventually: { process: Agent, host: m1, is: paused }'],
  ['stop', 'never: { process: Agent, any-host: [m2, c1], is: stopped }'],
  [
    'stop',
    'eventually: { any: [{ process: Agent, host: m1, is: stopped }, { process: Agent, host: m1, is: gone }] }',
  ],
])('after the fault %s, %s passes at level 2', async (fault, watch) => {
  expect((await resultAt(2, scenario(fault, watch))).failure).toBeUndefined();
});

test('the stopped-means-paused note does not hide a note that fails level 1', async () => {
  const watched = `never: { process: each Agent, is: stopped }
timeline: [{ fault: kill, process: Agent, host: m1 }, { fault: pause, process: Agent, host: m2 }]`;
  expect((await resultAt(1, watched)).failure?.by).toBe('check/some-hosts');
  const vacuous = `timeline:
  - { fault: kill, process: Agent, host: m1 }
  - { expect: { not: { process: Agent, host: m1, is: stopped } }, within: 1m }`;
  expect((await resultAt(1, vacuous)).failure?.by).toBe('check/held-before-fault');
});
