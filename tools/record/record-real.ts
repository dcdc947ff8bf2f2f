/**
 * Compares randomly drawn shipped scenarios with real releases, and saves the outcomes in `test/real/releases/`.
 * Usage: `npm run tool -- record:real --seed N [--count N] [--list] PRODUCT=VERSION...`
 *
 * The seed fixes the order of the draw. Of its first `--count` scenarios, those with a saved outcome are skipped. So the
 * same command resumes an interrupted run, and a higher count takes only further scenarios.
 */

import { parseArgs } from 'node:util';
import {
  agrees,
  type ComparisonPlan,
  compareScenario,
} from '../../cli/commands/compare/comparison.ts';
import { formatComparison } from '../../cli/commands/compare/format.ts';
import { isPlan, planComparison } from '../../cli/commands/compare/plan.ts';
import { CommandOutput } from '../../cli/output/command-output.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import { prepareRealRuns } from '../../features/apache/prepare.ts';
import { findSavedOutcome } from '../../features/compare/saved.ts';
import { RunPool } from '../../features/run/pool/run-pool.ts';
import { filedUnder, productOf, type Release } from '../../test/real/release-outcomes.ts';

const MAX_ESTIMATE_MS = 4 * 60_000;

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '1' },
    list: { type: 'boolean', default: false },
    'keep-logs': { type: 'string' },
  },
});
const page = new CommandOutput(undefined);
const onProgress = (line: string): void => page.print([line]);
const pool = new RunPool(1, 'inline');

async function draw({ product, version }: Release): Promise<ComparisonPlan[]> {
  const { scenarios } = await loadScenarios(['clusters'], { software: { [product]: version } });
  const random = new RandomStream(Number(flags.seed), `${product}=${version}`);
  const plans: ComparisonPlan[] = [];
  for (const scenario of random.shuffle(scenarios.filter((one) => productOf(one) === product))) {
    if (plans.some((earlier) => earlier.scenario.file === scenario.file)) continue;
    const plan = await planComparison(scenario, 'real', pool);
    if (!isPlan(plan) || plan.estimateMs > MAX_ESTIMATE_MS) continue;
    onProgress(
      `${product} ${version}: ${scenario.file} (${scenario.name}), about ${Math.round(plan.estimateMs / 1_000)} s`,
    );
    plans.push(plan);
    if (plans.length === Number(flags.count)) break;
  }
  return plans;
}

async function record(release: Release, plans: readonly ComparisonPlan[]): Promise<void> {
  const options = { slackMs: undefined, keepLogs: flags['keep-logs'], software: {}, onProgress };
  const real = await prepareRealRuns(
    plans.map(({ scenario }) => scenario),
    options,
  );
  for (const plan of plans) {
    const scenario = filedUnder(release, plan.scenario);
    if (typeof findSavedOutcome(scenario) === 'object') continue;

    const comparison = await compareScenario(
      { ...plan, scenario },
      { pool, real, save: true, onProgress },
    );
    page.print(
      formatComparison(
        { ...comparison, file: plan.scenario.file },
        !agrees(comparison),
        page.style,
      ),
    );
    if (!agrees(comparison)) process.exitCode = 1;
  }
}

try {
  for (const word of positionals) {
    const [product = '', version = ''] = word.split('=');
    const plans = await draw({ product, version });
    if (plans.length === 0) throw new Error(`no shipped scenario can run on ${word}`);
    if (!flags.list) await record({ product, version }, plans);
  }
} finally {
  await pool.close();
}
