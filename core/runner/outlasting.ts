/** Decides whether a run may go on for long after its verdict, instead of being replayed. */

import { areBuiltIn } from '../plugin/loading/reserved.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import { checksServing } from '../timeline/assertions/check-needs.ts';
import type { RunMode } from './modes/run-mode.ts';

/**
 * A user's plugin would print, and change its state, long after the end. The clients that confirm `cluster: serving`
 * need replays anyway.
 */
export function mayOutlastVerdict(scenario: ScenarioModel, { isReplayable }: RunMode): boolean {
  return isReplayable && areBuiltIn(scenario.cluster.plugins) && !checksServing(scenario);
}
