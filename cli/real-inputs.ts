/** Finds what real programs will read. Call this before any output is opened. */

import type { LoadedFiles } from '../core/scenario/load-files.ts';
import type { ScenarioModel } from '../core/scenario/model.ts';
import { commandPrograms } from '../core/scenario/real-members.ts';
import type { RunInputs } from '../features/services/inputs/inputs.ts';

/** Has only the scenarios with real programs. */
export type InputsByScenario = ReadonlyMap<ScenarioModel, RunInputs>;

/** From now on, no output may replace one of these inputs. */
export async function inputsOfRealRuns({
  scenarios,
}: Pick<LoadedFiles, 'scenarios'>): Promise<InputsByScenario> {
  const real = scenarios.filter(({ cluster }) => commandPrograms(cluster).length > 0);
  if (real.length === 0) return new Map();

  const { findInputs, protectInputs } = await import('../features/services/inputs/inputs.ts');
  const inputs = new Map(real.map((scenario) => [scenario, findInputs(scenario)]));
  for (const ofScenario of inputs.values()) protectInputs(ofScenario);
  return inputs;
}

export function pathsOf({ files, directories, images }: RunInputs): string[] {
  return [...files.map(({ path }) => path), ...directories, ...images];
}
