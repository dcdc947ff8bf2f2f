/** What a timeline needs to know about the mode of its run: simulated, real, served or interactive. */

import type { Step } from '../scenario/model.ts';
import type { Check } from '../scenario/step-parts.ts';
import type { StepScope } from './step-scope.ts';
import type { StepView } from './view/step-view.ts';

export interface TimelineMode {
  /** False if the run goes on until it is stopped. It then has no time limit, and its monitors stay open. */
  readonly endsWithTimeline: boolean;
  /** How late a step with `at` may begin. */
  readonly slackUs: number;
  /** Whether checks can be recorded before and after their step. This needs checks without slack. */
  readonly canWatchChecks: boolean;
  /** Whether the cluster's `restart-times` can be imposed on its daemons. */
  readonly appliesRestartTimes: boolean;
  /** Set if waiting takes wall-clock time. A command is then killed this long after its limit. */
  readonly commandGraceUs?: number;
  /** Turns the output of commands into what a terminal shows of it. */
  readonly onScreen?: (output: string) => string;
}

/** Returns the path of the next step. Steps that a user types are numbered too. */
export type NextPath = () => string;

/** The points at which a mode can act or pause, in the order in which the timeline reaches them. */
export interface TimelineHooks {
  afterSetup?(): void;
  afterWorkloadsStart?(): void;
  /** `path` is the step's position in the file. */
  beforeStep?(step: Step, scope: StepScope, nextPath: NextPath, path: string): Promise<void>;
  /** Returns why the step should be skipped, if it should. */
  skipReason?(scope: StepScope): string | undefined;
  onStepBegin?(step: Step, scope: StepScope): void;
  /** Called when the checks of `expect`, `wait` or a `whenever`'s `then` have passed in this view. */
  onChecksPassed?(checks: readonly Check[], world: StepView, sinceUs: number | undefined): void;
  onStepFailure?(step: Step, scope: StepScope, error: Error): Promise<void>;
  afterLastStep?(scope: StepScope, nextPath: NextPath): Promise<void>;
  afterFinalChecks?(): Promise<void>;
  /** Called at any time, by a replay. */
  pause?(): void;
}
