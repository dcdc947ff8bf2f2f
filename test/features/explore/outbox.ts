/** Projects and hand-made storms for the plugin of `test/fixtures/outbox`. */

import { resolve } from 'node:path';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { prepareScenarioUnderTest } from '../../../features/explore/open-subject.ts';
import {
  createWaitAction,
  HEAL_EVERYTHING_ACTION,
  type StormAction,
} from '../../../features/explore/storm/storm.ts';
import { StormRunner } from '../../../features/explore/trial.ts';
import { explorer, runnerInThisThread } from './support.ts';

function scenario(bug: string, more = ''): string {
  return `cluster:
  plugins: [${JSON.stringify(resolve('test/fixtures/outbox/outbox.ts'))}]
  conf: { outbox.properties: { bug: "${bug}" } }
  hosts: { a: { roles: Peer }, b: { roles: Peer } }
never: { event: outbox/broke }
${more.includes('timeline:') ? '' : 'timeline: []'}
${more}`;
}

export function outboxProject(bug: string, more?: string) {
  return explorer({ 'a.yaml': scenario(bug, more) });
}

export function pause(host: string, seconds: number): StormAction[] {
  const step = { fault: 'pause', process: 'Peer', host };
  const victims = [{ hosts: [host], hitsOne: false, role: 'Peer' }];
  const fault = { kind: 'pause', step, victims, isUntimed: true };
  return [
    fault,
    createWaitAction(seconds * 1_000),
    HEAL_EVERYTHING_ACTION,
    createWaitAction(2_000),
  ];
}

/** Runs these steps against the bug `drift`. */
export async function driftTrial(...actions: StormAction[]) {
  const runner = runnerInThisThread();
  const { loaded } = await runner.read([['a.yaml', scenario('drift')]]);
  const item = loaded.find((one) => 'cluster' in one)!;
  const subject = await prepareScenarioUnderTest(item, 0, runner, false);
  const trials = new StormRunner(runner, [subject]);
  const storm = { ...subject.baseStorm(new RandomStream(1, 'test')), actions, paced: {} };
  return { trials, trial: await trials.run(storm) };
}
