/**
 * The storms of `quorate explore` on an HA HDFS with short periods, with more audits than users get: the
 * journals agree, the standby reads on, and all blocks have their replicas again.
 */

import { resolve } from 'node:path';
import { IMPORT_SOURCE } from '../../../../core/plugin/loading/loader.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../../../core/scenario/model.ts';
import type { LoadedScenario } from '../../../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import { stormToScenario } from '../../../../features/explore/storm/scenario.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import type { ScenarioUnderTest } from '../../../../features/explore/subject.ts';
import { buildStormCluster } from '../../../../features/explore/trial.ts';
import type { RunPool, RunRequest } from '../../../../features/run/pool/run-pool.ts';
import { requireFirstScenario, TrialRunner } from '../../../../features/trials/runner.ts';
import { INLINE, play } from '../../../support/ways.ts';

const AUDITS = [
  { host: 'c1', run: 'hdfs dfsadmin -rollEdits', as: 'roll' },
  {
    expect: [
      { 'hdfs-test/segments': 'each JournalNode' },
      { event: 'hdfs-ha/edits-applied', host: 'standby NameNode', since: 'roll' },
    ],
  },
  {
    host: 'c1',
    run: 'hdfs fsck /',
    expect: { contains: 'Under-replicated blocks:\t0' },
    every: '5s',
  },
];

const inThisThread = {
  plugins: IMPORT_SOURCE,
  run: ({ scenario, options }: RunRequest) =>
    play(scenario, options.seed, { ...INLINE, ...options }),
};
const runner = new TrialRunner(inThisThread as unknown as RunPool, 'findings');
let opened: Promise<ScenarioUnderTest> | undefined;

async function open(): Promise<ScenarioUnderTest> {
  const { loaded } = await loadScenarios([resolve('test/plugins/hdfs-ha/nemesis/storms.yaml')]);
  const subject = await prepareScenarioUnderTest(loaded[0] as LoadedScenario, 0, runner, false);
  // Fencing that always succeeds allows these.
  const harms = subject.harms.filter((name) => name !== 'hdfs-ha.stale-reads');
  return { ...subject, harms, audits: AUDITS };
}

/** The scenario of a seed; the same for the same seed. */
export async function torment(seed: number): Promise<ScenarioModel> {
  opened ??= open();
  const subject = await opened;
  const storm = new StormGenerator(subject).next(new RandomStream(seed, 'hdfs-nemesis'), false);
  return requireFirstScenario(
    await runner.load(buildStormCluster(storm, subject, false), stormToScenario(storm, subject)),
  );
}
