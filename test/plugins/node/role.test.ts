/** How a Node program starts and ends. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { project, scenarioOf } from './support.ts';

test('`configure` changes the arguments and variables of later starts on its hosts', async () => {
  const folder = project({
    'app.js': 'console.log(process.argv[2], process.env.A, process.env.B)',
  });
  const program = { script: join(folder, 'app.js'), args: 'old', env: { A: 1, B: 1 } };
  const timeline = [
    { configure: 'App', host: 'm1', args: 'new', env: { A: 2 }, unset: 'B' },
    { host: 'm1', run: 'App', expect: 'new 2 undefined' },
    { host: 'm2', run: 'App', expect: 'old 1 1' },
  ];
  (await play(scenarioOf(program, timeline))).expectPassed();
});

test('a program can be killed inside a request handler, while the HTTP parser runs', async () => {
  const folder = project({
    'app.js': `require('node:http').createServer(() => console.log('asked')).listen(80, () => console.log('up'))`,
  });
  const program = { script: join(folder, 'app.js'), states: { up: 'up' } };
  const timeline = [
    { fault: 'kill', process: 'App', before: { call: 'write' } },
    { host: 'm2', run: 'curl -s http://m1/', exit: 'nonzero' },
    { expect: { count: 'App', is: 0 } },
  ];
  (await play(scenarioOf(program, timeline, ['m1']))).expectPassed();
});

test.each([
  [undefined, false],
  ['2m', true],
  ['80s', false],
])('with `ready-within: %s`, a start that takes 90 s passes: %s', async (limit, passes) => {
  const folder = project({ 'app.js': "setInterval(() => console.log('up'), 90_000)" });
  const program = { script: join(folder, 'app.js'), states: { up: 'up' }, 'ready-within': limit };
  const { result } = await play(scenarioOf(program, [{ wait: '1ms' }], ['m1']));
  expect(result.passed).toBe(passes);
});

test.each([
  ['a slow start', "setInterval(() => console.log('up'), 90_000)", {}, true],
  [
    'a slow start with `formed-by`',
    "console.log('new'); setInterval(() => {}, 1e6)",
    { 'formed-by': 'own' },
    true,
  ],
  ['an exit', 'process.exit(1)', {}, false],
  ['a check in a stage', "console.log('up'); setInterval(() => {}, 1e6)", {}, false],
])('after %s, the fix names `ready-within` or not', async (_, script, more, isNamed) => {
  const folder = project({ 'app.js': script });
  const states = { states: { new: 'new', up: 'up' }, standing: { new: 'seeks', up: 'follows' } };
  const waits =
    'formed-by' in more
      ? [{ wait: '1s' }]
      : [{ expect: { role: 'App', host: 'm1', is: 'new' }, within: '60s' }];
  const cluster = {
    plugins: ['node'],
    programs: { App: { script: join(folder, 'app.js'), ...states, ...more } },
    hosts: { m1: { roles: 'App' } },
    stages: { own: { steps: waits } },
  };
  const { result } = await play({ cluster, start: 'own', timeline: [{ wait: '1ms' }] });
  expect(result.passed).toBe(false);
  expect(result.failure!.hint?.includes('`ready-within`') ?? false).toBe(isNamed);
});

test.each(['App > out; cat /tmp/out', 'sh run.sh'])(
  '`%s` can use `dir`, while the program finds its own files',
  async (run) => {
    const folder = project({
      'app.js': "console.log(require('fs').readFileSync('own.txt', 'utf8'))",
      'own.txt': 'found',
    });
    const cluster = {
      plugins: ['node'],
      programs: { App: { script: join(folder, 'app.js') } },
      hosts: ['m1'],
    };
    const timeline = [
      { host: 'm1', run: 'echo App > /tmp/run.sh' },
      { host: 'm1', run, dir: '/tmp', expect: 'found' },
    ];
    (await play({ cluster, timeline }, { strict: true })).expectPassed();
  },
);
