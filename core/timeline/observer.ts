/** How the parts of a run follow its steps, and record what they see. */

import type { Observation } from '../base/observation.ts';
import type { StepResult } from '../result/step.ts';
import type { Subject } from '../rules/judge.ts';
import type { Step } from '../scenario/model.ts';
import type { FailureReason } from './failure-draft.ts';
import type { PassedChecks, StepOutcome } from './outcome.ts';
import type { StepScope } from './step-scope.ts';

/** Records a fact for the rules. */
export type Observe = (observation: Observation, subject: Subject) => void;

export type Dispatch = (step: Step) => Promise<StepOutcome | void>;

/**
 * The runner calls each of these on all observers in turn, and in the order of this list. Only for a step that fails does
 * `onStepResult` come before `onStepEnd`.
 */
export interface RunObserver {
  onStepBegin?(step: Step, scope: StepScope): void;
  /** Runs the step in the observer's own way. At most one observer has this. */
  aroundStep?(step: Step, scope: StepScope, dispatch: Dispatch): ReturnType<Dispatch>;
  /** The step's work is over, whether or not it has passed. */
  onStepEnd?(scope: StepScope): void;
  onStepPass?(step: Step, scope: StepScope, beganUs: number, outcome: StepOutcome): void;
  /** Also called for a step that was skipped or has failed. */
  onStepResult?(result: StepResult): void;
  onTimelineEnd?(monitored: PassedChecks): void;
  beforeFinalChecks?(): void;
  afterFinalChecks?(): void | Promise<void>;

  /** Called at any time. If it returns true, the failure does not count for the run. */
  absorbsFailure?(reason: FailureReason): boolean;
  /** Whether the run should be able to go on after its last step. */
  readonly mayGoOn?: boolean;
  /** While this is set, no further step begins. */
  readonly suspension?: Promise<never> | undefined;
}
