/** The storms in which many hosts lose power at once. */

import { expect, test } from 'vitest';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { drawBlackout } from '../../../../features/explore/storm/blackout.ts';

test('a blackout hits all hosts that may fail, or a majority of one role, right after an answer', () => {
  const replicas = ['m1', 'm2', 'm3'];
  const role = {
    role: 'Store',
    hosts: replicas,
    states: [],
    settledStates: [],
    leads: undefined,
    hasOneLeader: true,
  };
  const hosts = [...replicas, 'm4'];
  const targets = { everyHost: [...hosts, 'client'], ports: [], hosts, roles: [role] };
  const victims = new Set<string>();
  for (let seed = 1; seed <= 100; seed++) {
    const [wait, fault] = drawBlackout(targets, true, new RandomStream(seed, 'blackout'));
    expect(wait!.step.wait).toMatchObject({ end: 'acknowledged' });
    victims.add(`${fault!.step.host}`);
  }
  expect([...victims].sort()).toEqual(['m1,m2', 'm1,m2,m3,m4', 'm1,m3', 'm2,m3']);
});
