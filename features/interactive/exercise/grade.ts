/**
 * Grades an answer in a separate run: the exercise's setup, the student's steps, a settling time,
 * then each goal. The student's own cluster is not affected.
 */

import {
  messageAt,
  msg,
  render,
  type Text,
  type Translatable,
} from '../../../core/base/errors/message.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type {
  Breakpoints,
  InteractiveClient,
  InteractiveEvent,
  InteractiveRequest,
  PauseState,
} from '../../../core/runner/modes/interactive-client.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { InteractiveRunner } from '../shell/live-options.ts';
import type { TypedStepData } from '../shell/plain-step.ts';
import { parseTypedStep } from '../shell/typed-step.ts';
import { assertStepAllowed, exerciseBreakpoints, finalWait } from './rules.ts';

export interface ExerciseModel {
  readonly scenario: ScenarioModel;
  readonly registry: Registry;
}

export interface ExerciseVerdict extends Translatable {
  readonly solved: boolean;
  /** Whether each goal (each item of `eventually`) is met. */
  readonly hold: readonly boolean[];
  readonly points: readonly number[];
  /** Why grading stopped early, if it did. */
  readonly problem: string | undefined;
}

export async function gradeSteps(
  exercise: ExerciseModel,
  steps: readonly TypedStepData[],
  run: InteractiveRunner,
): Promise<ExerciseVerdict> {
  const checker = new GoalChecker(exercise, steps);
  const { result } = await run(checker, checker.over.signal);
  return checker.verdict(result);
}

/** Drives the grading run: submits the steps, lets the cluster settle, and checks the goals. */
export class GoalChecker implements InteractiveClient {
  readonly stops: Breakpoints;
  readonly over = new AbortController();
  private readonly goalResults: boolean[] = [];
  private problem: Text | undefined;
  private submitted = 0;
  private readonly finalRequests: InteractiveRequest[];

  constructor(
    private readonly exercise: ExerciseModel,
    private readonly steps: readonly TypedStepData[],
  ) {
    this.stops = exerciseBreakpoints(exercise.scenario);
    const wait = finalWait(exercise.scenario);
    this.finalRequests = [
      ...(wait ? [{ kind: 'step', step: wait } as const] : []),
      { kind: 'goals' },
    ];
  }

  async ask(place: PauseState): Promise<InteractiveRequest> {
    const { scenario, registry } = this.exercise;
    const typedStep = this.steps[this.submitted++];
    if (!typedStep) return this.finalRequests.shift() ?? this.leave();
    try {
      assertStepAllowed(typedStep, scenario);
      return { kind: 'step', step: parseTypedStep(typedStep, place, scenario.cluster, registry) };
    } catch (error) {
      this.problem = msg`[grade-step] step ${this.submitted}: ${messageAt(error as Error, 'message')}`;
      return this.leave();
    }
  }

  notify(event: InteractiveEvent): void {
    if (event.kind === 'goal') this.goalResults.push(event.holds);
  }

  /** Returns the verdict. If grading stopped early, no goal counts as met. */
  verdict({ failure }: ScenarioResult): ExerciseVerdict {
    const goals = this.exercise.scenario.eventually;
    const isComplete = this.goalResults.length === goals.length;
    const why =
      this.problem ?? (failure && messageAt(failure, 'message')) ?? msg`[stopped] it was stopped`;
    const problem = isComplete ? undefined : why;
    const hold = goals.map((_, at) => isComplete && this.goalResults[at] === true);
    // A goal without points is mandatory: if it is not met, the whole answer scores nothing.
    const keptRequiredGoals = goals.every(({ points }, at) => points > 0 || hold[at]);
    const points = goals.map((goal, at) => (keptRequiredGoals && hold[at] ? goal.points : 0));
    return render({ solved: hold.every(Boolean), hold, points, problem });
  }

  leave(): InteractiveRequest {
    this.over.abort();
    return { kind: 'leave' };
  }
}
