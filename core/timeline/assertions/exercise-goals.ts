/** Observes whether the goals of an exercise hold before the student's fix. */

import { findFixStep } from '../../scenario/exercise.ts';
import type { Step } from '../../scenario/model.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { StepScope } from '../step-scope.ts';
import { checksOf } from './check-needs.ts';
import { boundValuesKey, recordQuietly } from './quiet-recording.ts';

export function exerciseGoalObserver(context: RunContext): RunObserver | undefined {
  const { timeline, exercise, eventually } = context.scenario;
  if (!exercise || !context.mode.canWatchChecks) return undefined;
  const fixStep = timeline[findFixStep(timeline.map(({ as }) => as))];

  return {
    onStepBegin(step: Step, { names }: StepScope): void {
      if (step !== fixStep) return;

      for (const { points, steps } of eventually) {
        const checks = steps.flatMap(checksOf);
        const hasOnlyChecks = steps.every((goalStep) => checksOf(goalStep).length > 0);
        if (points === 0 || !hasOnlyChecks || !boundValuesKey(context, checks, names)) continue;

        recordQuietly(context, { checks, names, isFromNow: false }, (holds) => {
          context.observe({ kind: 'goal-before-fix', holds }, steps[0]!);
          return true;
        });
      }
    },
  };
}
