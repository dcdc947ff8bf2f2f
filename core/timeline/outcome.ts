/** What a step returns: data for its result, and what the watch needs to keep testing its checks. */

import type { Text } from '../base/errors/message.ts';
import type { CommandResult } from '../result/step.ts';
import type { Check } from '../scenario/step-parts.ts';
import type { StepView } from './view/step-view.ts';
import type { CheckSample } from './watch/record.ts';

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
  /** The end of the step's `within`. */
  readonly deadlineUs?: number;
  lapseOf?(check: Check): Lapse | undefined;
  /** If the step has `within` and no `for`: when that window opened. */
  readonly awaitedFromUs?: number | undefined;
}

/** A check held in time, as `since` allows, but no longer does when its step ends. */
export interface Lapse {
  readonly heldUs: number;
  readonly wasTransient: boolean;
  readonly end: CheckSample;
}
