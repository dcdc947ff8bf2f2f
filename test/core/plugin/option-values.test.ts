/** The defaults that plugins in JavaScript give their options, and the messages about a value of the wrong shape. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../core/plugin/index.ts';
import type { Type } from '../../../core/plugin/values/type.ts';
import { play } from '../../support/play.ts';
import { contextOf, nodeOf } from '../scenario/validate/context.ts';

/** JavaScript has no compiler to insist on a string. */
const withDefault = (value: unknown) => ({ default: value as string });

/** Returns what a fault receives for an option that the scenario omits. */
async function defaultOf(size: Type<unknown>): Promise<unknown> {
  let received: unknown;
  const begin = (_: unknown, options: { size: unknown }) => {
    received = options.size;
  };
  const faults = { squeeze: { summary: 'Squeezes', options: { size }, example: {}, begin } };
  const makePlugin = () => definePlugin({ name: 'press', summary: 'Has a fault', faults });

  const scenario = { cluster: { hosts: ['m1'] }, timeline: [{ fault: 'press/squeeze' }] };
  (await play(scenario, { plugins: [makePlugin] })).expectPassed();
  return received;
}

test.each([
  ['an integer', t.int(withDefault(3)), 3],
  ['zero', t.int(withDefault(0)), 0],
  ['a long', t.long(withDefault(7n)), 7n],
  ['a flag', t.bool(withDefault(false)), false],
  ['a text', t.text(withDefault(8080)), '8080'],
  ['a list', t.list(t.int(), withDefault(3)), [3]],
  ['a choice of numbers', t.oneOf([1, 3] as never as string[], withDefault(3)), 3],
])('the default of %s need not be a string', async (_, type, value) => {
  expect(await defaultOf(type)).toEqual(value);
});

test('a number as the default of a duration is an error of the plugin', async () => {
  await expect(defaultOf(t.duration(withDefault(10)))).rejects.toThrow(
    'the default of `size` of its fault `squeeze` is wrong: `10` has no unit',
  );
});

test.each([
  ['a duration such as 1m30s', t.duration()],
  ['a range such as 1s..6s', t.durationRange()],
  ['a size such as 10MB', t.bytes()],
  ['a percentage such as 1%', t.percent()],
  ['a bandwidth such as 1Gbit/s', t.bandwidth()],
])('a list is rejected where the value must be %s', (wanted, type) => {
  const context = contextOf();
  type.read(nodeOf([1]), context);
  expect(context.problems[0]?.message).toBe(`this must be ${wanted}, not a list`);
});
