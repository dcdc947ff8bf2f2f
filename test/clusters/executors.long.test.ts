/**
 * Shipped scenarios give the same trace however they are run. A scenario that passes inline shows
 * nothing new in a second mode, so each part of the simulation is compared once, with another seed.
 * `EVERY_SCENARIO=1` compares all scenarios.
 */

import { expect, test } from 'vitest';
import { MODES, type Mode } from '../support/compare.ts';
import { playScenarios } from './play-scenarios.ts';
import { scenarios } from './scenarios.ts';

const COMPARED: Readonly<Record<Mode, readonly string[]>> = {
  threads: ['hbase/regionserver-killed', 'zk-tls/clients'],
  'two hosts to a thread': ['yarn-ha/resourcemanager-killed'],
  'windows of L': ['zk-reconfig/grow'],
  'windows of L/2': ['recipes/exclusive-lock'],
  'windows of L/7': ['zk-observers/leader-killed'],
  'one heap': ['ha-hdfs/webhdfs'],
  'a second process': ['kerberos/kdc-dies', 'troubles/zk-damaged-snapshot'],
  'after another scenario': ['custom-role/two-leaders', 'yarn-ha/streaming'],
};

const firstIn = (name: string) => scenarios.find(({ file }) => file === `clusters/${name}.yaml`);

test('the compared scenarios exist', () => {
  const names = Object.values(COMPARED).flat();
  expect(names.filter((name) => !firstIn(name))).toEqual([]);
});

playScenarios(scenarios, 2, (scenario, at) => {
  if (process.env.EVERY_SCENARIO) return [MODES[at % MODES.length]!];
  const modes = MODES.filter((mode) => COMPARED[mode].some((name) => firstIn(name) === scenario));
  return modes.length > 0 ? modes : undefined;
});
