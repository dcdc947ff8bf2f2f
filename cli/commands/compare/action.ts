/** Implements `quorate compare`: compares the selected scenarios one at a time, and prints totals. */

import type { Command } from 'commander';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { type PrepareOptions, prepareRealRuns } from '../../../features/apache/prepare.ts';
import { checkOutcomePath } from '../../../features/compare/saved.ts';
import {
  type FormerCluster,
  findFormerScenario,
  formerClusterTexts,
} from '../../../features/compare/upgrade/legacy-clusters.ts';
import type { LoadOptions } from '../../../features/project/load-project.ts';
import { loadProject } from '../../../features/project/load-project.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { SIGNAL_EXIT, USAGE_EXIT } from '../../../report/exit-code.ts';
import { maskOfFiles } from '../../../report/redaction/secret-mask.ts';
import { prepareWidths } from '../../../report/text/width.ts';
import { throwConflict } from '../../flags/conflict.ts';
import { type RealFlags, realOptionsFromFlags } from '../../flags/real-flags.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { uptimeSetting } from '../../flags/uptime-flag.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { selectRuns } from '../../selection/selection.ts';
import type { RunTargets } from '../../selection/targets.ts';
import { readTargets } from '../../selection/targets.ts';
import { SignalHandler } from '../../signal-handler.ts';
import {
  agrees,
  type ComparisonPlan,
  compareScenario,
  type ScenarioComparison,
} from './comparison.ts';
import { formatComparison, formatComparisonTotals } from './format.ts';
import { isPlan, planComparison } from './plan.ts';
import { describeEstimates } from './progress.ts';

export interface CompareFlags
  extends RealFlags,
    Pick<RunFlags, 'color' | 'name' | 'tag' | 'param' | 'verbose'> {
  readonly save?: boolean;
  readonly saved?: boolean;
  readonly json?: boolean;
}

/** Returns the exit code. @throws QuorateError real/missing, real/bad-outcome, command-line/together */
export async function compareCommand(
  words: readonly string[],
  flags: CompareFlags,
  command: Command,
): Promise<number> {
  checkConflicts(flags);

  const page = new CommandOutput(flags.color);
  const targets = readTargets(words);
  const { param: params, software } = flags;
  const loadOptions = { params, software, uptime: uptimeSetting(command) };
  const loaded = await loadProject(targets.paths, loadOptions);
  const { runs, problems, errors } = selectRuns(loaded, { ...flags, targets });
  await page.problems({ ...loaded, problems });
  page.errors(errors);
  if (problems.length + errors.length > 0) return USAGE_EXIT;

  const scenarios = runs.map(({ scenario }) => scenario);
  if (flags.save) scenarios.forEach(checkOutcomePath);

  const formerScenarios = new Map<string, Promise<ScenarioModel[]>>();
  const loadOnFormerCluster = (cluster: FormerCluster) =>
    formerScenarios.getOrInsertComputed(JSON.stringify(cluster), () => {
      const formerOptions = { ...loadOptions, texts: formerClusterTexts(cluster) };
      return selectAgain(targets, flags, formerOptions, scenarios.length);
    });

  await using pool = new RunPool(1, 'inline');
  const mask = maskOfFiles(loaded);
  const options = realOptionsFromFlags(flags);
  const onProgress = (line: string) => options.onProgress(mask.inData(line));

  const comparisons: ScenarioComparison[] = [];
  const realRuns = flags.saved ? undefined : await planRealRuns(scenarios, pool, options);
  const interruption = new SignalHandler(() => pool.stopAll());
  const context = { pool, real: realRuns?.real, save: flags.save ?? false, onProgress };

  for (const [at, scenario] of scenarios.entries()) {
    const loadFormer = async (cluster: FormerCluster) => (await loadOnFormerCluster(cluster))[at];
    const planned = realRuns?.planned[at] ?? (await planSavedRun(scenario, loadFormer, pool));
    const comparison = mask.inData(
      isPlan(planned) ? await compareScenario(planned, context) : planned,
    );
    if (interruption.signal) return SIGNAL_EXIT[interruption.signal];

    comparisons.push(comparison);
    if (!flags.json) await printComparison(comparison, scenarios.length, flags, page);
  }

  if (flags.json) page.json(comparisons);
  else page.print(formatComparisonTotals(comparisons));
  return exitCodeOf(comparisons.filter((_, at) => scenarios[at]!.skip === undefined));
}

function checkConflicts({ save, saved, keepLogs }: CompareFlags): void {
  if (!saved) return;
  if (save) throwConflict('--save', '--saved', 'saving needs the real software');
  if (keepLogs !== undefined)
    throwConflict('--keep-logs', '--saved', 'a saved outcome has no logs');
}

/** Loads the selected scenarios again, with other options. */
async function selectAgain(
  targets: RunTargets,
  flags: CompareFlags,
  options: LoadOptions,
  expectedCount: number,
): Promise<ScenarioModel[]> {
  const loaded = await loadProject(targets.paths, options);
  const { runs } = selectRuns(loaded, { ...flags, targets });

  // The scenarios are paired by position, so none may be missing.
  return runs.length === expectedCount ? runs.map(({ scenario }) => scenario) : [];
}

async function printComparison(
  comparison: ScenarioComparison,
  scenarioCount: number,
  { verbose }: CompareFlags,
  page: CommandOutput,
): Promise<void> {
  const showsSteps = scenarioCount === 1 || !agrees(comparison);
  await prepareWidths(JSON.stringify(comparison));
  page.print(formatComparison(comparison, verbose ? 'all' : showsSteps, page.style));
}

/** Simulates the cluster on which the saved outcome ran, even if a built-in cluster has changed since. */
async function planSavedRun(
  scenario: ScenarioModel,
  loadFormer: (cluster: FormerCluster) => Promise<ScenarioModel | undefined>,
  pool: RunPool,
): Promise<ComparisonPlan | ScenarioComparison> {
  const former = await findFormerScenario(scenario, loadFormer);
  const planned = await planComparison(former?.scenario ?? scenario, 'saved', pool);
  return { ...planned, formerCluster: former?.cluster };
}

/** Simulates all scenarios first, to estimate the total and to install software only for those that can run. */
async function planRealRuns(
  scenarios: readonly ScenarioModel[],
  pool: RunPool,
  options: PrepareOptions,
) {
  if (scenarios.length > 1) options.onProgress(`simulating ${scenarios.length} scenarios`);
  const planned: (ComparisonPlan | ScenarioComparison)[] = [];
  for (const scenario of scenarios) planned.push(await planComparison(scenario, 'real', pool));
  const plans = planned.filter(isPlan);
  if (plans.length === 0) return { planned, real: undefined };
  options.onProgress(describeEstimates(plans.map(({ estimateMs }) => estimateMs)));
  const runnable = plans.map(({ scenario }) => scenario);
  return { planned, real: await prepareRealRuns(runnable, options) };
}

/** Returns 3 if a run crashed or hit a limit, 2 if nothing was compared, 0 if all was and is the same, or else 1. */
function exitCodeOf(comparisons: readonly ScenarioComparison[]): number {
  if (comparisons.some(({ isBroken }) => isBroken)) return 3;
  if (comparisons.every(({ verdict }) => verdict === 'cannot be played')) return 2;
  return comparisons.every(({ verdict }) => verdict === 'same') ? 0 : 1;
}
