/** The result of each shipped scenario's first comparison with the real software, before any correction. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { ScenarioComparison } from '../../cli/commands/compare/comparison.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';

export type FirstTry = Pick<ScenarioComparison, 'file' | 'name' | 'verdict' | 'differsIn' | 'why'>;

const FILE = 'test/real/first-tries.json';

export function readFirstTries(): FirstTry[] {
  return existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : [];
}

export function findFirstTry({ file, name }: ScenarioModel): FirstTry | undefined {
  return readFirstTries().find((tried) => tried.file === file && tried.name === name);
}

export function addFirstTry({ file, name, verdict, differsIn = [], why }: FirstTry): void {
  const added = { file, name, verdict, ...(differsIn.length > 0 && { differsIn }), why };
  const lines = [...readFirstTries(), added].map((tried) => JSON.stringify(tried)).sort();
  writeFileSync(FILE, `[\n${lines.join(',\n')}\n]\n`);
}
