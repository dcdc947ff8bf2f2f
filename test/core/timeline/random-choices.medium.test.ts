/** A random choice is drawn anew each time that its step runs. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { project } from '../../plugins/node/support.ts';
import { play } from '../../support/play.ts';

const ROUNDS = 12;
const CLUSTER = { hosts: { 'z[1:3]': { roles: 'QuorumPeerMain' } } };
const LET = { let: { victim: 'any QuorumPeerMain' } };
const ON_VICTIM = { host: 'victim', run: 'hostname' };
const ON_ANY = { host: 'any QuorumPeerMain', run: 'hostname' };

const loop = (...steps: object[]) => [{ repeat: ROUNDS, steps }];

async function hostsOf(scenario: object, seed = 1): Promise<string[]> {
  const run = await play({ cluster: CLUSTER, timeline: [{ wait: '1ms' }], ...scenario }, { seed });
  run.expectPassed();
  return run.result.steps.flatMap(({ setup, commands }) =>
    setup ? [] : commands.map(({ host }) => host),
  );
}

test.each([
  ['`let` in a loop', { timeline: loop(LET, ON_VICTIM) }],
  ['`let` in a nested group', { timeline: loop({ parallel: [{ steps: [LET, ON_VICTIM] }] }) }],
  ['a terminal on a bound host', { timeline: loop(LET, { ...ON_VICTIM, terminal: 'alice' }) }],
  ['a terminal on any host', { timeline: loop({ ...ON_ANY, terminal: 'alice' }) }],
  ['`host` under `eventually`', { eventually: loop(ON_ANY) }],
  [
    '`choose` under `eventually`',
    {
      eventually: loop({
        choose: 1,
        steps: ['z1', 'z2', 'z3'].map((host) => ({ ...ON_ANY, host })),
      }),
    },
  ],
])('%s reaches every host', async (_, scenario) => {
  expect(new Set(await hostsOf(scenario)).size).toBe(3);
});

test('a shared file draws anew each time that it is used', async () => {
  const directory = project({ 'one.yaml': JSON.stringify({ steps: [LET, ON_VICTIM] }) });
  const timeline = Array.from({ length: ROUNDS }, () => ({ use: join(directory, 'one.yaml') }));
  expect(new Set(await hostsOf({ timeline })).size).toBe(3);
});

test('two bindings of one name in a loop do not follow each other', async () => {
  const hosts = await hostsOf({ timeline: loop(LET, ON_VICTIM, LET, ON_VICTIM) });
  const [first, second] = [0, 1].map((at) => hosts.filter((_, index) => index % 2 === at));
  expect(first).not.toEqual(second);
});

test.each([1, 2, 3])('with seed %i, other steps do not change a first choice', async (seed) => {
  const [alone] = await hostsOf({ timeline: [LET, ON_VICTIM] }, seed);
  const hosts = await hostsOf({ timeline: [...loop(LET, ON_VICTIM), LET, ON_VICTIM] }, seed);
  expect([hosts[0], hosts.at(-1)]).toEqual([alone, alone]);
});

test('a terminal that was opened on the leader stays there', async () => {
  const steps = [
    { host: 'leader QuorumPeerMain', terminal: 'alice', run: 'hostname' },
    { fault: 'kill', process: 'leader QuorumPeerMain', 'if possible': true },
    { wait: '10s' },
  ];
  const [first, second] = await hostsOf({ timeline: [{ repeat: 2, steps }] });
  expect(second).toBe(first);
});
