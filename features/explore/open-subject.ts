/** Prepares a user's scenario for storms: runs it without one, and keeps the checks that pass. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { LoadedScenario } from '../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import { type Diagnostic, diagnostic } from '../trials/diagnostic.ts';
import { requireFirstScenario, type TrialRunner } from '../trials/runner.ts';
import { measuresThatMustBeZero } from '../trials/services.ts';
import { buildSubject } from './build-subject.ts';
import { withOwnService } from './own-service.ts';
import { requireRunningCluster } from './real/subject.ts';
import { stormToScenario } from './storm/scenario.ts';
import { type BaseStorm, createWaitAction, HEAL_EVERYTHING_ACTION } from './storm/storm.ts';
import type { ScenarioUnderTest } from './subject.ts';

const OBSERVED_MS = 10_000;

/** Runs the scenario once without a storm, to find the checks that pass. `index` is its index in the file's matrix. */
export async function prepareScenarioUnderTest(
  loaded: LoadedScenario,
  index: number,
  runner: TrialRunner,
  vary: boolean,
): Promise<ScenarioUnderTest> {
  const subject = await observeSubject(loaded, index, runner, vary);
  if (subject.kinds.length === 0)
    throw new QuorateError('explore/nothing-to-strike', { path: loaded.model.file });
  return subject;
}

/**
 * Builds the subject (the scenario under test), runs it without a storm, and rebuilds it with that run's coverage,
 * which refines the targets of faults.
 *
 * A scenario without workloads gets default clients. If its timeline then fails, it is rerun without them, and they
 * stay disabled only if that run passes.
 */
async function observeSubject(
  loaded: LoadedScenario,
  index: number,
  runner: TrialRunner,
  vary: boolean,
): Promise<ScenarioUnderTest> {
  const runWithoutStorm = async (addsWorkloads: boolean) => {
    const subject = await buildSubject(loaded, index, runner, { vary, addsWorkloads });
    const base = subject.baseStorm(new RandomStream(0, 'calm'));

    // With real processes this run is judged too, so the faults of the user's timeline must end.
    const isHealed = subject.isReal && loaded.model.timeline.length > 0;
    const healing = isHealed ? [HEAL_EVERYTHING_ACTION] : [];
    const actions = [...base.actions, ...healing, createWaitAction(OBSERVED_MS)];
    const storm = { ...base, actions, seed: subject.seed, skipsWaits: true };
    const { timeline, ...script } = stormToScenario(storm, subject);
    const steps = timeline.slice(0, actions.length);
    const trial = { ...script, timeline: steps, sometimes: { cluster: 'whole' } };
    const output = await runner.run(
      requireFirstScenario(await runner.load(subject.written, trial)),
      { collect: { coverage: { footprints: true } } },
    );
    const { result, coverage } = output;
    if (subject.isReal) requireRunningCluster(output);

    const built = await buildSubject(loaded, index, runner, { vary, addsWorkloads, coverage });
    return { subject: { ...built, firstRuns: [{ storm, output }] }, result, coverage };
  };

  const hasOwnWorkloads = loaded.model.workloads.length > 0;
  const firstRun = await runWithoutStorm(!hasOwnWorkloads);
  // With real processes, a second run could pass by chance, and would not show that the clients are the cause.
  const mayBlameClients =
    !firstRun.result.passed &&
    !hasOwnWorkloads &&
    !firstRun.subject.isReal &&
    loaded.model.timeline.length > 0;
  if (!mayBlameClients) return withOwnService(withPassingChecks(firstRun), firstRun, runner);

  const withoutClients = await runWithoutStorm(false);
  const note = diagnostic(
    'explore/clients-disabled',
    {},
    'The timeline fails when the default clients are running, so they were disabled. Add `workloads:`.',
  );

  if (!withoutClients.result.passed) return withPassingChecks(firstRun);
  return withOwnService(withPassingChecks(withoutClients, note), withoutClients, runner);
}

/** Drops the checks that fail without a fault, since they would fail in every storm. */
function withPassingChecks(
  { subject, result }: { readonly subject: ScenarioUnderTest; readonly result: ScenarioResult },
  ...notes: Diagnostic[]
): ScenarioUnderTest {
  const { registry } = subject;
  const harms = result.workloads.flatMap(({ name, workload, measures }) => {
    const { measures: ownMeasures, countsLosses = true } =
      registry.workloads.get(workload)!.definition;
    const harmMeasures = measuresThatMustBeZero(ownMeasures);

    if (result.passed && countsLosses && !measures.lost)
      notes.push(
        diagnostic(
          'explore/unverified-workload',
          { workload: name },
          `The workload \`${name}\` does not verify its results, so data loss cannot be detected.`,
        ),
      );

    return harmMeasures.flatMap((harm) => (harm in measures ? `${name}.${harm}` : []));
  });

  for (const [name, { definition }] of registry.measures) {
    if (definition.isHarm && name in result.measures) harms.push(name);
  }

  const [wholeSighting] = result.sightings;
  const isWhole = wholeSighting?.seenMs !== undefined;
  if (result.passed && !isWhole)
    notes.push(
      diagnostic(
        'explore/daemons-not-checked',
        {},
        `Daemons are not checked after a storm, because even without a fault ${wholeSighting?.saw}.`,
      ),
    );

  if (Object.keys(subject.workloads).length === 0)
    notes.push(
      diagnostic(
        'explore/no-workload',
        {},
        'No workload is running, so nothing checks that clients are served or that data is preserved.',
      ),
    );

  const startMs = result.steps.findLast(({ setup }) => setup)?.endMs ?? 0;
  // If no workload waits for the daemons, delay the first fault until they are up.
  const isEarly = result.workloads.length === 0 && (wholeSighting?.seenMs ?? 0) > startMs;
  const baseStorm = isEarly
    ? (random: RandomStream) => afterStartup(subject.baseStorm(random))
    : subject.baseStorm;
  return { ...subject, harms, isWhole, baseStorm, notes: [...subject.notes, ...notes] };
}

function afterStartup(storm: BaseStorm): BaseStorm {
  const step = { expect: { cluster: 'whole' }, within: '1m' };
  return storm.actions.length > 0 ? storm : { ...storm, actions: [{ step, isOwn: true }] };
}
