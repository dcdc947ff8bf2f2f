/** `formed-by`: a service that has no leader until a stage forms it. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { project } from '../node/support.ts';

/** Listens after 2 s. Five seconds after a request, it enters the state in the path. */
const APP = `
const server = require('node:http').createServer(({ url }, response) => {
  setTimeout(() => (url === '/exit' ? process.exit() : console.log(url)), 5000);
  response.end();
});
setTimeout(() => server.listen(process.argv[2] ?? 80, () => console.log('listening')), 2000);`;

const form = (second = 'follower', port = 80) => [
  { host: 'm1', run: `curl m1:${port}/leader && curl m2:${port}/${second}` },
];
const leaders = (is: number, role = 'App') => [{ expect: { count: `leader ${role}`, is } }];

function clusterOf(stages: object | undefined, own: Record<string, object> = { App: {} }) {
  const shared = {
    script: join(project({ 'app.js': APP }), 'app.js'),
    states: { leader: 'leader', follower: 'follower', listening: 'listening' },
    standing: { leader: 'leads', listening: 'seeks' },
    'formed-by': 'formed',
  };
  const roles = Object.keys(own);
  const programs = Object.fromEntries(roles.map((name) => [name, { ...shared, ...own[name] }]));
  return { plugins: 'node', hosts: { 'm[1:2]': { roles } }, programs, stages };
}

test.each([
  [undefined, 1],
  ['running', 0],
  ['later', 1],
  ['aside', 0],
])('with `start: %s`, there are %i leaders', async (start, count) => {
  const stages = { later: [], formed: form(), aside: { from: 'running', steps: [] } };
  (await play({ cluster: clusterOf(stages), start, timeline: leaders(count) })).expectPassed();
});

test('the uptime ages the formed service', async () => {
  const cluster = clusterOf({ formed: form() });
  const { result } = await play({ cluster, uptime: '1m', timeline: leaders(1) });
  expect(result.steps.findLast(({ setup }) => setup)?.title).toBe('uptime: 1m');
});

test.each(['listening', 'exit'])('the stage fails if a member ends up at `%s`', async (second) => {
  const { result } = await play({
    cluster: clusterOf({ formed: form(second) }),
    timeline: leaders(1),
  });
  expect(result.failure?.step).toBe('0.4');
});

test('a custom `running` keeps the wait for a leader', async () => {
  const running = [{ host: 'all', run: 'nohup App > log &' }, { wait: '3s' }];
  const cluster = clusterOf({ running, formed: form() });
  (await play({ cluster, timeline: leaders(1) })).expectPassed();
});

test('a scenario starts at the last of several forming stages', async () => {
  const second = { from: 'formed', steps: [...leaders(1), ...form('follower', 81)] };
  const programs = { Other: { args: 81, 'formed-by': 'second' }, App: {} };
  const cluster = clusterOf({ formed: form(), second }, programs);
  (await play({ cluster, timeline: leaders(1, 'Other') })).expectPassed();
});

test.each([
  [{ 'formed-by': 'fromed' }, /no stage `fromed`.*`formed`/s],
  [{ 'formed-by': 'configured' }, /does not build on `running`/],
  [{ 'formed-by': 'second' }, /does not build on `formed`/],
  [{ states: undefined, standing: undefined }, /`formed-by`.*`states`/],
])('%j is rejected', async (Other, error) => {
  const cluster = clusterOf({ formed: [], second: [] }, { App: {}, Other });
  await expect(play({ cluster, timeline: leaders(1) })).rejects.toThrow(error);
});

test.each([
  [true, { formed: form() }],
  [false, undefined],
])('only a cluster with stages gets a hint at the key: %s', async (hasHint, stages) => {
  const cluster = clusterOf(stages, { App: { 'formed-by': undefined } });
  const { result } = await play({ cluster, timeline: leaders(1) });
  expect(String(result.failure!.hint).includes('`formed-by`')).toBe(hasHint);
});
