/** Whether a fault reaches real processes is judged by its effects, whoever declares it and wherever they run. */

import { expect, test } from 'vitest';
import { definePlugin, type FaultWorld } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';
import { UNISOLATED } from '../support.ts';

const TRAFFIC = 'check/member-traffic';
const DISK = 'check/real-disk';

type Begin = (world: FaultWorld) => void;

/** Returns the code and the effect of each note about a missed effect. */
async function notesOf(timeline: readonly object[], begin: Begin = () => {}) {
  const harm = { summary: 'Harms', options: {}, example: { fault: 'harm' }, begin };
  const plugins = [definePlugin({ name: 'own', summary: 'Has a fault', faults: { harm } })];
  const cluster = {
    ...UNISOLATED,
    programs: {
      Member: { command: 'echo is up; sleep 600', states: { up: 'is up' } },
      Client: { command: 'true' },
    },
    hosts: { 's[1:2]': { roles: 'Member' }, c1: {} },
  };
  const { result } = await play({ cluster, timeline }, { allowCommands: true, plugins });
  expect(result.failure).toBeUndefined();
  return result.vacuous
    .filter(({ code }) => code === TRAFFIC || code === DISK)
    .flatMap((note) => [note.code, note.effect]);
}

test.each<[string, string, (world: FaultWorld, host: string) => void]>([
  [
    'a link',
    TRAFFIC,
    (world, host) => world.link({ id: 'a', from: ['s1'], to: [host], ports: [], cut: true }),
  ],
  ['a name', TRAFFIC, (world, host) => world.setResolvable(host, false)],
  ['a clock', DISK, (world, host) => world.clock(host, { offsetMs: 1_000 })],
  ['the power', DISK, (world, host) => world.power(host, false)],
])("a plugin's fault of %s is noted only if it misses a member", async (_, code, harm) => {
  const timeline = [{ fault: 'own/harm' }];
  expect(await notesOf(timeline, (world) => harm(world, 's2'))).toEqual([code, 'doubts']);
  expect(await notesOf(timeline, (world) => harm(world, 'c1'))).toEqual([]);
});

const CUT = { fault: 'partition', between: ['c1', 's1'] };
const CLIENT = { host: 'c1', run: 'Client' };

test.each([
  ['starts during a partition', [CUT, CLIENT], [TRAFFIC, 'doubts']],
  ['is running already', [{ host: 'c1', run: 'Member & sleep 0.2' }, CUT], [TRAFFIC, 'doubts']],
  ['ignores a full disk', [{ fault: 'disk', host: 'c1', is: 'full' }, CLIENT], [DISK, 'doubts']],
  ['runs only before and after the fault', [CLIENT, CUT, { heal: 'all' }, CLIENT], []],
])('a real command that %s', async (_, timeline, notes) => {
  expect(await notesOf(timeline)).toEqual(notes);
});

test('a built-in fault between members is in doubt too', async () => {
  expect(await notesOf([{ ...CUT, between: ['s1', 'rest'] }, CLIENT])).toEqual([TRAFFIC, 'doubts']);
});

test.each([
  ['s2', [DISK, 'doubts']],
  ['c1', []],
])('a fencing command that powers off %s is noted with %j', async (host, notes) => {
  expect(await notesOf([{ host: 's1', run: `quorate-cut-power ${host}` }])).toEqual(notes);
});
