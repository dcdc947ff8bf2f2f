/** What a workload needs for an application: a login, other data in a read, and a count of the requests that hang. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { project } from '../node/support.ts';

/** A session lasts for 3 s. `BUG` applies from the fifth second on. */
const SHOP = `const { BUG, LOGIN } = process.env;
const orders = [{ id: 1, ref: 1 }, { id: 2, ref: null }];
const session = () => 'secret-' + Math.floor(process.uptime() / 3);
require('http').createServer(({ method, url, headers }, response) => {
  const answer = (status, body, more) => response.writeHead(status, more).end(JSON.stringify(body));
  const bug = process.uptime() > 5 && BUG;
  if (url === '/token') return answer(200, { data: { token: session() } });
  if (url === '/form') return answer(303, {}, { Location: '/home', 'Set-Cookie': ['a=' + session() + '; Path=/', 'b=2'] });
  if (LOGIN === 'token' && headers.authorization !== 'Bearer ' + session()) return answer(401, headers);
  if (LOGIN === 'form' && headers.cookie !== 'a=' + session() + '; b=2') return answer(302, {}, { Location: '/token?next=/orders' });

  if (method === 'GET') return answer(200, { total: orders.length, orders });
  if (bug === 'hangs') return;
  if (bug === 'refuses') return answer(503, {});
  const ref = Number(url.slice(1));
  for (let copies = { loses: 0, repeats: 2 }[bug] ?? 1; copies > 0; copies--)
    orders.push({ id: orders.length + 1, ref, url: '/orders/' + ref });
  answer(201, {});
}).listen(80);`;

const add = { http: 'POST /${{ value }}' };
const read = { http: 'GET /' };
const SET = { model: 'set', 'first-value': 7_000_001, operations: { add, read } };

async function playShop(workload: object, env = {}, fault?: object) {
  const cluster = {
    plugins: 'node',
    programs: { Shop: { script: './shop.js', http: 80, env, workload } },
    hosts: { s1: { roles: 'Shop' }, other: {}, c1: {} },
  };
  const workloads = { users: { workload: 'node/clients', host: 'c1', every: '300ms' } };
  const timeline = [{ wait: '3s' }, ...(fault ? [{ for: '5s', ...fault }] : []), { wait: '10s' }];
  const run = await play(
    { cluster, workloads, timeline },
    { folder: project({ 'shop.js': SHOP }) },
  );
  return { run, metric: (name: string) => run.result.workloads[0]!.measures[name]?.value };
}

test.each([undefined, 'orders.ref'])(
  'finds lost and repeated values among other data, with the output %s',
  async (output) => {
    const workload = { ...SET, operations: { add, read: { ...read, output } } };
    (await playShop(workload)).run.expectPassed();
    (await playShop(workload, { BUG: 'loses' })).run.expectFailed('lost-writes');
    const { run } = await playShop(workload, { BUG: 'repeats' });
    expect(run.result.failure?.message).toMatch(/more than once|duplicate/);
  },
);

test('an error is an answer, and a hang is none', async () => {
  const refusing = await playShop(SET, { BUG: 'refuses' });
  expect(refusing.metric('unknown')).toBeGreaterThan(0);
  expect(refusing.metric('timed-out')).toBe(0);

  const hanging = await playShop(SET, { BUG: 'hangs' });
  expect(hanging.metric('timed-out')).toBeGreaterThan(0);
  expect(hanging.metric('timed-out')).toBe(hanging.metric('unknown'));
});

test.each([
  { fault: 'pause', process: 'Shop' },
  { fault: 'partition', between: ['s1', 'rest'] },
  { fault: 'partition', from: 's1', to: 'c1' },
])('a request does not count as timed out during %j', async (fault) => {
  const { metric } = await playShop(SET, {}, fault);
  expect(metric('errors')).toBeGreaterThan(0);
  expect(metric('timed-out')).toBe(0);
});

test.each([
  { fault: 'pause', process: 'Shop', at: '4600ms', for: '800ms' },
  { fault: 'partition', between: ['s1', 'other'] },
  { fault: 'partition', between: ['s1', 'c1'], ports: [22] },
  { fault: 'delay', between: ['s1', 'c1'], by: '1ms' },
])('%j excuses no hang', async (fault) => {
  const { metric } = await playShop(SET, { BUG: 'hangs' }, fault);
  expect(metric('timed-out')).toBe(metric('unknown'));
});

test.each([
  [
    'token',
    { http: 'POST /token', output: 'data.token' },
    { Authorization: 'Bearer ${{ login }}' },
  ],
  ['form', { http: 'POST /form' }, undefined],
])('logs in by %s, and again when the session has expired', async (LOGIN, login, headers) => {
  const ok = [201, { code: 302, text: '/orders' }];
  const operations = { add: { ...add, headers, ok }, read: { ...read, headers } };
  const { run, metric } = await playShop({ ...SET, login, operations }, { LOGIN });
  run.expectPassed();
  expect(metric('acknowledged')).toBeGreaterThan(5 * metric('errors')!);
});

test('a rejection does not reveal the token', async () => {
  const headers = { Authorization: 'Basic ${{ login }}' };
  const login = { http: 'POST /token', output: 'data.token' };
  const operations = { add: { ...add, headers }, read: { ...read, headers } };
  const { run } = await playShop({ ...SET, login, operations }, { LOGIN: 'token' });
  expect(JSON.stringify(run.result.failure)).toContain('Basic ***');
  expect(JSON.stringify(run.result.failure)).not.toContain('secret-');
});

test('a read that never shows a value is named as the likely cause of the loss', async () => {
  const blind = { ...SET, operations: { add, read: { ...read, output: 'total' } } };
  expect((await playShop(blind)).run.result.failure?.hint).toContain('No read has ever');
});

test('without a model, the clients only read', async () => {
  const { run, metric } = await playShop({ model: 'none', operations: { read } });
  run.expectPassed();
  expect(metric('acknowledged')).toBeGreaterThan(0);
  expect(metric('lost')).toBeUndefined();
});

test.each([
  [{ model: 'none', operations: { add, read } }, /`add` is not an operation/],
  [{ ...SET, 'first-value': 5 }, /1.?000.?000/],
  [{ ...SET, operations: { add, read: { http: 'GET /${{ login }}' } } }, /without `login`/],
  [{ ...SET, login: { http: 'POST /${{ value }}' } }, /value/],
])('a mistake in the workload is rejected: %#', async (workload, message) => {
  await expect(playShop(workload)).rejects.toThrow(message);
});
