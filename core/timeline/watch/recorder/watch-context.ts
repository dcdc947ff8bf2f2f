/** The parts of a run that the recorder reads. */

import type { StepOrder } from '../../assertions/step-order.ts';
import type { RunContext } from '../../run-context.ts';
import type { BackgroundJobs } from '../../view/background-jobs.ts';
import type { ViewSources } from '../../view/step-view.ts';

export interface WatchContext extends RunContext {
  readonly stepOrder: StepOrder;
  readonly jobs: BackgroundJobs;
  /** The faults that are still waiting for their trigger, by id. */
  readonly armed: ReadonlyMap<string, { disarm(): void }>;
  readonly viewSources: ViewSources;
}
