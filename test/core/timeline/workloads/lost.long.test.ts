/** `lost` and other metrics are measured or unknown, and never assumed without a note. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../../../core/result/result.ts';
import { project, scenarioOf } from '../../../plugins/node/support.ts';
import { play } from '../../../support/play.ts';

const FILES = {
  'counter.js': `let sum = 0;
require('http').createServer(({ method }, response) => {
  if (method === 'PUT' && process.env.READ_ONLY) response.statusCode = 503;
  else if (method === 'PUT') sum++;
  response.end(String(sum));
}).listen(80);`,
  'store.js': `const values = {};
require('http').createServer((request, response) => {
  request.on('data', (value) => (values[request.url] = value));
  request.on('end', () => response.end(values[request.url]));
}).listen(80);`,
  'model.js': `module.exports = {
  init: () => 0,
  step(sum, { op }, output) {
    const next = op === 'add' ? sum + 1 : sum;
    return output === undefined || output === next ? next : undefined;
  },
};`,
};
const RESTART = [
  { fault: 'restart', process: 'App' },
  { expect: { cluster: 'whole' }, within: '5s' },
];

const notesOf = ({ vacuous }: ScenarioResult) => vacuous.filter(({ code }) => code);

async function playCounter(model: string, steps: readonly object[], env = {}, more = {}) {
  const directory = project(FILES);
  const operations = { read: { http: 'GET /' }, add: { http: 'PUT /', failed: 503 } };
  const workload = { model: model.endsWith('.js') ? join(directory, model) : model, operations };
  const program = { script: join(directory, 'counter.js'), http: 80, env, workload };
  const run = await play({
    ...scenarioOf(program, [{ wait: '8s' }, ...steps], ['m1']),
    workloads: { users: { workload: 'node/clients', host: ['m1', 'm2'] } },
    eventually: { measure: 'users.lost', is: 0 },
    ...more,
  });
  const { result } = run;
  const verified = run.events('workload/verified').map(({ data }) => data.lost);
  const lost = result.workloads[0]!.measures.lost?.value;
  return { ...result, lost, verified, hasCheckPassed: result.steps.at(-1)!.passed };
}

test.each(['counter', 'model.js'])('with %s, a correct service has lost nothing', async (model) => {
  const eventually = [
    { measure: 'users.lost', is: 0 },
    { event: 'workload/verified', host: 'm2', lost: 0 },
    { event: 'workload/verified', times: 2 },
  ];
  expect(await playCounter(model, [], {}, { eventually })).toMatchObject({
    passed: true,
    lost: 0,
    verified: [0, 0],
  });
});

test('the additions that a restart has forgotten are counted', async () => {
  const { lost, hasCheckPassed, failure } = await playCounter('counter', RESTART);
  expect(lost).toBeGreaterThan(10);
  expect([hasCheckPassed, failure?.by]).toEqual([false, 'linearizability']);
});

test('with a custom model, the number is unknown, and the history still meets `fails`', async () => {
  const fails = { by: 'linearizability' };
  const result = await playCounter('model.js', RESTART, {}, { fails });
  expect(result).toMatchObject({ passed: true, lost: undefined, hasCheckPassed: false });
});

test('a history without a write fails as such, and not as an unknown metric', async () => {
  const { lost, failure } = await playCounter('counter', [], { READ_ONLY: 1 });
  expect([lost, failure?.kind]).toEqual([undefined, 'history/no-write']);
});

test.each([
  ['zookeeper/sessions', [], 'informs'],
  ['zookeeper/idle', [], 'informs'],
  ['zookeeper/sessions', [{ invariant: 'zookeeper/*', because: 'a test' }], 'doubts'],
])('%s reports no `lost`, and a check of it gets a note', async (workload, without, expected) => {
  const { result } = await play({
    cluster: { hosts: { z1: { roles: 'QuorumPeerMain' } } },
    workloads: { users: { workload, host: 'z1' } },
    timeline: [{ wait: '1s' }],
    eventually: { measure: 'users.lost', is: 0 },
    ...(without.length > 0 && { without }),
  });
  expect(result.workloads[0]!.measures.lost).toBeUndefined();
  expect([result.passed, notesOf(result).map(({ effect }) => effect)]).toEqual([true, [expected]]);
});

test.each([
  [{ eventually: { not: { measure: 'users.lost', is: 'at least 1' } } }, 'check/no-operations'],
  [{ never: { measure: 'users.lost', is: 'at least 1' } }, 'check/no-operations'],
  [{ timeline: [{ wait: '1s' }, { expect: { measure: 'users.lost', is: 0 } }] }, undefined],
])('%j does not pass silently on such a workload', async (checks, code) => {
  const { result } = await play({
    cluster: { hosts: { z1: { roles: 'QuorumPeerMain' } } },
    workloads: { users: { workload: 'zookeeper/sessions', host: 'z1' } },
    timeline: [{ wait: '1s' }],
    ...checks,
  });
  expect(result.passed).toBe(code !== undefined);
  if (code) expect(result.vacuous.map((note) => note.code)).toContain(code);
});

test('a saved finding keeps passing with such a check', async () => {
  const text = `# Found by \`quorate explore\` (format 2), in storm 1.
cluster: { hosts: { z1: { roles: QuorumPeerMain } } }
without: { invariant: zookeeper/agreement, because: a test }
workloads: { users: { workload: zookeeper/sessions, host: z1 } }
timeline: [{ wait: 1s }]
eventually: { measure: users.lost, is: 0 }
`;
  (await play(text, { strict: true })).expectPassed();
});

test('a limit on a metric that never had a value gets a note', async () => {
  const { result } = await play({
    cluster: { plugins: ['zookeeper', 'recipes'], hosts: { z1: { roles: 'QuorumPeerMain' } } },
    timeline: [{ wait: '1s' }],
    always: { measure: 'recipes.messages-per-release', is: 'at most 5' },
  });
  expect(notesOf(result).map((note) => [note.code, note.effect])).toEqual([
    ['check/no-operations', 'informs'],
  ]);
});

test.each(['kvctl del', 'sh ./delete.sh', 'kvctl del | grep', 'figlet deleting; false'])(
  'the operation `%s`, which can hide a loss, puts the run in doubt',
  async (run) => {
    const operations = {
      get: { http: 'GET /${{ key }}' },
      put: { http: 'PUT /${{ key }}', body: '${{ value }}' },
      delete: { run: `${run} \${{ key }}` },
    };
    const workload = { model: 'key-value', operations };
    const program = { script: join(project(FILES), 'store.js'), http: 80, workload };
    const played = await play({
      ...scenarioOf(program, [{ wait: '8s' }], ['m1']),
      workloads: { users: { workload: 'node/clients', host: 'm2' } },
    });
    played.expectPassed();
    const notes = played.result.vacuous.filter(({ code }) => code === 'check/script-incomplete');
    expect(notes.map(({ effect }) => effect)).toEqual(['doubts']);
  },
);
