/**
 * Runs a scenario once with one seed, on hosts that the caller creates: in threads, in this thread, or
 * in a browser.
 */

import type { ScenarioResult } from '../result/result.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import type { TraceReader } from '../trace/trace-reader.ts';
import type { ProbeOutcome } from './clients/client-probe.ts';
import type { Collected } from './collectors/collector.ts';
import type { SimulationOptions } from './options.ts';
import { collect } from './phases/collect.ts';
import { diagnose } from './phases/diagnose.ts';
import { execute } from './phases/execute.ts';
import { playOvertime } from './phases/overtime.ts';
import { prepare } from './phases/prepare.ts';
import { summarize } from './phases/summarize.ts';
import { judgeExecution, selectFailure } from './verdict/verdict.ts';

export interface SimulationResult extends Collected {
  readonly result: ScenarioResult;
  readonly reader: TraceReader;
  /** What the clients of a replay have found. Undefined if it ended before they did. */
  readonly clients: ProbeOutcome | undefined;
}

/** @throws QuorateError if loading a plugin or running a host fails */
export async function simulate(
  scenario: ScenarioModel,
  options: SimulationOptions,
): Promise<SimulationResult> {
  const run = await prepare(scenario, options);
  try {
    const execution = await execute(run);
    const failed = selectFailure(execution.evidence);
    const failure = failed && (await diagnose(run, execution, failed.failure));
    const summary = summarize(run, execution, failure);
    const result = judgeExecution(summary, run.scenario.fails, failure, failed?.failedIn);
    const collected = await collect(run, execution, failure, result);
    const watched = await playOvertime(run, collected.result);
    return { ...collected, result: watched, clients: run.clients?.outcome };
  } finally {
    await run.executor.stop();
  }
}
