/** Scripts take the exit status 0 or 1 to mean that `--keep-logs` has saved every log and history. */

import { unwritableError } from '../../../core/base/output/write-file.ts';
import { KEPT_PATH } from '../../../features/services/run-folder/layout.ts';
import type { ReportedError, ScenarioReport } from '../../../report/reporter.ts';
import { toReportedError } from '../../output/errors.ts';

/** Returns an error for the first log or history that the run could not save. */
export function unsavedLogErrors({ realProcesses, workloads }: ScenarioReport): ReportedError[] {
  if (!realProcesses?.omitted) return [];
  const { commands = [], omitted } = realProcesses;

  const required = [
    ...commands.map(KEPT_PATH.log),
    ...workloads.map(({ name }) => KEPT_PATH.history(name)),
  ];
  const unsaved = omitted.find(({ path }) => required.includes(path));
  if (!unsaved) return [];

  // `why` is already this error's whole message.
  const { path, why } = unsaved;
  return [{ ...toReportedError(unwritableError(path, new Error(why))), message: why }];
}
