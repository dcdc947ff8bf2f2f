/** Runs a scenario that a test has written as YAML, with any options of the runner. */

import { expect } from 'vitest';
import type { RunOptions } from '../../../core/runner/options.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { ProgressBoard } from '../../../core/workers/progress-board.ts';
import { type RunReport, runScenario } from '../../../features/run/run.ts';

export async function load(text: string): Promise<ScenarioModel> {
  const texts = new Map([['s.yaml', `${text}\n`]]);
  const { scenarios, problems } = await loadScenarios(['s.yaml'], { texts });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

export function run(
  scenario: ScenarioModel,
  options: Partial<RunOptions> = {},
): Promise<RunReport> {
  return runScenario(scenario, {
    seed: 1,
    executor: 'inline',
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
    ...options,
  });
}
