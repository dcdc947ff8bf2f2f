/** A failure as the timeline knows it. After the run, the diagnosis adds its causes. */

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
import type { EventRef } from '../simulator/kernel/trace.ts';
import { SelectionError } from './view/selection.ts';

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
