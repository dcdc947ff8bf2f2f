/** The parts of a run that its steps can use. */

import type { StepResult } from '../../result/step.ts';
import type { Step } from '../../scenario/model.ts';
import type { Commands } from '../actions/commands.ts';
import type { FileEdits } from '../actions/edits.ts';
import type { Shutdowns } from '../actions/shutdowns.ts';
import type { Supervisor } from '../actions/supervisor.ts';
import type { FaultEffectChecker } from '../assertions/effects.ts';
import type { LocatedFailure } from '../assertions/expected-failure.ts';
import type { Monitor } from '../assertions/monitor.ts';
import type { StepOrder } from '../assertions/step-order.ts';
import type { StepSignal, StepSignals } from '../assertions/step-signals.ts';
import type { OtherFailureDraft } from '../failure-draft.ts';
import type { RunObserver } from '../observer.ts';
import type { StepOutcome } from '../outcome.ts';
import type { RunContext } from '../run-context.ts';
import type { StepScope } from '../step-scope.ts';
import type { StepTracker } from '../step-tracker.ts';
import type { StepHandle } from '../view/names.ts';
import type { ViewSources } from '../view/step-view.ts';

export interface RunningStep<V extends Step['verb'] = Step['verb']> {
  readonly context: StepContext;
  readonly step: Step<V>;
  readonly scope: StepScope;
}

/** A fault step that is waiting for its trigger, a system call or an event. */
export interface ArmedStep {
  readonly step: Step<'fault'>;
  readonly path: string;
  readonly handle: StepHandle;
  /** Whether it waits for a call on the disk of a real process. */
  readonly isAtRealCall: boolean;
  disarm(): void;
}

export type CheckingRun = RunningStep<'expect' | 'wait'>;

/** Runs a step with the signal that has missed its limit. */
export type ResumeStep<R> = (running: R, signal: StepSignal) => Promise<StepOutcome | void>;

export interface MissedWaitKeeper {
  /** Offers a step that is about to fail. Returns false if the caller must close the signal. */
  keep<R extends CheckingRun>(running: R, signal: StepSignal, run: ResumeStep<R>): boolean;
}

export interface StepContext extends RunContext {
  readonly observers: readonly RunObserver[];
  readonly commands: Commands;
  readonly edits: FileEdits;
  readonly supervisor: Supervisor;
  readonly shutdowns: Shutdowns;
  readonly signals: StepSignals;
  readonly missedWait: MissedWaitKeeper;
  readonly stepOrder: StepOrder;
  /** Checks that each fault has had an effect. */
  readonly effects: FaultEffectChecker;
  /** All monitors so far, including closed ones. */
  readonly monitors: Monitor[];
  readonly steps: readonly StepResult[];
  readonly stepTracker: StepTracker;
  readonly otherFailures: OtherFailureDraft[];
  readonly viewSources: ViewSources;
  readonly armed: Map<string, ArmedStep>;
  /** The final check that `fails` names, if it has failed. */
  readonly knownFailure: LocatedFailure | undefined;
  /** Called when a final check with these names has failed. If `fails` names it, the run goes on. */
  setAsideIfKnown(labels: readonly string[]): boolean;
  nextFaultId(name: string): string;
  runSteps(steps: readonly Step[], scope: StepScope): Promise<void>;
  runStep(step: Step, scope: StepScope): Promise<StepOutcome>;
  /** Runs a step that gets no result, and whose failure does not fail the run. */
  runUnrecorded(step: Step, scope: StepScope): Promise<void>;
}
