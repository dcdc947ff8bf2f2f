/** Rejects scenarios that start real processes if `--allow-commands` is missing, or if another flag conflicts. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { problem } from '../../../core/plugin/values/problem.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { mayRunCommands } from '../../flags/allow-commands.ts';
import { throwConflict } from '../../flags/conflict.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { prepareImages } from '../../prepare-images.ts';
import type { Selection } from '../../selection/selection.ts';
import { toFlagName } from './settings.ts';

/** Flags that repeat a run, which is not possible with real processes. */
const UNSUPPORTED = ['why', 'whyRuns', 'verifyDeterminism'] as const;

/** Removes the runs that may not start their real processes from the selection, and reports them as problems. */
export function checkCommands(selection: Selection, flags: RunFlags): Selection {
  const refusals = selection.runs.map((run) => refusalOf(run, flags));
  const problems = refusals.filter((refusal) => refusal !== undefined);
  return {
    ...selection,
    runs: selection.runs.filter((_, at) => refusals[at] === undefined),
    problems: [...selection.problems, ...uniqueBy(problems, (refusal) => JSON.stringify(refusal))],
  };
}

/** Checks that this machine can isolate the selected runs, and unpacks their images. If either fails, nothing runs. */
export async function prepareCommands(
  selection: Selection,
  signal: AbortSignal,
): Promise<Selection> {
  const scenarios = selection.runs
    .map(({ scenario }) => scenario)
    .filter(({ skip, cluster }) => skip === undefined && commandPrograms(cluster).length > 0);
  if (scenarios.length === 0) return selection;

  const { checkIsolationOfRuns } = await import('../../check-isolation.ts');
  const obstacles = await checkIsolationOfRuns(scenarios);
  const clusters = scenarios.map(({ cluster }) => cluster);
  const problems = obstacles.length > 0 ? obstacles : await prepareImages(clusters, signal);
  if (problems.length === 0) return selection;
  return { ...selection, runs: [], problems: [...selection.problems, ...problems] };
}

/** @throws QuorateError command-line/together, if all the runs are simulated */
export function checkKeepLogs(
  { runs }: Selection,
  { keepLogs, executor = 'threads' }: RunFlags,
): void {
  if (keepLogs === undefined || executor === 'real' || runs.length === 0) return;
  if (runs.some(({ scenario }) => commandPrograms(scenario.cluster).length > 0)) return;
  const why = 'it saves the logs of the real software';
  throwConflict('--keep-logs', `--executor ${executor}`, why, 'Add `--executor real`.');
}

function refusalOf({ scenario }: PlannedRun, flags: RunFlags): Problem | undefined {
  const [program] = commandPrograms(scenario.cluster);
  if (!program || scenario.skip !== undefined) return undefined;
  const { name, command } = program;
  const flag = UNSUPPORTED.find((key) => flags[key]);
  const conflictingFlag = flags.executor === 'real' ? '--executor real' : flag && toFlagName(flag);
  if (conflictingFlag)
    return problem('services/unsupported', { name, what: `\`${conflictingFlag}\`` }, command.at);
  return mayRunCommands(flags) ? undefined : problem('services/not-allowed', { name }, command.at);
}
