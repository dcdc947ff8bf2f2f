/** Loads an exercise for `practise` and `grade`, and plays it in a pool. */

import { QuorateError } from '../../errors/quorate-error.ts';
import type { RunPool, RunRequest } from '../../pool/run-pool.ts';
import { type LoadedFiles, loadScenarios } from '../../scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { fileReader } from '../output/outputs.ts';
import type { Page } from '../output/page.ts';
import type { RunWith } from '../shell/live-options.ts';
import type { OpenExercise } from './judge.ts';

export interface LoadedExercise extends OpenExercise {
  readonly loaded: LoadedFiles;
}

/** Undefined after printing the problems of the file. @throws QuorateError exercise/none */
export async function openExercise(file: string, page: Page): Promise<LoadedExercise | undefined> {
  const loaded = await loadScenarios([file]);
  if (loaded.problems.length > 0) {
    await page.problems(loaded.problems, fileReader(loaded.sources));
    return undefined;
  }
  const scenario = loaded.scenarios.find(({ exercise }) => exercise !== undefined);
  if (!scenario) throw new QuorateError('exercise/none', { file });
  return { scenario, registry: loaded.registries.get(scenario.cluster)!, loaded };
}

export function runIn(
  pool: RunPool,
  scenario: ScenarioModel,
  seed: number,
  more: Pick<RunRequest, 'timeoutMs' | 'onStep'> = {},
): RunWith {
  const way = { executor: 'inline', perThread: 1, windows: 'reach' } as const;
  const options = { ...way, seed, keepTrace: false, ofSweep: true };
  return (visitor, signal) => pool.run({ scenario, options, visitor, signal, ...more });
}
