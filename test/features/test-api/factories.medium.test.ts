/** A factory gives each simulation a new plugin. */

import { beforeAll, expect, expectTypeOf, test, vi } from 'vitest';
import { definePlugin, t } from '../../../core/plugin/index.ts';
import { play, playAll, WrongScenario } from '../../../features/test-api/index.ts';
import type { PluginFactory } from '../../../features/test-api/object-plugins.ts';

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));

const cluster = { hosts: { m1: { roles: ['QuorumPeerMain'] }, c1: {} } };
const PAGE = { host: 'c1', run: 'page' };
const SERVING = { expect: { cluster: 'serving' } };
const WATCHED = [
  { fault: 'delay', between: ['c1', 'm1'], by: '1ms' },
  { expect: { cluster: 'led' } },
];
const NOT_REPEATABLE = { code: 'plugin/not-repeatable' };

const makePager = (pages: string[] = []) =>
  definePlugin({
    name: 'pager',
    summary: 'Pages',
    events: { paged: { sentence: () => 'sent a page', fields: { id: t.text() } } },
    commands: {
      page: {
        summary: 'Pages',
        usage: 'page',
        main: (sys) => sys.observe('paged', { id: `P-${pages.push(sys.host.name)}` }),
      },
    },
  });

test.each([
  ['no replay', [PAGE, WATCHED[1]], true, 1],
  ['clients that succeed', [PAGE, SERVING, PAGE], true, 2],
  ['clients that fail', [PAGE, { fault: 'unresolvable', host: 'm1' }, SERVING, PAGE], false, 1],
  ['a long watch', [PAGE, { host: 'c1', run: 'sleep 60 && page &' }, ...WATCHED], true, 1],
])(
  'the last instance sees exactly the reported run, with %s',
  async (_, timeline, passed, count) => {
    let pages: string[] = [];
    const pager = () => {
      pages = [];
      return makePager(pages);
    };
    const run = await play({ cluster, timeline }, { plugins: [pager], strict: true });
    expect([run.passed, pages.length, run.events('pager/paged').length]).toEqual([
      passed,
      count,
      count,
    ]);
  },
);

test.each([
  ['a long watch', WATCHED],
  ['clients', [SERVING]],
])('a strict run rejects a plugin object if the verdict needs %s', async (_, steps) => {
  const scenario = { cluster, timeline: [PAGE, ...steps] };
  const bare = { name: 'bare', summary: 'Does nothing' };

  await expect(play(scenario, { plugins: [makePager, bare], strict: true })).rejects.toMatchObject({
    code: 'plugin/needs-factory',
    message: expect.stringContaining('got `bare` without'),
  });
  (await play(scenario, { plugins: [makePager], strict: true })).expectPassed();
});

test('a strict run uses a plugin object once if the verdict needs no replay', async () => {
  const pages: string[] = [];
  const scenario = { cluster, timeline: [PAGE, WATCHED[1]] };

  (await play(scenario, { plugins: [makePager(pages)], strict: true })).expectPassed();
  expect(pages).toEqual(['c1']);
});

test('each cell gets a new instance, whose events are typed', async () => {
  const scenario = { cluster, matrix: { n: [1, 2] }, timeline: [PAGE] };
  const runs = await playAll(scenario, { plugins: [makePager] });
  const ids = runs.map((run) => run.events('paged')[0]!.data.id);
  expectTypeOf(ids).toEqualTypeOf<string[]>();
  expect(ids).toEqual(['P-1', 'P-1']);
});

const same = makePager();
const names = ['one', 'two'];

test.each<[string, () => unknown]>([
  ['threw SyntaxError', () => JSON.parse('{')],
  ['returned no plugin', () => {}],
  ['`name` is missing', () => ({})],
  ['cannot be async', async () => JSON.parse('{')],
  ['returned the same object twice', () => same],
  ['returned `one` and then `two`', () => ({ ...makePager(), name: names.shift() })],
])('a bad factory is rejected: %s', async (why, factory) => {
  const playing = play({ cluster, timeline: [PAGE] }, { plugins: [factory as PluginFactory] });
  await expect(playing).rejects.toThrow(WrongScenario);
  await expect(playing).rejects.toThrow(why);
});

test.each([
  ['`cluster: serving`', [SERVING]],
  ['a strict rule', WATCHED],
])('%s gets no verdict if state outside the factory changes the run', async (_, steps) => {
  const pages: string[] = [];
  const options = { plugins: [() => makePager(pages)], strict: true } as const;
  await expect(play({ cluster, timeline: [PAGE, ...steps] }, options)).rejects.toMatchObject(
    NOT_REPEATABLE,
  );
});

test('there is no verdict if state outside the factory changes only what follows the run', async () => {
  let starts = 0;
  const makeStore = () =>
    definePlugin({
      name: 'store',
      summary: 'Exits after five minutes, unless it is the third to start',
      roles: {
        Store: {
          summary: 'Stores',
          states: ['up'],
          main(sys) {
            sys.state('up');
            const isSpared = ++starts === 3;
            return sys.sleep(300_000).then(() => (isSpared ? sys.forever() : 1));
          },
        },
      },
    });
  const hosts = { s1: { roles: ['Store'] }, c1: {} };
  const timeline = [
    { fault: 'partition', between: ['s1', 'c1'] },
    { expect: { role: 'Store', host: 's1', is: 'up' } },
  ];
  const playing = play({ cluster: { hosts }, timeline }, { plugins: [makeStore], strict: true });
  await expect(playing).rejects.toMatchObject(NOT_REPEATABLE);
});

test('replays are verified once per run', async () => {
  const pager = vi.fn(() => makePager());
  const timeline = [...WATCHED, { host: 'c1', run: 'sleep 60 && page &' }, ...WATCHED, SERVING];
  (await play({ cluster, timeline }, { plugins: [pager], strict: true })).expectPassed();
  // Verifying each replay takes 29.
  expect(pager.mock.calls.length).toBeLessThanOrEqual(20);
});
