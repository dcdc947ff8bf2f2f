/** The result of a step: its data, or a failure with the expected and actual values. */

import { type Text, TranslatableError } from '../base/errors/message.ts';
import type { Violation } from '../plugin/matchers/world.ts';
import { UnavailableValueError } from '../plugin/values/bound-options.ts';
import type { Span } from '../plugin/values/source.ts';
import type {
  InterruptedStep,
  LookSummary,
  OtherFailure,
  ShownOperation,
} from '../result/failure.ts';
import type { CommandResult } from '../result/step.ts';
import type { Step } from '../scenario/model.ts';
import type { Check } from '../scenario/step-parts.ts';
import type { EventRef } from '../simulator/kernel/trace.ts';
import type { BoundNames } from './view/names.ts';
import { SelectionError } from './view/selection.ts';
import type { StepView } from './view/step-view.ts';
import type { CheckSample } from './watch/record.ts';

/** A failure before its causes are determined from the trace. */
export interface FailureDraft {
  readonly kind: string;
  /** The name that `fails` matches, if it differs from the kind. */
  readonly by?: string;
  readonly message: Text;
  readonly at: Span;
  readonly step?: string | undefined;
  readonly during?: readonly InterruptedStep[];
  /** The path of the group whose `always`, `never` or `whenever` has failed. */
  readonly group?: string | undefined;
  readonly expected?: Text | undefined;
  readonly actual?: Text | undefined;
  readonly nearest?: Text;
  readonly matched?: Text;
  readonly comparable?: boolean;
  readonly attempts?: number;
  readonly looks?: LookSummary | undefined;
  readonly isFinal?: boolean | undefined;
  readonly hadHeld?: boolean;
  readonly remark?: Text | undefined;
  readonly violations?: readonly Violation[] | undefined;
  readonly evidence?: readonly EventRef[] | undefined;
  /** The kinds of events that the failed check counts. */
  readonly countedKinds?: readonly string[];
  /** The first few acknowledged writes that are lost. */
  readonly lostWrites?: readonly LostWriteDraft[];
  readonly subject?: CheckSubject;
  /** The znode that the failed check is about. */
  readonly znode?: string | undefined;
  readonly history?: readonly ShownOperation[];
  /** The event that caused the failure, and the starting point of the cause analysis. */
  readonly about?: EventRef | undefined;
  readonly exit: 1 | 2 | 3;
  readonly hint?: Text | undefined;
  readonly detail?: string | undefined;
  readonly time: number;
}

/** What the checks of a failed step have looked at. */
export interface CheckSubject {
  readonly hosts: readonly string[];
  /** The plugins that declare the checks, and the roles and events that they name. */
  readonly plugins: readonly string[];
}

/** A check of `eventually` that failed after the first. */
export interface OtherFailureDraft {
  readonly failure: OtherFailure;
  readonly evidence: readonly EventRef[];
  readonly countedKinds: readonly string[];
}

export interface LostWriteDraft {
  readonly value: unknown;
  readonly startUs: number;
  readonly endUs: number;
  /** The host that acknowledged it, if the workload knows. */
  readonly server: string | undefined;
  /** The end of the first read that shows the loss. */
  readonly missedUs: number;
}

/** A failure draft in which the time defaults to now, and the exit code to 1. */
export type FailureReason = Omit<FailureDraft, 'exit' | 'time'> & Partial<FailureDraft>;

export class StepFailure extends TranslatableError {
  commands: readonly CommandResult[] = [];

  constructor(
    message: Text,
    readonly draft: Partial<FailureDraft> = {},
  ) {
    super(message);
  }
}

/** Whether the error is an expected kind of step failure, as opposed to a bug. */
export function isStepError(error: unknown): error is Error {
  return [StepFailure, SelectionError, UnavailableValueError].some((type) => error instanceof type);
}

/** The place of a step in its list. `outer` is the place of the group, if later steps see the group's names. */
export interface StepPosition {
  readonly steps: readonly Step[];
  readonly index: number;
  readonly outer: StepPosition | undefined;
}

export interface StepScope {
  readonly position?: StepPosition | undefined;
  readonly names: BoundNames;
  readonly path: string;
  readonly depth: number;
  readonly setup: boolean;
  /** True if the step runs concurrently with others: in a branch of `parallel`, or requested by an external client. */
  readonly beside?: boolean;
  /** True for a step that was entered interactively. The failure of such a step does not end the run. */
  readonly byHand?: boolean;
  /** The terminal for commands that name none. Default: the main terminal of the host. */
  readonly terminal?: string;
  /** The paths of the enclosing branches of `parallel`, if any. Their commands do not wait for a busy terminal. */
  readonly branches?: readonly string[];
  /** True if an external client requested the step. A fault without effect then does not fail the run. */
  readonly outside?: boolean;
}

export interface StepOutcome {
  readonly commands?: readonly CommandResult[];
  /** The hosts selected by a fault, or by `write`. */
  readonly hosts?: readonly string[];
  /** The hosts that a fault affects. */
  readonly hit?: readonly string[];
  /** For a step with `since`: how long after that time it was satisfied. */
  readonly heldAfterUs?: number | undefined;
  /** Why a step with `if possible` was skipped. */
  readonly skipped?: Text;
  /** The checks of an `expect` or a `wait`, or the monitors of a group. */
  readonly passed?: PassedChecks;
  /** The command of a `run`, if the step expects something of it. */
  readonly repeatable?: RepeatableCommand;
}

/** What a `run` hands over to the watch. */
export interface RepeatableCommand {
  /** The step has `expect` or `exit`, as opposed to just running the command. */
  readonly statesResult: boolean;
  /** When the last attempt began that did not have the expected result. */
  readonly mismatchedUs: number | undefined;
  /** For each host: types it again, and returns how the result differs from the expected one, if at all. */
  readonly repeats: readonly ((patienceUs: number) => Promise<ResultChange | undefined>)[];
}

export interface ResultChange {
  readonly saw: Text;
  /** The command should have succeeded, but has failed or not finished. */
  readonly isError: boolean;
}

/** What a step or a monitor hands over to the watch. */
export interface PassedChecks {
  /** Returns a new view in which the check has the hosts and the time window with which it passed. */
  viewOf(check: Check): StepView;
  /** Whether the check has passed on a state that ends by itself. */
  isTransient?(check: Check): boolean;
  lapseOf?(check: Check): Lapse | undefined;
  /** The step got the note `check/too-soon`. */
  readonly isTooSoon?: boolean;
}

/** A check held in time, as `since` allows, but no longer does when its step ends. */
export interface Lapse {
  readonly heldUs: number;
  readonly wasTransient: boolean;
  readonly end: CheckSample;
}
