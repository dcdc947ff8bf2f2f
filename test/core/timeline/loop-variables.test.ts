/** A loop variable works wherever a `let` name does. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-loops-'));
afterAll(() => rmSync(folder, { recursive: true }));
const ON_WHO = '{ host: "${{ params.who }}", run: hostname }';
const FILES = {
  typed: `params: { who: { type: selector } }\nsteps: [${ON_WHO}]`,
  untyped: `params: { who: m1 }\nsteps: [${ON_WHO}]`,
  shadows: `params: { who: m1 }\nsteps: [{ each: { h: [m1] }, steps: [${ON_WHO}] }]`,
  forwards: 'params: { to: m1 }\nsteps: [{ use: ./typed.yaml, with: { who: "${{ params.to }}" } }]',
  prints: 'params: { word: a }\nsteps: [{ host: m1, run: "echo ${{ params.word }}" }]',
};
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, `${name}.yaml`), text);

async function outputOf(timeline: unknown[], cluster: unknown = { hosts: ['m1', 'm2', 'm3'] }) {
  const run = await play({ cluster, let: { last: 'm3' }, timeline }, { folder });
  const own = run.expectPassed().result.steps.filter(({ setup }) => !setup);
  return own.flatMap(({ commands }) => commands.map(({ output }) => output.at(-1)?.text.trim()));
}

test.each([
  { use: './typed.yaml', with: { who: 'h' } },
  { use: './typed.yaml', with: { who: ['h'] } },
  { use: './untyped.yaml', with: { who: 'h' } },
  { use: './shadows.yaml', with: { who: 'h' } },
  { use: './forwards.yaml', with: { to: 'h' } },
  { host: 'm1', run: 'echo ${{ h.host }}' },
  { steps: [{ let: { same: 'h' } }, { host: 'same', run: 'hostname' }] },
])("%j sees the current round's host", async (step) => {
  expect(await outputOf([{ each: { h: ['m2', 'last'] }, steps: [step] }])).toEqual(['m2', 'm3']);
});

test('a string that equals the name of a loop variable stays a string', async () => {
  const steps = [{ use: './prints.yaml', with: { word: 'h' } }];
  expect(await outputOf([{ each: { h: ['m2'] }, steps }])).toEqual(['h']);
});

test("a loop variable can share a role's alias, and exposes its daemon's ID", async () => {
  const steps = [{ host: 'zookeeper', run: 'echo $(hostname) ${{ zookeeper.id }}' }];
  const timeline = [
    { each: { zookeeper: 'each zookeeper' }, steps },
    { let: { zookeeper: 'm2' } },
    { host: 'zookeeper', run: 'hostname' },
  ];
  expect(await outputOf(timeline, 'quorate/zookeeper')).toEqual(['m1 1', 'm2 2', 'm3 3', 'm2']);
});

test('`count` rejects a word that is both a variable and a role', async () => {
  const loop = { each: { zookeeper: ['m1'] }, steps: [{ expect: { count: 'zookeeper', is: 1 } }] };
  await expect(outputOf([loop], 'quorate/zookeeper')).rejects.toThrow('`QuorumPeerMain`');
});

test('a loop variable whose value is its own name is an unknown host', async () => {
  const loop = { each: { h: ['h'] }, steps: [{ host: 'h', run: 'hostname' }] };
  await expect(outputOf([loop])).rejects.toThrow('language/unknown-host');
});

test('an error in a shared file names the line that passed the value', async () => {
  writeFileSync(join(folder, 'caller.yaml'), 'steps: [{ use: ./untyped.yaml, with: { who: x } }]');
  await expect(outputOf([{ use: './caller.yaml' }])).rejects.toThrow('caller.yaml:1');
});

test('`owner` accepts a loop variable', async () => {
  const timeline = [
    { host: 'm1', terminal: 'client', type: 'zkCli.sh' },
    { terminal: 'client', type: 'create -e /lock' },
    { each: { h: ['m1'] }, steps: [{ expect: { znode: '/lock', owner: 'h' } }] },
    { each: { h: ['c1'] }, steps: [{ expect: { not: { znode: '/lock', owner: 'h' } } }] },
  ];
  const cluster = { hosts: { m1: { roles: ['QuorumPeerMain'] }, c1: {} } };
  (await play({ cluster, timeline })).expectPassed();
});
