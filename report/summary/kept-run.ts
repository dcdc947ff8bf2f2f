/** Says where `--keep-logs` has saved a run with real processes. */

import type { ScenarioReport } from '../reporter.ts';
import { pluralize } from '../text/units.ts';

export function describeKeptRun({ realProcesses }: ScenarioReport): string[] {
  const { logs, omitted = [] } = realProcesses ?? {};
  if (logs === undefined) return [];

  const errors = omitted.filter(({ isError }) => isError);
  if (!errors[0]) return [`the summary and the logs of this run are in ${logs}`];
  return [`${pluralize(errors.length, 'file')} could not be saved in ${logs}: ${errors[0].why}`];
}
