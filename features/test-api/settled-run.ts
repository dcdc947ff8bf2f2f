/** Runs a scenario with the replays that its verdict needs. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { replayOptions } from '../../core/runner/replay/replay.ts';
import { isExplainedSeed } from '../../core/runner/verdict/decisive-syncs.ts';
import { preparedForVerdict, settleNotes } from '../../core/runner/verdict/verdict.ts';
import { type DecidingSettings, isSweep } from '../../core/scenario/deciding-settings.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import { checksServing } from '../../core/timeline/assertions/check-needs.ts';
import type { RunReport } from '../run/run.ts';
import type { GivenPlugins } from './object-plugins.ts';
import {
  COLLECTED,
  finished,
  type RunVariant,
  reproduce,
  type Simulations,
  settleVerified,
  TimedOut,
} from './repeats.ts';

export interface RunPlan {
  readonly scenario: ScenarioModel;
  readonly seed: number;
  readonly settings: DecidingSettings;
  readonly isInTest: boolean;
  readonly plugins: GivenPlugins;
  run(scenario: ScenarioModel, variant: RunVariant): Promise<RunReport>;
}

/**
 * Replays are needed to probe clients and to watch checks. A plugin that the test has passed in may keep state
 * between simulations, so its replays must be verified. A run with real processes cannot be replayed.
 * @throws QuorateError plugin/not-repeatable or plugin/needs-factory
 */
export async function runAndSettle(plan: RunPlan): Promise<RunReport> {
  const { scenario, settings, plugins: given } = plan;
  const simulations = simulationsOf(plan);
  const hasClients = checksServing(scenario);
  const needsVerifying =
    given.definitions.length > 0 &&
    (hasClients || settings.isStrict) &&
    commandPrograms(scenario.cluster).length === 0;

  try {
    if (needsVerifying && given.objects.length > 0)
      return await runWithoutReplays(simulations, given, hasClients);

    const plugins = given.source();
    const report = await simulations.run({ plugins, collect: COLLECTED });
    if (!needsVerifying)
      return await simulations.settle(report, (request) => simulations.replay(request, plugins));

    // Client probes run in replays, so the plugins must be repeatable for them too.
    if (finished(report).clientObservations) await reproduce(simulations, report, plugins);
    return await settleVerified(simulations, report, plugins);
  } catch (error) {
    if (error instanceof TimedOut) return error.report;
    throw error;
  }
}

/**
 * Runs plugin objects, which cannot be created again, as long as the verdict needs no second simulation.
 * @throws QuorateError plugin/needs-factory
 */
async function runWithoutReplays(
  simulations: Simulations,
  given: GivenPlugins,
  hasClients: boolean,
): Promise<RunReport> {
  const names = formatList(given.objects.map(({ name }) => name));
  const needsFactory = () => new QuorateError('plugin/needs-factory', { names });
  // The clients that confirm `cluster: serving` run in replays.
  if (hasClients) throw needsFactory();

  const report = await simulations.run({ plugins: given.source(), collect: COLLECTED });
  return simulations.settle(report, () => Promise.reject(needsFactory()));
}

function simulationsOf({
  scenario,
  seed,
  settings,
  isInTest,
  plugins: given,
  run,
}: RunPlan): Simulations {
  const { isStrict } = settings;
  return {
    run: (variant) =>
      run(preparedForVerdict(scenario, isStrict), { ...variant, ofSweep: isSweep(settings) }),
    replay: (request, plugins) => run(scenario, { ...replayOptions(seed, request), plugins }),
    async settle(report, replay) {
      const result = await settleNotes(report.result, scenario, {
        isStrict,
        isInTest,
        isSweep: isSweep(settings),
        // A note is not worth the risk that a test's plugin cannot be replayed.
        isExplained: given.definitions.length === 0 && isExplainedSeed(seed, settings.seeds),
        replay: async (request) => (await replay(request)).result,
      });
      return { ...report, result };
    },
  };
}
