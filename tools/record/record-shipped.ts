/**
 * Compares the shipped scenarios that have no saved outcome with the real software, and saves their outcomes.
 * Usage: `npm run tool -- record:shipped [--minutes N] [--keep-logs DIR]`
 *
 * The order is random but fixed, so an unfinished sweep is a fair sample, and the same command resumes it. Each first
 * result goes to `test/real/first-tries.json`, where no later run changes it.
 */

import { parseArgs } from 'node:util';
import {
  agrees,
  compareScenario,
  type ScenarioComparison,
} from '../../cli/commands/compare/comparison.ts';
import { formatComparison } from '../../cli/commands/compare/format.ts';
import { isPlan, planComparison } from '../../cli/commands/compare/plan.ts';
import { CommandOutput } from '../../cli/output/command-output.ts';
import { fingerprint } from '../../core/scenario/fingerprint/fingerprint.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { prepareRealRuns } from '../../features/apache/prepare.ts';
import { findSavedOutcome } from '../../features/compare/saved.ts';
import { RunPool } from '../../features/run/pool/run-pool.ts';
import { addFirstTry, findFirstTry } from '../../test/real/first-tries.ts';

const { values: flags } = parseArgs({
  options: { minutes: { type: 'string', default: 'Infinity' }, 'keep-logs': { type: 'string' } },
});
const endMs = performance.now() + Number(flags.minutes) * 60_000;
const page = new CommandOutput(undefined);
const onProgress = (line: string): void => page.print([line]);
const pool = new RunPool(1, 'inline');

/** Undefined if the real run would not end in the time that is left. */
async function compare(scenario: ScenarioModel): Promise<ScenarioComparison | undefined> {
  const plan = await planComparison(scenario, 'real', pool);
  if (!isPlan(plan)) return plan;
  if (performance.now() + plan.estimateMs > endMs) return undefined;

  onProgress(`${scenario.file} (${scenario.name}), about ${Math.round(plan.estimateMs / 1_000)} s`);
  const options = { slackMs: undefined, keepLogs: flags['keep-logs'], software: {}, onProgress };
  const real = await prepareRealRuns([scenario], options);
  // A real command that hangs would otherwise hold up the whole sweep.
  const timeoutMs = 3 * plan.estimateMs + 300_000;
  const context = { pool, real, save: true, timeoutMs, onProgress: () => {} };
  const comparison = await compareScenario(plan, context);
  page.print(formatComparison(comparison, !agrees(comparison), page.style));
  return comparison;
}

const { scenarios } = await loadScenarios(['clusters']);
const rankOf = ({ file, name }: ScenarioModel) => fingerprint([file, name]);
const untried = scenarios
  .filter((scenario) => findSavedOutcome(scenario) === 'none' && !findFirstTry(scenario))
  .toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1));

try {
  for (const scenario of untried) {
    if (performance.now() > endMs) break;
    const comparison = await compare(scenario);
    if (comparison) addFirstTry(comparison);
  }
} finally {
  await pool.close();
}
