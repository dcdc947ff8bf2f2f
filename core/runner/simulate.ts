/**
 * Runs a scenario once with one seed, on hosts that the caller creates: in threads, in this thread, or
 * in a browser.
 */

import type { ScenarioResult } from '../result/result.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import type { ServingClaim } from '../timeline/assertions/client-evidence.ts';
import type { WatchEvidence } from '../timeline/watch/experiment.ts';
import type { TraceReader } from '../trace/trace-reader.ts';
import type { ProbeOutcome } from './clients/client-probe.ts';
import type { Collected } from './collectors/collector.ts';
import type { SimulationOptions } from './options.ts';
import { collect } from './phases/collect.ts';
import { diagnose } from './phases/diagnose.ts';
import { execute } from './phases/execute.ts';
import { type FinalProbe, probeAtEnd } from './phases/final-probe.ts';
import { playLastWatch } from './phases/last-watch.ts';
import { type LongerWaitEvidence, playLongerWait } from './phases/longer-wait.ts';
import { playOvertime } from './phases/overtime.ts';
import { prepare } from './phases/prepare.ts';
import { summarize } from './phases/summarize.ts';
import { judgeExecution, selectFailure } from './verdict/verdict.ts';

export interface SimulationResult extends Collected {
  readonly result: ScenarioResult & WatchEvidence & LongerWaitEvidence;
  readonly reader: TraceReader;
  readonly clients: {
    /** The moments at which a verdict has relied on `cluster: serving`. */
    readonly claims: readonly ServingClaim[];
    /** What the clients of a replay have found. Undefined if it ended before they did. */
    readonly outcome: ProbeOutcome | undefined;
    readonly finalProbe: FinalProbe | undefined;
  };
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

    // The trace is sealed. Whatever lets the run go on from here saves a replay from the start.
    const watched = await playLastWatch(run, await playOvertime(run, collected.result));
    const waited = await playLongerWait(run, scenario, watched);
    const { claims } = run.timelineRun.clientEvidence;
    const finalProbe = await probeAtEnd(run, claims.at(-1));
    const clients = { claims, finalProbe, outcome: run.clients?.outcome };
    return { ...collected, result: waited, clients };
  } finally {
    await run.executor.stop();
  }
}
