/** A list of roles where processes are meant, and `cluster: redundant` beside a role that cannot answer it. */

import { expect, test } from 'vitest';
import { definePlugin, type System } from '../../../core/plugin/index.ts';
import { play } from '../../support/play.ts';

const role = {
  summary: 'Runs',
  states: ['up'],
  main(sys: System) {
    sys.state('up');
    return sys.forever();
  },
};
const PAIR = { name: 'pair', summary: 'Two roles', roles: { Front: role, Back: role } };
const pair = definePlugin(PAIR as never);

async function resultOf(timeline: string, plugin = pair, strict = true) {
  const hosts =
    '{ m1: { roles: [Front, Back] }, m2: { roles: Front }, m3: { roles: Back }, c1: {} }';
  const text = `cluster: { hosts: ${hosts} }\ntimeline: ${timeline}\n`;
  return (await play(text, { plugins: [plugin], strict })).result;
}

const BOTH = '[Front, Back]';
const left = (fronts: number, backs: number) =>
  `{ expect: [{ count: Front, is: ${fronts} }, { count: Back, is: ${backs} }] }`;

test.each([
  `[{ fault: kill, process: ${BOTH}, host: m1 }, ${left(1, 1)}]`,
  `[{ fault: kill, process: ${BOTH}, host: [m1, m2] }, ${left(0, 1)}]`,
  `[{ fault: kill, process: [each Front, any Back, any Front] }, ${left(0, 1)}]`,
  `[{ fault: pause, process: ${BOTH}, host: m1 }, { expect: { process: ${BOTH}, host: m1, is: paused } }, { heal: all }, { expect: { process: ${BOTH}, host: m1 } }]`,
  `[{ fault: restart, process: ${BOTH}, host: m1 }, { expect: { role: ${BOTH}, host: m1, is: up }, within: 5s }]`,
  `[{ expect: [{ count: ${BOTH}, is: 4 }, { count: [Front, up Front, Back], host: m1, is: 2 }] }]`,
])('passes: %s', async (timeline) => {
  expect((await resultOf(timeline, pair, false)).failure).toBeUndefined();
});

test.each([
  [`[{ fault: kill, process: ${BOTH}, host: m2 }]`, '`Back on m2` matches nothing'],
  [`[{ fault: kill, process: ${BOTH}, host: [m1, c1] }]`, '`Front on c1` matches nothing'],
  [`[{ expect: { process: ${BOTH}, host: m2 } }]`, 'Back on m2 is gone'],
])('fails: %s', async (timeline, why) => {
  expect(JSON.stringify((await resultOf(timeline)).failure)).toContain(why);
});

test('a negated list that is true for one of its roles is in doubt', async () => {
  const afterPause = (host: string) =>
    `[{ fault: pause, process: Front, host: ${host} }, { expect: { not: { process: ${BOTH}, host: m1, is: paused } }, for: 1s }]`;
  expect((await resultOf(afterPause('m1'))).failure).toMatchObject({ by: 'check/some-processes' });
  expect((await resultOf(afterPause('m2'))).vacuous.map(({ code }) => code)).not.toContain(
    'check/some-processes',
  );
});

test('`cluster: redundant` is in doubt if a plugin does not declare `redundancy`', async () => {
  const timeline = '[{ expect: { any: [{ cluster: redundant }, { cluster: whole }] } }]';
  const redundancy = { check: () => ({ holds: true, saw: '' }) };
  expect((await resultOf(timeline)).failure).toMatchObject({ by: 'check/never-redundant' });
  expect((await resultOf(timeline, pair, false)).passed).toBe(true);
  expect(
    (await resultOf(timeline, definePlugin({ ...PAIR, redundancy } as never))).vacuous,
  ).toEqual([]);
});
