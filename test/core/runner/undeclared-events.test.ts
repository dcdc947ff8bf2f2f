/** An event or a field that its plugin does not declare gets a note, which is a doubt if it can hide something. */

import { expect, test } from 'vitest';
import { definePlugin, type System } from '../../../core/plugin/index.ts';
import { play } from '../../support/play.ts';

const cluster = { plugins: ['./test/fixtures/plugin-bugs/till.ts'], hosts: ['m1'] };
const scenario = (run: string) => ({ cluster, timeline: [{ host: 'm1', run }] });

test.each([
  ['paid', { amount: 1 }, undefined, true],
  ['till/paid', { amount: 1, note: 'x' }, undefined, true],
  ['zookeeper/session-held', {}, undefined, true],
  ['payed', { amount: 1 }, 'check/undeclared-event', false],
  ['received', { amount: 1 }, 'check/undeclared-event', false],
  ['til/paid', { amount: 1 }, 'check/undeclared-event', false],
  ['paid', { sum: 1 }, 'check/undeclared-field', false],
  ['paid', { amount: 1, ntoe: 'x' }, 'check/undeclared-field', false],
  ['paid', { amount: 1, customer: 'x' }, 'check/undeclared-field', true],
])('emitting %s with %j gets the note %s, and passes: %s', async (name, data, code, passed) => {
  const { result } = await play(scenario(`emit ${name} '${JSON.stringify(data)}'`), {
    strict: true,
  });
  expect([result.vacuous[0]?.code, result.passed]).toEqual([code, passed]);
});

test('the note for an undeclared event gives the line and the nearest name', async () => {
  const { result } = await play(scenario('pay; pay'), { strict: true });
  const why = expect.stringContaining('`payed` (till.ts:15)');
  expect(result).toMatchObject({ passed: false, vacuous: [{ why, hint: 'did you mean `paid`?' }] });
});

test('the note is only informational if the plugin declares no events', async () => {
  const main = (sys: System) => sys.observe('reached');
  const commands = { mark: { summary: 'Marks the trace', usage: 'mark', main } };
  const plugins = [definePlugin({ name: 'marks', summary: 'Marks the trace', commands })];
  const source = { ...scenario('mark'), cluster: { plugins: [], hosts: ['m1'] } };
  const { result } = await play(source, { plugins, strict: true });
  expect(result).toMatchObject({ passed: true, vacuous: [{ code: 'check/undeclared-event' }] });
});
