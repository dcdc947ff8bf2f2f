/** The changes that `quorate assess` proposes, on a service that is quick to run. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { project } from './project.ts';

const assess = (...words: string[]) => assessWith('{}', '--only', 'power', ...words);

const assessWith = (keys: string, ...words: string[]) => assessPlugin('tuned-desk', keys, words);

function assessPlugin(plugin: string, keys: string, words: readonly string[]) {
  const here = project({
    'cluster.yaml': `plugins: ['${resolve(`test/fixtures/plugins/${plugin}.ts`)}']
hosts: { d1: { roles: Desk }, d2: { roles: Desk } }
conf: { desk.properties: ${keys} }
`,
  });
  return here.assess('cluster.yaml', ...words);
}

test.each([
  ['90s', '15000'],
  ['40s', '10000'],
])(
  'a limit of %s gets a mild value that leaves time to spare, and no other key',
  async (limit, value) => {
    const { rows, changes, decisions, bestLimitMs, limitMs } = await assess('--limit', limit);
    expect(changes).toMatchObject([
      {
        id: 'desk/patient',
        shortens: { service: 'Desks', fault: 'd1 loses power', ms: 120_000 },
        set: [
          {
            key: 'patience',
            value,
            readers: 'clients',
            floor: { value: '10000', reason: 'Desks nap.' },
          },
        ],
        pauses: [{ role: 'Desk', before: { value: 300_000, isLowerBound: true } }],
      },
    ]);
    expect(rows[0]?.cells[0]?.modes).toMatchObject([{ id: 'desk/patient' }]);
    expect(rows[0]?.after?.cells[0]?.outageMs).toBeLessThanOrEqual(0.9 * limitMs);
    expect([decisions, bestLimitMs]).toEqual([undefined, undefined]);
  },
);

test('below the floor it names the best limit, and leaves the unsafe change to the user', async () => {
  const { rows, changes, decisions, bestLimitMs } = await assess('--limit', '8s');
  expect(changes.flatMap(({ set }) => set)).toMatchObject([{ key: 'patience' }]);
  expect(Number(changes[0]?.set[0]?.value)).toBeGreaterThanOrEqual(10_000);
  expect(rows[0]?.after?.holds).toBe(false);
  expect(bestLimitMs).toBe(20_000);
  expect(decisions).toMatchObject([
    {
      set: [{ key: 'hasty' }],
      alternative: 'Buy faster desks.',
      rows: [{ after: { holds: true } }],
    },
  ]);
});

test('an unsafe change is proposed if the user allows it', async () => {
  const { changes, decisions } = await assess('--limit', '8s', '--allow-unsafe');
  expect([changes.map(({ id }) => id), decisions]).toEqual([['desk/careful'], undefined]);
});

test('a value is raised also if every call during the fault takes most of the limit', async () => {
  const { changes } = await assessWith(
    '{ forgets: true, patience: 400000 }',
    '--only',
    'pauses',
    '--limit',
    '5m',
  );
  expect(changes).toMatchObject([{ set: [{ key: 'patience', value: '50000' }] }]);
});

test('a batch service that cannot meet its limit gets a longer one instead of harsh values', async () => {
  const found = await assessPlugin('batch-desk', '{}', ['--only', 'power', '--limit', '8s']);
  expect(found).toMatchObject({ changes: [], proposedLimitsMs: { Desks: 180_000 } });
});

test('a batch service still gets the change without which it does not recover', async () => {
  const words = ['--only', 'pauses', '--limit', '8s', '--wait', '3m'];
  const { changes, rows } = await assessPlugin('batch-desk', '{ desks: "d1,d1,d2" }', words);
  expect(changes).toMatchObject([{ set: [{ key: 'patience' }] }]);
  expect(rows[0]?.after?.cells).toMatchObject([{ needsOperator: false }]);
});
