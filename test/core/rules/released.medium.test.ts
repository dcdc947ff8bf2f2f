/** A user's plugin names the codes of its notes itself. */

import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { english } from '../../../core/base/errors/message.ts';
import { definePlugin, t } from '../../../core/plugin/index.ts';
import type { Doubt } from '../../../core/plugin/matchers/world.ts';
import type { Type } from '../../../core/plugin/values/type.ts';
import { readNotes } from '../../../core/result/released-notes.ts';
import { play } from '../../../features/test-api/index.ts';

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));
afterAll(() => void vi.restoreAllMocks());

/** A matcher that keeps all its notes to itself. */
const quietMatcher: Type<unknown> = {
  ...t.matcher(),
  read: (node, context) =>
    t.matcher().read(
      node,
      new Proxy(context, {
        get: (target, key) => (key === 'note' ? () => {} : Reflect.get(target, key)),
      }),
    ),
};

async function rulesOf(step: object, doubt: object = {}, cluster: object = {}): Promise<string[]> {
  const plugin = definePlugin({
    name: 'user',
    summary: 'Reports notes',
    expectations: {
      doubted: {
        summary: 'Holds, with a doubt',
        options: { doubted: quietMatcher },
        example: { doubted: 'x' },
        check: () => ({
          holds: true,
          saw: 'x',
          doubt: 'code' in doubt ? ({ meant: false, facts: {}, ...doubt } as Doubt) : undefined,
        }),
      },
    },
    commands: {
      lacks: {
        summary: 'Misses a program',
        usage: 'lacks',
        main: (sys) =>
          sys.reportMistake({
            code: 'check/job-not-scheduled',
            facts: { name: 'atd', notFound: 'atd' },
          }),
      },
    },
  });
  const { result } = await play(
    { cluster: { plugins: ['linux'], hosts: ['m1'], ...cluster }, timeline: [step] },
    { plugins: [plugin] },
  );
  expect(result.failure).toBeUndefined();
  return readNotes(result).map(({ rule }) => rule);
}

const CHECK = { expect: { 'user/doubted': 'x' } };

test.for([
  [
    'its rule decides its code',
    { code: 'check/some-hosts', rule: 'check/deposed-leader:several' },
    'check/deposed-leader:several',
  ],
  [
    'a field of its own is ignored',
    { code: 'check/some-hosts', observation: 'mine' },
    'check/some-hosts',
  ],
  [
    'its own wording needs no known code',
    { code: 'user/odd', wording: { message: 'odd', hint: '' } },
    'user/odd',
  ],
] as const)('a doubt: %s', async ([, doubt, rule]) => {
  expect(await rulesOf(CHECK, doubt)).toEqual([rule]);
});

test('`without` turns off any code that a plugin reports', async () => {
  const code = 'check/unconfirmed-release';
  expect(
    await rulesOf(CHECK, { code }, { without: [{ warning: code, because: 'known' }] }),
  ).toEqual([]);
});

test('a mistake about a program that is declared absent gets no note', async () => {
  const step = { host: 'm1', run: 'lacks' };

  expect(await rulesOf(step)).toEqual(['check/job-not-scheduled']);
  expect(await rulesOf(step, {}, { 'absent-programs': ['atd'] })).toEqual([]);
});

test('a type can filter the notes of a built-in one', async () => {
  expect(await rulesOf({ expect: { 'user/doubted': { matches: '.*' } } })).toEqual([]);
});

test("a check of a plugin's metric that never had a value gets the metric's own hint", async () => {
  const plugin = definePlugin({
    name: 'user',
    summary: 'Measures nothing',
    measures: {
      lag: { about: 'Lag', unit: 'count', start: () => ({}), on: {}, value: () => undefined },
    },
  });
  const { result } = await play(
    {
      cluster: { hosts: ['m1'] },
      always: { measure: 'user.lag', is: 'at most 5' },
      timeline: [{ wait: '2s' }],
    },
    { plugins: [plugin] },
  );

  const notes = readNotes(result).filter(({ code }) => code === 'check/no-operations');
  expect(notes.map(({ hint }) => english(hint!))).toEqual([
    'Add the step or workload that it measures.',
  ]);
});
