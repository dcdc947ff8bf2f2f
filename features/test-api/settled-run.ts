/** Runs a scenario with the replays that its verdict needs. */

import { SILENT } from '../../core/runner/plugin-console.ts';
import { replayOptions } from '../../core/runner/replay/replay.ts';
import type { RunReport } from '../../core/runner/run.ts';
import { isExplainedSeed } from '../../core/runner/verdict/decisive-syncs.ts';
import { preparedForLevel, settleNotes } from '../../core/runner/verdict/verdict.ts';
import { type DecidingSettings, isSweep } from '../../core/scenario/deciding-settings.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import { leaves } from '../../core/scenario/step-parts.ts';
import { collectChecks, pluginPartOf } from '../../core/timeline/assertions/check-needs.ts';
import type { GivenPlugins } from './object-plugins.ts';
import {
  areSame,
  finished,
  NO_FINDINGS,
  notRepeatable,
  Repeats,
  type Run,
  type RunVariant,
  type Simulate,
  TimedOut,
} from './repeats.ts';
import { prepareStandIns, type StandIns } from './stand-ins.ts';

export interface RunPlan {
  readonly scenario: ScenarioModel;
  readonly seed: number;
  readonly settings: DecidingSettings;
  readonly plugins: GivenPlugins;
  /** Whether a plugin that is not built in has `writes.attempt`. */
  readonly hasUserClient: boolean;
  run(scenario: ScenarioModel, variant: RunVariant): Promise<RunReport>;
}

interface ReportedRun {
  readonly report: RunReport;
  /** Calls `simulate` with plugins that can replay the run. */
  replay(simulate: Simulate): Promise<RunReport>;
}

const COLLECTED = { trace: true, calls: { isUnmasked: true } } as const;

/** @throws QuorateError plugin/not-repeatable */
export async function runAndSettle(plan: RunPlan): Promise<RunReport> {
  const { scenario, seed, settings } = plan;
  try {
    const { report, replay } = await runReported(plan);
    const result = await settleNotes(report.result, scenario, {
      strictLevel: settings.strictLevel,
      isSweep: isSweep(settings),
      // A note is not worth the risk that a test's plugin cannot be replayed.
      isExplained: plan.plugins.definitions.length === 0 && isExplainedSeed(seed, settings.seeds),
      async replay(request) {
        const options = replayOptions(seed, request);
        return (await replay((plugins) => plan.run(scenario, { ...options, plugins }))).result;
      },
    });
    return { ...report, result };
  } catch (error) {
    if (error instanceof TimedOut) return error.report;
    throw error;
  }
}

async function runReported(plan: RunPlan): Promise<ReportedRun> {
  const { scenario, settings, plugins: given } = plan;
  const { strictLevel } = settings;
  const run: Run = (variant) =>
    plan.run(preparedForLevel(scenario, strictLevel), { ...variant, ofSweep: isSweep(settings) });
  const hasClients = checksServing(scenario);
  const mayReplay =
    (hasClients || strictLevel !== undefined) && commandPrograms(scenario.cluster).length === 0;
  if (mayReplay && given.definitions.length > 0)
    return runWithStandIns(run, prepareStandIns(given, plan.hasUserClient), hasClients);
  const plugins = given.source();
  return {
    report: await run({ plugins, collect: COLLECTED }),
    replay: (simulate) => simulate(plugins),
  };
}

/**
 * The originals run exactly once. What clients find changes the course of that run: if they fail a check, the steps
 * after it must not call a spy. So a bare object's copy rehearses the run first, if it can. Otherwise, clients are asked
 * afterwards, and their run is reported if it took another course.
 */
async function runWithStandIns(
  run: Run,
  { originals, forRehearsal, forClients, forRules }: StandIns,
  hasClients: boolean,
): Promise<ReportedRun> {
  const runWithClients: Simulate = async (plugins) =>
    finished(await run({ plugins, collect: COLLECTED, ...SILENT }));
  const rehearsal = hasClients ? await forRehearsal?.attempt(runWithClients) : undefined;
  const clientFindings = rehearsal?.clientFindings ?? NO_FINDINGS;
  const first = finished(await run({ plugins: originals, clientFindings, collect: COLLECTED }));
  const repeats = new Repeats(run, first);
  const replay: ReportedRun['replay'] = (simulate) => repeats.replay(forRules, simulate);
  if (areSame(first, rehearsal)) return { report: first, replay };
  // The rehearsal may have used up state that the originals should have seen, such as the lines of a file.
  if (rehearsal && !(await repeats.reproduces(forRehearsal!, rehearsal))) throw notRepeatable();
  if (!first.clientFindings) return { report: first, replay };
  const asked = await repeats.askClients(forClients, runWithClients);
  // Only the originals' call log is sure to have their console output.
  return { report: areSame(first, asked) ? { ...first, result: asked.result } : asked, replay };
}

function checksServing(scenario: ScenarioModel): boolean {
  return leaves(collectChecks(scenario)).some((check) => pluginPartOf(check) === 'writes');
}
