/**
 * Runs a scenario with the replays that its verdict needs. A plugin object cannot be loaded afresh, so replays use
 * copies of it, and a spy sees only the reported run. Copies count only if they produce the trace of that run.
 */

import { msg } from '../../core/base/errors/message.ts';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { PluginSource } from '../../core/plugin/loading/loader.ts';
import type { ClientFindings } from '../../core/runner/clients/confirmation.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import { SILENT } from '../../core/runner/plugin-console.ts';
import { type Replayer, replayOptions } from '../../core/runner/replay/replay.ts';
import type { RunReport } from '../../core/runner/run.ts';
import { isExplainedSeed } from '../../core/runner/verdict/decisive-syncs.ts';
import { preparedForLevel, settleNotes } from '../../core/runner/verdict/verdict.ts';
import { type DecidingSettings, isSweep } from '../../core/scenario/deciding-settings.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import { leaves } from '../../core/scenario/step-parts.ts';
import { collectChecks, pluginPartOf } from '../../core/timeline/assertions/check-needs.ts';
import { copiedPluginSource, isCopiedForReplays } from './object-plugins.ts';

export type RunVariant = Pick<
  RunOptions,
  'plugins' | 'ofSweep' | 'collect' | 'replays' | 'clientFindings' | 'silentUntilUs'
>;

export interface RunPlan {
  readonly scenario: ScenarioModel;
  readonly seed: number;
  readonly settings: DecidingSettings;
  readonly objects: readonly PluginDefinition[];
  /** Provides the objects themselves. */
  readonly plugins: PluginSource;
  run(scenario: ScenarioModel, variant: RunVariant): Promise<RunReport>;
}

type Run = (variant: RunVariant) => Promise<RunReport>;

interface ReportedRun {
  readonly report: RunReport;
  /** Returns plugins with which the run can be replayed. */
  findReplayable(): Promise<PluginSource>;
}

const COLLECTED = { trace: true, calls: { isUnmasked: true } } as const;
const NO_FINDINGS: ClientFindings = { changes: [], notes: [] };

/** @throws QuorateError plugin/not-repeatable */
export async function runAndSettle(plan: RunPlan): Promise<RunReport> {
  const { scenario, seed, settings } = plan;
  const { report, findReplayable } = await runReported(plan);
  let plugins: PluginSource | undefined;
  const replay: Replayer = async (request) => {
    plugins ??= await findReplayable();
    return (await plan.run(scenario, { ...replayOptions(seed, request), plugins })).result;
  };
  const circumstances = {
    strictLevel: settings.strictLevel,
    isSweep: isSweep(settings),
    // A note is not worth the risk that a plugin object cannot be replayed.
    isExplained: plan.objects.length === 0 && isExplainedSeed(seed, settings.seeds),
    replay,
  };
  return { ...report, result: await settleNotes(report.result, scenario, circumstances) };
}

function runReported(plan: RunPlan): Promise<ReportedRun> {
  const { scenario, settings, objects, plugins } = plan;
  const { strictLevel } = settings;
  const run: Run = (variant) =>
    plan.run(preparedForLevel(scenario, strictLevel), { ...variant, ofSweep: isSweep(settings) });
  const usesCopies =
    objects.some(isCopiedForReplays) && commandPrograms(scenario.cluster).length === 0;
  if (usesCopies && checksServing(scenario))
    return runCopiesFirst(run, plugins, copiedPluginSource(objects));
  if (usesCopies && strictLevel !== undefined)
    return runOriginalsFirst(run, plugins, copiedPluginSource(objects));
  return runWithoutCopies(run, plugins);
}

async function runWithoutCopies(run: Run, plugins: PluginSource): Promise<ReportedRun> {
  const report = await run({ plugins, collect: COLLECTED });
  return { report, findReplayable: async () => plugins };
}

/** Most strict runs need no replay, so the copies are tested only on demand. */
async function runOriginalsFirst(
  run: Run,
  originals: PluginSource,
  copies: PluginSource,
): Promise<ReportedRun> {
  const report = await run({ plugins: originals, collect: COLLECTED });
  const findReplayable = async () => {
    for (const plugins of [copies, originals]) {
      const again = await run({ plugins, ...SILENT });
      if (haveSameTrace(report, again)) return plugins;
    }
    throw notRepeatable();
  };
  return { report, findReplayable };
}

/** What clients find changes the course of the run, so it must be known before the originals are called. */
async function runCopiesFirst(
  run: Run,
  originals: PluginSource,
  copies: PluginSource,
): Promise<ReportedRun> {
  const findReplayable = async () => copies;
  const copied = await run({ plugins: copies, collect: COLLECTED, ...SILENT });
  if (hasTimedOut(copied)) return { report: copied, findReplayable };
  const { clientFindings = NO_FINDINGS } = copied;
  const report = await run({ plugins: originals, clientFindings, collect: COLLECTED });
  if (hasTimedOut(report) || haveSameTrace(report, copied)) return { report, findReplayable };

  // The originals can replace unfaithful copies, unless either has left state behind that changes the next run.
  const isRepeatable =
    haveSameTrace(copied, await run({ plugins: copies, clientFindings, ...SILENT })) &&
    haveSameTrace(report, await run({ plugins: originals, clientFindings, ...SILENT }));
  if (!isRepeatable) throw notRepeatable();
  return runWithoutCopies(run, originals);
}

function checksServing(scenario: ScenarioModel): boolean {
  return leaves(collectChecks(scenario)).some((check) => pluginPartOf(check) === 'writes');
}

function haveSameTrace(first: RunReport, second: RunReport): boolean {
  return first.result.traceHash === second.result.traceHash;
}

function hasTimedOut({ result }: RunReport): boolean {
  return result.failure?.kind === 'executor/timed-out';
}

function notRepeatable(): QuorateError {
  const why = msg`[plugin-object-keeps-state] a plugin passed as an object depends on state that cannot be copied`;
  return new QuorateError('plugin/not-repeatable', { why });
}
