/** Runs whose workloads record a history: from a plugin, and from the cluster file of a Node program. */

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { project } from '../../../plugins/node/support.ts';
import { play } from '../../../support/play.ts';

/** Each host keeps its values in memory, and tells no other. */
const SERVER = `const values = new Map(), items = [];
require('http').createServer((request, response) => {
  const [, op, key, value, expected] = request.url.split('/');
  const end = (status, body) => response.writeHead(status).end(JSON.stringify(body));
  if (op === 'get') return values.has(key) ? end(200, { data: { value: values.get(key) } }) : end(404);
  if (op === 'pop') return end(200, items.shift());
  if (op === 'cas' && values.get(key) !== expected) return end(409);
  if (op === 'push') items.push(value);
  values.set(key, value);
  op === 'lie' ? end(503, 'not the leader') : end(200, 'done');
}).listen(80);`;

const field = (name: string) => `\${{ ${name} }}`;
const [KEY, VALUE] = [field('key'), field('value')];
const get = { http: `GET /get/${KEY}`, output: 'data.value', empty: 404 };
const put = { http: `POST /put/${KEY}/${VALUE}` };
const cas = { http: `POST /cas/${KEY}/${VALUE}/${field('expected')}`, mismatch: 409 };

const RESTART = [
  { wait: '2s' },
  { fault: 'kill', process: 'Kv' },
  { host: 'm1', run: 'nohup Kv &' },
  { wait: '500ms' },
];

function playService(workload: object, scenario: object = {}, files: Record<string, string> = {}) {
  const folder = project({ 'kv.js': SERVER, ...files });
  const Kv = {
    script: './kv.js',
    http: 80,
    workload: { model: 'key-value', every: '300ms', ...workload },
  };
  const cluster = {
    plugins: 'node',
    programs: { Kv },
    hosts: { m1: { roles: 'Kv' }, c1: {}, c2: {} },
  };
  const workloads = { users: { workload: 'node/clients', host: ['c1', 'c2'], clients: 1 } };
  return play({ cluster, workloads, timeline: [{ wait: '3s' }], ...scenario }, { folder });
}

describe('Node program workloads', () => {
  test("a Node program's workload passes on one server, and uses values that are unique across hosts", async () => {
    const run = await playService({ keys: 1, operations: { get, put, cas } });
    run.expectPassed();
    expect(run.result.workloads[0]!.history?.linearizable).toBe(true);
    const inputs = run.events('workload/begun').map(({ data }) => JSON.parse(`${data.input}`));
    const values = inputs.flatMap(({ value }) => value ?? []);
    expect(new Set(values).size).toBe(values.length);
    const outputs = run.events('workload/ended').map(({ data }) => data.output);
    expect(outputs).toContain('true');
  });

  test("a Node program's workload detects and counts the data lost in a restart", async () => {
    const run = await playService({ operations: { get, put } }, { timeline: RESTART });
    run.expectFailed('linearizability');
    expect(run.result.failure?.history?.at(-1)).toMatchObject({ output: 'null' });
    expect(run.report()).toMatch(/put k\d \d+ at m1 .*\n.*get k\d at m1 → null +impossible/);
    expect(run.result.workloads[0]!.measures.lost?.value).toBeGreaterThan(0);
  });

  test("a Node program's workload reports a violation instead of a later failed check", async () => {
    const timeline = [...RESTART, { wait: '3s' }, { host: 'm1', run: 'false' }];
    const fails = { by: 'linearizability' };
    (await playService({ operations: { get, put } }, { timeline, fails })).expectPassed();
  });

  test("a Node program's workload can pin a client to each server", async () => {
    const servers = ['m1', 'c2'];
    const users = { workload: 'node/clients', host: 'c1', clients: 1, servers, staying: true };
    const run = await playService({ operations: { get, put } }, { workloads: { users } });
    const asked = run.events('workload/begun').map(({ data }) => data);
    const pairs = asked.map(({ client, what }) => `${client} ${`${what}`.slice(-2)}`);
    expect(new Set(pairs)).toEqual(new Set(['1 m1', '1 c2', '2 m1', '3 c2', '5 c2']));
  });

  test("a Node program's workload treats a response as unknown unless it is listed as failed", async () => {
    const lie = { http: `POST /lie/${KEY}/${VALUE}` };
    (await playService({ operations: { get, put: lie } })).expectPassed();
    const failed = { code: '500..599', text: 'not the leader' };
    const run = await playService({ operations: { get, put: { ...lie, failed } } });
    run.expectFailed('linearizability');
  });

  test("a Node program's workload drains a queue at the end, using commands", async () => {
    const curl = `curl -s ${field('server')}`;
    const operations = {
      enqueue: { run: `${curl}/push/q/${VALUE}` },
      dequeue: { run: `${curl}/pop` },
    };
    const run = await playService({ model: 'queue', operations });
    run.expectPassed();
    const sent = run.events('workload/begun').filter(({ data }) => /^enqueue/.test(`${data.what}`));
    const taken = run.events('workload/ended').filter(({ data }) => /^\d+$/.test(`${data.output}`));
    expect(sent.length).toBeGreaterThan(3);
    expect(taken.length).toBe(sent.length);
  });

  test("a Node program's workload kills a command that times out, along with its children", async () => {
    const send = `curl -s ${field('server')}/put/${KEY}/${VALUE}`;
    const operations = { get, put: { run: `${send}; sleep 60` } };
    const eventually = { host: 'c1', run: 'pgrep sleep', exit: 1 };
    const run = await playService({ timeout: '100ms', operations }, { eventually });
    run.expectPassed();
    expect(run.result.workloads[0]!.measures.unknown?.value).toBeGreaterThan(0);
  });

  test("a Node program's workload loads a model from a script", async () => {
    const model = `export default { init: () => 0, keyOf: ({ key }) => key,
      step: (last, { op, value }, output) => op === 'store' ? value : output === undefined || (output ?? 0) === last ? last : undefined }`;
    const workload = { model: './model.mjs', operations: { load: get, store: put } };
    (await playService(workload, {}, { 'model.mjs': model })).expectPassed();
    const run = await playService(workload, { timeline: RESTART }, { 'model.mjs': model });
    run.expectFailed('linearizability');
  });

  test.each([
    [{ model: 'keyvalue', operations: { get } }, 'did you mean `key-value`?'],
    [{ model: './none.js', operations: { get } }, 'there is no script `./none.js`'],
    [{ operations: { put } }, 'without a read operation'],
    [{ operations: { get, pot: put } }, 'did you mean `put`?'],
    [{ operations: { get, put: { http: `PUT /${KEY}` } } }, `does not send \`${VALUE}\``],
    [{ operations: { get: { http: `GET /${field('kye')}` } } }, 'did you mean `key`?'],
    [{ operations: { get: { http: `/${KEY}` } } }, 'needs either a request or a command'],
    [{ model: 'register', operations: { read: get } }, 'its model has none'],
  ])("a Node program's workload rejects %j", async (workload, message) => {
    await expect(playService(workload)).rejects.toThrow(message);
  });
});

