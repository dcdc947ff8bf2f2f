/** Which runs of real programs get isolated disks. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import {
  stormsNeedDisks,
  withDisksOnDemand,
} from '../../../../features/services/faults/disks-on-demand.ts';

async function hasDisks(step: object, more: object = {}): Promise<boolean> {
  const cluster = {
    programs: { Member: { command: 'sleep 600' } },
    hosts: { s1: { roles: 'Member' }, z1: { roles: 'QuorumPeerMain' }, c1: {} },
    ...more,
  };
  const timeline = [{ let: { old: 'any Member' } }, step];
  const texts = new Map([['s.yaml', JSON.stringify({ cluster, timeline })]]);
  const { scenarios, problems } = await loadScenarios(['s.yaml'], { texts });
  expect(problems).toEqual([]);
  return withDisksOnDemand(scenarios[0]!).cluster.disk.isolated === true;
}

const KILL = { fault: 'kill', process: 'Member' };
const POWER_OFF = { fault: 'power-off', host: 's1' };

test.each([
  POWER_OFF,
  { fault: 'replace', host: 'each Member' },
  { fault: 'disk', host: 's1', is: 'full' },
  { ...POWER_OFF, host: 'old' },
  { ...KILL, after: { call: 'fsync' } },
  { fault: 'reboot', host: 'old', before: { call: 'unlink' } },
  { ...POWER_OFF, host: ['z1', 'c1'] },
  { repeat: 2, steps: [{ choose: 1, steps: [KILL, POWER_OFF] }] },
])('%j needs them', async (step) => {
  expect(await hasDisks(step)).toBe(true);
});

test.each([
  KILL,
  { fault: 'reboot', host: 's1' },
  { ...KILL, after: { event: 'node/printed' } },
  { fault: 'kill', process: 'QuorumPeerMain', after: { call: 'fsync' } },
  { ...POWER_OFF, synced: true },
  { ...POWER_OFF, host: 'z1' },
  { ...POWER_OFF, host: 'leader QuorumPeerMain' },
])('%j does not need them', async (step) => {
  expect(await hasDisks(step)).toBe(false);
});

test('a fault in a stage needs them', async () => {
  const stages = {
    cut: { from: 'configured', steps: [POWER_OFF] },
    running: { from: 'cut', steps: [{ heal: 'all' }] },
  };
  expect(await hasDisks(KILL, { stages })).toBe(true);
});

test.each([
  [{ isolated: true }, KILL, true],
  [{ isolated: false }, POWER_OFF, false],
  [{ capacity: '10MB' }, KILL, true],
  [{ fsync: '1s' }, KILL, true],
  [{ 'file-system': 'posix' }, KILL, false],
])('with `disk: %j` and %j: %s', async (disk, step, expected) => {
  expect(await hasDisks(step, { disk })).toBe(expected);
});

test.each([
  [undefined, true],
  [{ kinds: ['kill', 'partition'] }, false],
  [{ except: ['power-off', 'replace'] }, false],
])('storms with %j need them: %s', (nemesis, expected) => {
  expect(stormsNeedDisks(nemesis)).toBe(expected);
});
