/** How the parts of a run follow its steps, and record what they see. */

import type { Observation } from '../base/observation.ts';
import type { StepResult } from '../result/step.ts';
import type { Subject } from '../rules/judge.ts';
import type { Step } from '../scenario/model.ts';
import type { Check } from '../scenario/step-parts.ts';
import type { FailureReason } from './failure-draft.ts';
import type { PassedChecks, StepOutcome } from './outcome.ts';
import type { StepScope } from './step-scope.ts';
import type { StepView } from './view/step-view.ts';

/** Records a fact for the rules. */
export type Observe = (observation: Observation, subject: Subject) => void;

export type Dispatch = (step: Step) => Promise<StepOutcome | void>;

/** Returns the path of the next step. Steps that a user types are numbered too. */
export type NextPath = () => string;

/**
 * The runner calls each of these on all observers in turn, and in the order of this list. Only for a step that fails does
 * `onStepResult` come before `onStepEnd`. An observer can hold up the timeline wherever it may return a promise.
 */
export interface RunObserver {
  afterSetup?(): void;
  afterWorkloadsStart?(): void;

  /** `path` is the step's position in the file. */
  beforeStep?(
    step: Step,
    scope: StepScope,
    nextPath: NextPath,
    path: string,
  ): Promise<void> | undefined;
  /** Returns why the step should be skipped, if it should. */
  skipReason?(scope: StepScope): string | undefined;
  /** Unlike `beforeStep`, also called for a branch of `parallel`, and for a step that a user types or sends. */
  prepareStep?(step: Step, scope: StepScope): Promise<void> | undefined;
  onStepBegin?(step: Step, scope: StepScope): void;
  /** Runs the step in the observer's own way. At most one observer has this. */
  aroundStep?(step: Step, scope: StepScope, dispatch: Dispatch): ReturnType<Dispatch>;
  /** The checks of `expect`, `wait` or a `whenever`'s `then` have passed in this view. */
  onChecksPassed?(checks: readonly Check[], world: StepView, sinceUs: number | undefined): void;
  onStepFailure?(step: Step, scope: StepScope, error: Error): void | Promise<void>;
  /** The step's work is over, whether or not it has passed. */
  onStepEnd?(scope: StepScope): void;
  onStepPass?(step: Step, scope: StepScope, beganUs: number, outcome: StepOutcome): void;
  /** A fault has been undone, by a step or by its `for`. */
  onHeal?(): void;
  /** Also called for a step that was skipped or has failed. */
  onStepResult?(result: StepResult): void;

  afterLastStep?(scope: StepScope, nextPath: NextPath): Promise<void>;
  onTimelineEnd?(monitored: PassedChecks): void;
  beforeFinalChecks?(): void;
  afterFinalChecks?(): void | Promise<void>;
  /** Every check of the scenario has been judged. */
  beforeRunEnd?(): void | Promise<void>;

  /** Called at any time. If it returns true, the failure does not count for the run. */
  absorbsFailure?(reason: FailureReason): boolean;
  /** Called at any time, by a replay. */
  pause?(): void;
  /** Whether the run should be able to go on after its last step. */
  readonly mayGoOn?: boolean;
  /** Whether the observer ended the run before its timeline was over. */
  readonly hasStoppedRun?: boolean;
  /** While this is set, no further step begins. */
  readonly suspension?: Promise<never> | undefined;
}

/**
 * Calls the observers, each once the promise of the one before it has resolved.
 *
 * This is no `async` function, because the turns of the microtask queue decide the order of parallel steps, and so the
 * trace. An observer that does nothing here must not add a turn: a paused run has the same trace as a plain one.
 */
export function callInTurn(
  observers: readonly RunObserver[],
  call: (observer: RunObserver) => void | Promise<void>,
): void | Promise<void> {
  for (const [index, observer] of observers.entries()) {
    const pending = call(observer);
    if (!pending) continue;

    const later = observers.slice(index + 1);
    return later.length === 0 ? pending : pending.then(() => callInTurn(later, call));
  }
}
