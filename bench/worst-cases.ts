/**
 * Tests the worst cases of `quorate assess`: runs each failing row with more seeds, and counts the longer outages.
 *
 * A row is one failure, such as a host that loses power. It has a cell for each service, with the reported outage.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import type { Assessment, Row } from '../features/assess/assessment.ts';
import { cellField } from '../features/assess/report/grid.ts';
import { faultTimeMs } from '../features/assess/rows/outcome.ts';
import { RunPool } from '../features/run/pool/run-pool.ts';
import { measuresOf } from '../features/trials/measurements.ts';
import { TrialRunner } from '../features/trials/runner.ts';
import { durationOf } from '../features/trials/scenario.ts';
import { listServices } from '../features/trials/services.ts';
import { firstValidCluster } from '../features/trials/target.ts';
import { CLI } from './places.ts';

/**
 * A run's outage exceeds the reported one if it is longer by this factor, and by more than the pause between two
 * operations.
 */
const TOLERANCE = { factor: 1.25, ms: 5_000 };
const EXTRA_WAIT_MS = 90_000;

export interface WorstCaseFigures {
  /** The row's name and its reported cells. */
  readonly row: string;
  /** The runs that reached the fault. With some seeds the saved steps cannot arrange the leaders. */
  readonly runs: number;
  /** A line for each run that exceeds a cell. */
  readonly exceeding: readonly string[];
}

export async function* checkWorstCases(
  cluster: string,
  seeds: number,
  only: string | undefined,
): AsyncGenerator<WorstCaseFigures> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  const flags = [
    '--no-advice',
    '--out',
    folder,
    '--reporter',
    'json',
    ...(only ? ['--only', only] : []),
  ];
  const { stdout } = spawnSync(process.execPath, [CLI, 'assess', cluster, ...flags], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: Infinity,
  });
  const pool = new RunPool(availableParallelism(), 'inline');
  try {
    for (const row of (JSON.parse(stdout) as Assessment).rows)
      if (!row.holds) yield await checkRow(row, seeds, new TrialRunner(pool, '', folder), folder);
  } finally {
    await pool.close();
    rmSync(folder, { recursive: true });
  }
}

/**
 * Shortens the scenario's wait if a service needs an operator to recover. No run can exceed that endless outage, so
 * the run only has to outlast the row's other outages.
 */
function withoutEndlessWait(text: string, { cells }: Row): string {
  if (!cells.some(({ needsOperator }) => needsOperator)) return text;
  const outagesMs = cells.map(({ needsOperator, outageMs = 0 }) => (needsOperator ? 0 : outageMs));
  const within = durationOf(TOLERANCE.factor * Math.max(...outagesMs) + EXTRA_WAIT_MS);
  const scenario = parse(text) as { timeline: { since?: string }[] };
  const timeline = scenario.timeline.map((step) => (step.since ? { ...step, within } : step));
  return stringify({ ...scenario, timeline });
}

/** Spreads the seeds over the scenarios of the row's cells. */
async function checkRow(
  row: Row,
  seeds: number,
  runner: TrialRunner,
  folder: string,
): Promise<WorstCaseFigures> {
  const files = [...new Set(row.cells.map(({ scenario }) => scenario))];
  const loaded = await Promise.all(
    files.map((file) => {
      const text = readFileSync(join(folder, file), 'utf8');
      return runner.read([[file, withoutEndlessWait(text, row)]]);
    }),
  );
  const runs = await Promise.all(
    Array.from({ length: seeds }, async (_, at) => {
      const [seed, saved] = [at + 1, loaded[at % files.length]!];
      const { result } = await runner.run(saved.scenarios[0]!, {
        seed,
        collect: { coverage: false },
      });
      if (faultTimeMs(result) === undefined) return undefined;
      const { registry, model } = firstValidCluster(saved)!;
      const longer = listServices(registry.plugins, model).flatMap((service) => {
        const { outageMs = Infinity, needsOperator } =
          row.cells.find((cell) => cell.service === service.name) ?? {};
        const ms = (measuresOf(service, result)['longest-outage']?.value ?? 0) / 1_000;
        const exceeds =
          !needsOperator && ms > Math.max(TOLERANCE.factor * outageMs, outageMs + TOLERANCE.ms);
        if (!exceeds) return [];
        const { spent = [] } =
          result.failure?.outages?.find(({ workload }) => workload === service.handle) ?? {};
        const keys = [...new Set(spent.flatMap(({ key }) => key ?? []))];
        const why = keys.length > 0 ? ` (${keys.join(', ')})` : '';
        return `${service.name} ${Math.round(ms / 1_000)} s, not ${Math.round(outageMs / 1_000)} s${why}`;
      });
      return longer.length > 0
        ? [`${files[at % files.length]} --seed ${seed}: ${longer.join('; ')}`]
        : [];
    }),
  );
  const reached = runs.filter((lines) => lines !== undefined);
  const cells = row.cells.map((cell) => `${cell.service} ${cellField(cell, Infinity).text}`);
  return {
    row: `${row.name} (${cells.join(', ')})`,
    runs: reached.length,
    exceeding: reached.flat(),
  };
}
