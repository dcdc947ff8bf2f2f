/** `set` and `append` in the cluster file of a Node program. */

import { expect, test } from 'vitest';
import { project } from '../../../plugins/node/support.ts';
import { play } from '../../../support/play.ts';

/** At each start, it calls the array method that `DROP` names on its log. */
const STORE = `const fs = require('fs');
const log = fs.existsSync('/var/store') ? JSON.parse(fs.readFileSync('/var/store', 'utf8')) : [];
log[process.env.DROP]?.();
require('http').createServer((request, response) => {
  const [, op, key, value] = request.url.split('/');
  if (op === 'write') fs.writeFileSync('/var/store', JSON.stringify((log.push([key, value]), log)));
  const values = log.filter(([other]) => other === key).map(([, value]) => value);
  response.end(op === 'json' ? JSON.stringify({ values }) : values.join('\\r\\n'));
}).listen(80);`;

const [KEY, VALUE] = ['key', 'value'].map((name) => `\${{ ${name} }}`);
const add = { http: `PUT /write/k/${VALUE}` };
const read = { http: 'GET /lines/k' };
const SET = { model: 'set', operations: { add, read } };
const APPEND = {
  model: 'append',
  operations: {
    append: { http: `PUT /write/${KEY}/${VALUE}` },
    read: { http: `GET /json/${KEY}`, output: 'values' },
  },
};

function playStore(workload: object, DROP = 'nothing', seed = 1) {
  const cluster = {
    plugins: 'node',
    programs: { Store: { script: './store.js', http: 80, env: { DROP }, workload } },
    hosts: { s1: { roles: 'Store' }, c1: {} },
  };
  const workloads = { users: { workload: 'node/clients', host: 'c1' } };
  const timeline = [{ wait: '5s' }, { fault: 'restart', process: 'Store' }, { wait: '5s' }];
  return play({ cluster, workloads, timeline }, { folder: project({ 'store.js': STORE }), seed });
}

test.each([SET, APPEND])(
  '$model finds the loss of the newest or the oldest write',
  async (workload) => {
    for (const seed of [1, 2, 3]) {
      (await playStore(workload, 'nothing', seed)).expectPassed();
      for (const drop of ['pop', 'shift']) {
        const run = await playStore(workload, drop, seed);
        run.expectFailed('lost-writes');
        expect(run.result.workloads[0]!.measures.lost?.value).toBe(1);
      }
    }
  },
);

test('an answer that is no list is no final read, and the failure quotes it', async () => {
  const { result } = await playStore({
    ...SET,
    operations: { add, read: { http: 'GET /json/k' } },
  });
  expect(result.failure?.kind).toBe('history/no-final-read');
  expect(result.failure?.actual).toMatch(/^read at s1: status 200: .*not a list of values$/);
});

test.each([
  [{ ...SET, operations: { read } }, /`operations`.*`add`/],
  [{ ...SET, 'catch-up': '5m' }, /at most 90 s/],
  [{ ...SET, allow: 'stale-read' }, /stale-reads/],
  [{ model: 'counter', operations: { add, read }, allow: 'duplicates' }, /`allow`.*`model: set`/],
])('a mistake in the workload is rejected: %#', async (workload, message) => {
  await expect(playStore(workload)).rejects.toThrow(message);
});

test('the operations of a custom model may write, so only one server gets them at the end', async () => {
  const model =
    'module.exports = { init: () => 0, step: (n, _, id = n + 1) => (id === n + 1 ? id : undefined) };';
  const server =
    "let n = 0; require('http').createServer((_, reply) => reply.end(String(++n))).listen(80);";
  const workload = { model: './model.js', operations: { next: { run: 'curl -s s1' } } };
  const cluster = {
    plugins: 'node',
    programs: { Ids: { script: './ids.js', workload } },
    hosts: { 's[1:3]': { roles: 'Ids' }, c1: {} },
  };
  const run = await play(
    {
      cluster,
      workloads: { users: { workload: 'node/clients', host: 'c1' } },
      timeline: [{ wait: '3s' }],
    },
    { folder: project({ 'ids.js': server, 'model.js': model }) },
  );
  run.expectPassed();
  expect(run.events('workload/begun')).toHaveLength(run.result.workloads[0]!.measures.ops!.value);
});

test('a misspelt `output` is no loss', async () => {
  const misspelt = { http: 'GET /json/k', output: 'items' };
  const { result } = await playStore({ ...SET, operations: { add, read: misspelt } });
  expect(result.failure?.kind).toBe('history/no-final-read');
  expect(result.failure?.actual).toContain('the field items');
});
