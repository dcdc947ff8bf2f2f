/** The student's solution and the teacher's, for comparison after an exercise is solved. */

import { flattenSteps } from '../../../core/scenario/lesson.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import {
  plainStepToLine,
  type ShellLine,
  type StepLineContext,
  stepToLines,
} from '../lesson/lines.ts';
import type { PlainStep } from '../shell/plain-step.ts';
import { solutionSteps } from './rules.ts';

export interface Solutions {
  readonly own: readonly ShellLine[];
  /** The teacher's solution. Empty on a homework site, which withholds it. */
  readonly intended: readonly ShellLine[];
}

export function collectSolutions(
  scenario: ScenarioModel,
  steps: readonly PlainStep[],
  source: StepLineContext,
): Solutions {
  const intended = flattenSteps(solutionSteps(scenario)).flatMap((step) =>
    stepToLines(step, source),
  );
  return { own: steps.map(plainStepToLine), intended };
}
