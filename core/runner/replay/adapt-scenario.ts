/** Changes the limits, the steps or the settings of a scenario for a replay. */

import type { Registry } from '../../plugin/loading/registry.ts';
import { allSteps, type ScenarioModel, type Step } from '../../scenario/model.ts';
import { LONGEST_JOB_SLEEP_US } from '../../timeline/assertions/job-disruptions.ts';
import { LONG_WATCH_US } from '../../timeline/watch/durations.ts';
import type { KeepWaiting, Reconfigure, Replay } from './replay.ts';
import { fileOfKey, withKey } from './with-key.ts';

export function adaptScenario(
  scenario: ScenarioModel,
  replay: Replay,
  registry: Registry,
): ScenarioModel {
  switch (replay.next) {
    case 'watch':
      // Leaves room for steps that take longer once an action is omitted.
      return withLongerRun(
        scenario,
        Math.max(...replay.until.checks.map(({ forUs }) => forUs)) + LONG_WATCH_US,
      );
    case 'wait':
      return keepWaiting(scenario, replay);
    case 'await-jobs':
      // Leaves room for the shorter waits before and after the longest sleep.
      return { ...withLongerRun(scenario, 2 * LONGEST_JOB_SLEEP_US), awaitsJobs: true };
    case 'reconfigure':
      return reconfigure(scenario, replay, registry);
    case 'run-clients':
    case 'pause':
      return scenario;
  }
}

function reconfigure(
  scenario: ScenarioModel,
  { keys, network, losesNothing }: Reconfigure,
  registry: Registry,
): ScenarioModel {
  let changed = scenario;
  for (const [key, value] of Object.entries(keys)) {
    const file = fileOfKey(registry, key);
    // A user's plugin may name a key that it has not declared. The replay then shows no difference.
    if (file) changed = withKey(changed, registry, { file, key, value });
  }

  const { cluster } = changed;
  const disk = losesNothing ? { ...cluster.disk, writeBack: 0 } : cluster.disk;
  return { ...changed, cluster: { ...cluster, disk, network: { ...cluster.network, ...network } } };
}

function keepWaiting(
  scenario: ScenarioModel,
  { until, within, playsToEnd }: KeepWaiting,
): ScenarioModel {
  const extend = (step: Step) => (isStepOf(until, step) ? ({ ...step, within } as Step) : step);
  if (playsToEnd) return { ...scenario, timeline: mapSteps(scenario.timeline, extend) };

  const timeline = mapSteps(timelineUpTo(scenario, until), extend);
  return { ...scenario, timeline, eventually: [], fails: undefined };
}

/** Returns the step of the scenario that has produced a result. */
export function stepOfResult(
  scenario: ScenarioModel,
  result: KeepWaiting['until'],
): Step | undefined {
  return allSteps(timelineUpTo(scenario, result)).find((step) => isStepOf(result, step));
}

/**
 * Returns the top-level steps up to the one that contains `path`: the first three for `3.2`. Returns none for a setup
 * step (`0.1`), or for a path that does not start with a number.
 */
function timelineUpTo({ timeline }: ScenarioModel, { path }: KeepWaiting['until']): Step[] {
  return timeline.slice(0, Number.parseInt(path, 10) || 0);
}

function isStepOf({ file, line, title }: KeepWaiting['until'], step: Step): boolean {
  return step.at.file === file && step.at.line === line && step.title === title;
}

/** Replaces each step that is not a group. */
function mapSteps(steps: readonly Step[], replace: (step: Step) => Step | Step[]): Step[] {
  return steps.flatMap((step) =>
    'steps' in step ? { ...step, steps: mapSteps(step.steps, replace) } : replace(step),
  );
}

function withLongerRun(scenario: ScenarioModel, extraUs: number): ScenarioModel {
  const { cluster } = scenario;
  const limits = { ...cluster.limits, time: cluster.limits.time + extraUs };
  return { ...scenario, cluster: { ...cluster, limits } };
}
