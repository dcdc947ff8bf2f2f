/** Decides whether a run may go on for long after its verdict, instead of being replayed. */

import { areBuiltIn } from '../plugin/loading/reserved.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import { checksServing } from '../timeline/assertions/check-needs.ts';
import type { RunMode } from './modes/run-mode.ts';
import type { SimulationOptions } from './options.ts';

/** With a thread for each host, the watch alone would cost more than an inline replay. */
export function suitsLastWatch(
  scenario: ScenarioModel,
  { executor, replays }: SimulationOptions,
  mode: RunMode,
): boolean {
  return executor === 'inline' && !replays && mayOutlastVerdict(scenario, mode);
}

/** This wait is much shorter, so threads cost more than a replay only if they are busy. */
export function suitsLongerWait(
  scenario: ScenarioModel,
  { executor, onFailedCheck }: SimulationOptions,
  mode: RunMode,
): boolean {
  const isCheap = executor === 'inline' || scenario.workloads.length === 0;
  return onFailedCheck !== undefined && isCheap && mayOutlastVerdict(scenario, mode);
}

/**
 * A user's plugin would print, and change its state, long after the end. The clients that confirm `cluster: serving`
 * need replays anyway.
 */
function mayOutlastVerdict(scenario: ScenarioModel, { isReplayable }: RunMode): boolean {
  return isReplayable && areBuiltIn(scenario.cluster.plugins) && !checksServing(scenario);
}
