/** The parts of a run that a watch reads. */

import type { RunContext } from '../../run-context.ts';
import type { FaultState } from '../../view/fault-state.ts';
import type { ViewSources } from '../../view/step-view.ts';
import type { ActionLog } from '../action-log.ts';

export interface WatchContext extends RunContext {
  readonly actions: ActionLog;
  readonly faultState: FaultState;
  /** The faults that are still waiting for their trigger, by id. */
  readonly armed: ReadonlyMap<string, unknown>;
  readonly viewSources: ViewSources;
}
