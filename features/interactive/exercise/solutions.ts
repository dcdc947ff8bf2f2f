/** The student's solution and the teacher's, for comparison after an exercise is solved. */

import { flattenSteps } from '../../../core/scenario/lesson.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import {
  type LessonLine,
  plainStepToLine,
  type StepLineContext,
  stepToLines,
} from '../lesson/lines.ts';
import type { TypedStepData } from '../shell/plain-step.ts';
import { solutionSteps } from './rules.ts';

export interface Solutions {
  readonly own: readonly LessonLine[];
  /** The teacher's solution. Empty on a homework site, which withholds it. */
  readonly intended: readonly LessonLine[];
}

export function collectSolutions(
  scenario: ScenarioModel,
  steps: readonly TypedStepData[],
  source: StepLineContext,
): Solutions {
  const intended = flattenSteps(solutionSteps(scenario)).flatMap((step) =>
    stepToLines(step, source),
  );
  return { own: steps.map(plainStepToLine), intended };
}
