/** The law `tracked`: skipping the checks and measures whose reads are unchanged gives the same result as evaluating all. */

import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ScenarioResult } from '../../core/result/result.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { type Reads, ReadTracker } from '../../core/timeline/view/reads.ts';
import { ProgressBoard } from '../../core/workers/progress-board.ts';
import { runScenario } from '../../features/run/run.ts';

/** Nothing is ever current, so everything is evaluated after every event. */
export class PlainEvaluation extends ReadTracker {
  override reads(): Reads {
    const reads = super.reads();
    reads.close();
    return reads;
  }
}

/** Runs the one scenario of a file. The result has nothing that depends on the machine. */
export async function resultWith(path: string, tracker: ReadTracker): Promise<ScenarioResult> {
  const { scenarios, problems } = await loadScenarios([path], { cwd: dirname(path) });
  const [scenario] = scenarios;
  if (!scenario) throw new Error(`${path} is invalid: ${JSON.stringify(problems)}`);
  const { result } = await runScenario(scenario, {
    seed: scenario.seed ?? 1,
    executor: 'inline',
    tracker,
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep() {},
    onProgress() {},
  });
  return { ...result, wallTimeMs: 0 };
}

/** The fields in which two results differ: the verdict, the steps with their times, the measures, the trace hash and so on. */
export function differingFields(a: ScenarioResult, b: ScenarioResult): string[] {
  const fields = Object.keys({ ...a, ...b }) as (keyof ScenarioResult)[];
  return fields.filter((field) => !isDeepStrictEqual(a[field], b[field]));
}
