/** Runs a scenario once in this process, for the cases that do not start the command line. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ScenarioResult } from '../core/result/result.ts';
import type { StepResult } from '../core/result/step.ts';
import { loadScenarios } from '../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../core/scenario/model.ts';
import { ProgressBoard } from '../core/workers/progress-board.ts';
import { runScenario } from '../features/run/run.ts';
import { SOURCES, temporaryDirectory } from './places.ts';

export type ExecutorName = 'inline' | 'threads';

export const CLUSTERS = join(SOURCES, 'clusters');

interface Hooks {
  readonly onWindow?: () => void;
  readonly onStep?: (step: StepResult) => void;
}

/** Writes a scenario to a temporary folder. */
export function fileOf(yaml: string): string {
  const file = join(temporaryDirectory(), 'bench.yaml');
  writeFileSync(file, yaml.replaceAll('$CLUSTERS', CLUSTERS));
  return file;
}

export async function load(yaml: string): Promise<ScenarioModel> {
  const { scenarios, problems } = await loadScenarios([fileOf(yaml)]);
  if (!scenarios[0]) throw new Error(JSON.stringify(problems));
  return scenarios[0];
}

export async function play(
  scenario: ScenarioModel,
  executor: ExecutorName,
  { onWindow = () => {}, onStep = () => {} }: Hooks = {},
): Promise<ScenarioResult> {
  const { result } = await runScenario(scenario, {
    seed: 1,
    executor,
    perThread: 1,
    windows: 'reach',
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => {
      onWindow();
      return false;
    },
    onStep,
    onProgress: () => {},
  });
  if (!result.passed) throw new Error(result.failure?.message);
  return result;
}
