/** A finished run, as the page keeps it. */

import type { ScenarioLocation } from '../../core/report/web/embedded.ts';
import type { RunChart } from '../../core/scenario/chart.ts';
import type { ScenarioResult } from '../../core/scenario/result.ts';

export interface Run extends ScenarioLocation {
  readonly seed: number;
  readonly result: ScenarioResult;
  /** Undefined if the chart was dropped to save memory. Running the scenario again recreates it. */
  readonly chart: RunChart | undefined;
  /** The id of the run in the engine. Undefined for a run that is embedded in a report. */
  readonly engineId?: number;
}