describe('plugin workloads', () => {
  function playWorkload(model: string, main: string) {
    const plugin = `export default { name: 'own', summary: 'Records', workloads: { calls: {
      summary: 'Calls', options: {}, example: {}, model: ${model},
      async main(sys, _, operations) {
        const call = (client, input) => operations.begin(input.op, undefined, { client, input });
        ${main}
      } } } }`;
    const plugins = [join(project({ 'own.mjs': plugin }), 'own.mjs')];
    const workloads = { users: { workload: 'own/calls', host: 'm1' } };
    return play({ cluster: { plugins, hosts: ['m1'] }, workloads, timeline: [{ wait: '1s' }] });
  }

  test("a plugin's workload counts as verified once its history is linearizable, unless it gave up", async () => {
    const main = `call(1, { op: 'write', value: 1 }).acknowledged(); call(1, { op: 'read' }).acknowledged(1);
      await operations.stopped`;
    const lost = async (end: string) =>
      (await playWorkload(`'register'`, `${main}; ${end}`)).result.workloads[0]!.measures.lost;
    expect(await lost('return')).toMatchObject({ value: 0 });
    expect(await lost('return 1')).toBeUndefined();
  });

  test("a plugin's workload preserves the order of a client's zero-duration operations", async () => {
    const main = `call(1, { op: 'add' }).acknowledged(); call(1, { op: 'read' }).acknowledged(0)`;
    (await playWorkload(`'counter'`, main)).expectFailed('linearizability');
  });

  test("a plugin's workload does not pass if the search exhausts its budget", async () => {
    // Long states use the budget up in few steps.
    const model = `{ init: () => 'x'.repeat(2e5), step: (state, { op }) => op === 'read' ? undefined : state + op }`;
    const main = `for (let client = 0; client < 9; client++) call(client, { op: 'add ' + client }).acknowledged();
      call(9, { op: 'read' }).acknowledged(0)`;
    const { result } = await playWorkload(model, main);
    expect([result.passed, result.failure?.kind]).toEqual([false, 'history/undecided']);
  });

  test.each([
    [
      'no-write',
      `call(1, { op: 'write', value: 1 }).failed('405'); call(1, { op: 'read' }).acknowledged(null)`,
    ],
    [
      'no-read',
      `call(1, { op: 'write', value: 1 }).acknowledged(); call(1, { op: 'read' }).unknown('late')`,
    ],
  ])(
    "a plugin's workload does not pass with %s, and does not report `lost`",
    async (missing, main) => {
      const { result } = await playWorkload(`'register'`, `${main}; operations.verified(0)`);
      expect([result.passed, result.failure?.kind]).toEqual([false, `history/${missing}`]);
      expect(result.workloads[0]!.measures.lost).toBeUndefined();
    },
  );

  test("a plugin's workload fails if a read finds `undefined` after a write", async () => {
    const main = `call(1, { op: 'write', value: 1 }).acknowledged(); call(1, { op: 'read' }).acknowledged(undefined)`;
    (await playWorkload(`'register'`, main)).expectFailed('linearizability');
  });

  test("a plugin's workload fails with the error that its model throws", async () => {
    const { result } = await playWorkload(`'register'`, `call(1, { op: 'get' }).acknowledged(1)`);
    expect(result.failure?.message).toContain('the model has no operation `get`');
  });
});
