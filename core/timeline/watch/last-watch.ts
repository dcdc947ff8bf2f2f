/**
 * Finds the experiment that a run can make itself, by going on after its overtime.
 *
 * A replay that stops the timeline after its last action repeats the whole run, and then leaves the cluster to itself.
 * So does the run, if it just goes on. The result may stand in for that of the replay only if the two cannot differ:
 * no workload has been stopped, no monitor has been closed, and the run has recorded all that the replay would.
 */

import { allSteps, type ScenarioModel } from '../../scenario/model.ts';
import { monitoredChecks } from '../../scenario/monitors.ts';
import type { Experiment, WatchedInReplay } from './experiment.ts';
import { judgeWatches } from './judge/judge.ts';
import { pastSince } from './judge/signals.ts';
import type { WatchRecord } from './record.ts';

export function findLastWatch(
  record: WatchRecord,
  scenario: ScenarioModel,
): Experiment | undefined {
  if (record.hasWorkloads || hasMonitors(scenario)) return undefined;

  const { watchProfile, waivers } = scenario;
  const run = { record, profile: watchProfile!, notes: [], waivers, replays: 'possible' } as const;
  const judgement = judgeWatches(run, []);
  if ('notes' in judgement) return undefined;

  return judgement.experiments.find(
    (experiment) =>
      repeatsWholeRun(experiment, record) &&
      experiment.checks.every((request) => isRecordedInRun(request, record)),
  );
}

function hasMonitors(scenario: ScenarioModel): boolean {
  const groups = allSteps(scenario.timeline).filter((step) => step.verb === 'steps');
  return [scenario, ...groups].some((monitors) => monitoredChecks(monitors).length > 0);
}

function repeatsWholeRun(experiment: Experiment, { actions }: WatchRecord): boolean {
  const { actionCount, omitted, freezesFaultsUs, recordsPast } = experiment;
  const isVaried = omitted !== undefined || freezesFaultsUs !== undefined || recordsPast;
  return actionCount === actions.length && !isVaried;
}

/** A replay would record a final check from the end of `timeline`, which the run has done as a part of its past. */
function isRecordedInRun(
  { id, isFromTimelineEnd }: WatchedInReplay,
  { checks, timelineEnd }: WatchRecord,
): boolean {
  const check = checks.find((recorded) => recorded.id === id)!;
  if (!check.after) return false;
  if (!isFromTimelineEnd) return true;

  const isPastKnown = check.past.length > 0 && check.past[0]!.time <= timelineEnd.timeUs;
  return isPastKnown && pastSince(check, timelineEnd.timeUs).every((truth) => truth === true);
}
