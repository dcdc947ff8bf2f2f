/** Converts the steps of a run to bars that do not overlap. */

import type { StepResult } from '../../../core/result/step.ts';
import { chartTitle } from '../../../core/scenario/step-title.ts';
import { leafSteps } from '../../../report/chart/chart-bars.ts';
import type { StepBar } from './scene.ts';

/** Returns a bar for each leaf step. Groups of steps get no bar. */
export function stepBars(steps: readonly StepResult[]): StepBar[] {
  const leaves = leafSteps(steps);
  return leaves.map((step, at) => ({
    path: step.path,
    title: chartTitle(step),
    typed: step.commands.map(({ host, text }) => `${host}# ${text}`).join('; '),
    isFault: step.verb === 'fault',
    passed: step.passed,
    fromMs: step.startMs,
    toMs: Math.min(step.endMs, leaves[at + 1]?.startMs ?? step.endMs),
  }));
}
