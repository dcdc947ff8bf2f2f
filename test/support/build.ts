/**
 * Vitest's global setup: builds `dist` if a selected test file uses it. Otherwise it removes a stale `dist`,
 * so a use that `usesDist` has missed fails instead of testing old code.
 */

import type { TestProject } from 'vitest/node';
import { buildIfChanged, CODE, removeStaleBuild } from '../../tools/build/stages.mjs';
import { usesDist } from './dist-usage.ts';

export default function setup(project: TestProject): void {
  prepareDist(project.vitest.state.getPaths());
  project.onTestsRerun((files) => prepareDist(files.map(({ moduleId }) => moduleId)));
}

function prepareDist(testFiles: readonly string[]): void {
  if (usesDist(testFiles)) buildIfChanged(CODE);
  else removeStaleBuild();
}
