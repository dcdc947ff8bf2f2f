/**
 * `--verify-determinism`: reruns a scenario and seed with every executor and look-ahead window size. If two
 * trace hashes differ, repeats both runs with full traces and shows the first event that differs.
 */

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { loadClusterRegistry } from '../../../core/runner/machines.ts';
import { type PlannedRun, replayArguments } from '../../../core/runner/planned-run.ts';
import { SILENT } from '../../../core/runner/plugin-console.ts';
import { createRunSpecification } from '../../../core/runner/specification.ts';
import { conclude } from '../../../core/runner/verdict/verdict.ts';
import { blankFailure } from '../../../core/scenario/blank.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { compiledModule } from '../../../core/workers/compiled.ts';
import { createTempDirectory } from '../../../core/workers/temp-directory.ts';
import type { RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import type { DeterminismReport, ScenarioReport } from '../../../report/reporter.ts';
import type { JsonReport } from '../../../report/reporters/json.ts';
import type { TraceLine } from '../../../report/trace-lines.ts';

/** The trace hash of a run that produced no trace. */
const NO_TRACE = '';

type Execution = Pick<RunRequest['options'], 'executor' | 'perThread' | 'windows'>;

interface Variant {
  readonly name: string;
  /** How the run is executed. Undefined if it runs in a separate Node process. */
  readonly execution: Execution | undefined;
}

const SECOND_PROCESS = 'a second process';
const MAX_OUTPUT_BYTES = 1 << 30;

/**
 * Returns all execution variants except `threads`, which the original run used. L is the lookahead, the minimum time
 * that a message needs to reach another host. See `WindowMode` for `reach` and `heap`.
 */
function variants(scenario: ScenarioModel, seed: number): Variant[] {
  const { lookahead } = createRunSpecification(scenario, seed);
  const inline = (windows: Execution['windows']): Execution => ({ executor: 'inline', windows });
  return [
    { name: 'inline', execution: inline('reach') },
    { name: 'two hosts to a thread', execution: { executor: 'threads', perThread: 2 } },
    ...[1, 2, 7].map((divisor) => ({
      name: divisor === 1 ? 'windows of L' : `windows of L/${divisor}`,
      execution: inline(Math.max(1, Math.floor(lookahead / divisor))),
    })),
    { name: 'one heap', execution: inline('heap') },
    { name: SECOND_PROCESS, execution: undefined },
  ];
}

/** Stops at the first variant that differs from `firstResult`. */
export async function verifyDeterminism(
  run: PlannedRun,
  firstResult: ScenarioResult,
  pool: RunPool,
): Promise<ScenarioReport> {
  if (firstResult.traceHash === NO_TRACE || firstResult.interrupted) return firstResult;

  const { traceHash } = firstResult;
  const hashes = [{ name: 'threads', traceHash }];
  for (const variant of variants(run.scenario, run.seed)) {
    const { result: variantResult } = await runVariant(run, variant.execution, pool, {
      withTrace: false,
    });
    if (variantResult.interrupted) return conclude(firstResult, { interrupted: true });
    // If the run crashed, report its error, which is more useful than a trace mismatch.
    if (variantResult.traceHash === NO_TRACE)
      return conclude(firstResult, { failure: variantResult.failure });
    hashes.push({ name: variant.name, traceHash: variantResult.traceHash });
    if (variantResult.traceHash === traceHash) continue;
    const determinism: DeterminismReport = { variants: hashes, same: false };
    const detail = await firstDifference(run, variant, pool);
    return nondeterminismReport(firstResult, determinism, variant.name, detail);
  }

  return { ...firstResult, determinism: { variants: hashes, same: true } };
}

interface VariantRun {
  readonly result: Pick<ScenarioResult, 'traceHash' | 'failure' | 'interrupted'>;
  readonly lines: readonly string[];
}

function runVariant(
  run: PlannedRun,
  execution: Variant['execution'],
  pool: RunPool,
  { withTrace }: { readonly withTrace: boolean },
): Promise<VariantRun> {
  if (!execution) return inSecondProcess(run, withTrace);
  return pool.run({
    scenario: run.scenario,
    options: { seed: run.seed, collect: { trace: withTrace }, ...execution, ...SILENT },
  });
}

function nondeterminismReport(
  firstResult: ScenarioResult,
  determinism: DeterminismReport,
  name: string,
  detail: string,
): ScenarioReport {
  const parameters = { seed: firstResult.seed, first: '`threads`', second: `\`${name}\`` };
  const error = new QuorateError('executor/not-deterministic', parameters, detail);
  const { code, message, hint } = error;
  const at = { file: firstResult.file, line: firstResult.line, column: 1, length: 1 };
  const failure: Failure = {
    ...blankFailure({ kind: code, by: code, message, at }),
    expected: `trace ${firstResult.traceHash}`,
    actual: `trace ${determinism.variants.at(-1)!.traceHash}`,
    exit: 3,
    hint,
    detail,
  };
  return { ...conclude(firstResult, { failure }), determinism };
}

async function firstDifference(
  run: PlannedRun,
  { name, execution }: Variant,
  pool: RunPool,
): Promise<string> {
  const { lines: baselineTrace } = await runVariant(run, { executor: 'threads' }, pool, {
    withTrace: true,
  });
  const { lines: variantTrace } = await runVariant(run, execution, pool, { withTrace: true });
  const longer = baselineTrace.length > variantTrace.length ? baselineTrace : variantTrace;
  const at = longer.findIndex((_, index) => baselineTrace[index] !== variantTrace[index]);
  if (at < 0) return 'The traces did not differ when both runs were repeated.';

  const pluginByProgram = await pluginsByProgram(run.scenario);
  const origin =
    originOfEvent(baselineTrace, at, pluginByProgram) ??
    originOfEvent(variantTrace, at, pluginByProgram);
  const originSentence = origin === undefined ? '' : ` It comes from ${origin}.`;
  const endOfTrace = '(its trace has ended)';
  const heading = `The first difference is event ${at + 1} of the merged trace.${originSentence}`;
  return `${heading}\nthreads: ${baselineTrace[at] ?? endOfTrace}\n${name}: ${variantTrace[at] ?? endOfTrace}`;
}

/** Returns the process of an event, or else the process of its nearest cause. */
function originOfEvent(
  lines: readonly string[],
  at: number,
  pluginByProgram: ReadonlyMap<string, string>,
): string | undefined {
  const events = lines.slice(0, at + 1).map((line) => JSON.parse(line) as TraceLine);
  let event = events[at];
  while (event && event.process === '') {
    const { cause } = event;
    event = cause
      ? events.find(({ host, sequence }) => host === cause.host && sequence === cause.sequence)
      : undefined;
  }
  if (!event) return undefined;

  const plugin = pluginByProgram.get(event.process);
  const pluginClause = plugin === undefined ? '' : `, a program of the plugin \`${plugin}\`,`;
  return `\`${event.process}\`${pluginClause} on ${event.host}`;
}

/** Maps each role and command to the plugin that provides it. */
async function pluginsByProgram({ cluster }: ScenarioModel): Promise<ReadonlyMap<string, string>> {
  const { roles, commands } = await loadClusterRegistry({ cluster }, IMPORT_SOURCE);
  const owners = [...roles, ...commands].map(([name, { plugin }]) => [name, plugin] as const);
  return new Map(owners);
}

async function inSecondProcess(run: PlannedRun, withTrace: boolean): Promise<VariantRun> {
  using directory = createTempDirectory('trace');
  const trace = join(directory.path, 'trace.jsonl');
  const main = fileURLToPath(compiledModule('cli/main.js'));
  const parameters = [...replayArguments(run), '--no-config'];
  if (withTrace) parameters.push('--trace', trace);
  const stdout = await outputOf([main, ...parameters, '--reporter', 'json']);
  const report = JSON.parse(stdout) as JsonReport;
  const lines = withTrace ? (await readFile(trace, 'utf8')).split('\n').slice(0, -1) : [];
  const traceHash = report.scenarios[0]?.traceHash || 'no trace';
  return { result: { traceHash, failure: undefined, interrupted: false }, lines };
}

/** Returns the stdout of a node process, regardless of its exit code. */
function outputOf(parameters: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(process.execPath, parameters, { maxBuffer: MAX_OUTPUT_BYTES }, (_, stdout) =>
      resolve(stdout),
    );
  });
}
