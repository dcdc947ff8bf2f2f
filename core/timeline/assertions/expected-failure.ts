/** Handles scenarios that are expected to fail (`fails`). Such a scenario passes only with the specified failure. */

import {
  concat,
  english,
  joinTexts,
  messageAt,
  msg,
  render,
  type Text,
  term,
} from '../../base/errors/message.ts';
import type { Failure } from '../../result/failure.ts';
import { blankFailure } from '../../scenario/blank.ts';
import {
  type ExpectedFailure,
  FAILURE_KINDS,
  LOST_WRITES,
  NOT_MODELLED_FAILURE,
} from '../../scenario/fails.ts';
import type { FailureDraft } from '../failure-draft.ts';

/** The `as` and `name` values of the steps in which a run failed. */
export interface FailedSteps {
  readonly running: readonly string[];
  /** The step that failed itself, and the groups around it. */
  readonly own: readonly string[];
  /** A stage failed, so that none of the timeline's steps has run. */
  readonly isStage: boolean;
}

export interface LocatedFailure {
  readonly failure: FailureDraft;
  readonly failedIn: FailedSteps;
}

export const NO_STEPS: FailedSteps = { running: [], own: [], isStage: false };

/** A step that fails in one of these ways has checked nothing. */
const UNTRIED_KINDS = ['selector', 'bound-number', 'undecided'];

/** Compares the actual failure with `fails`. */
export function applyExpectedFailure(
  fails: ExpectedFailure | undefined,
  failure: Failure | undefined,
  steps: FailedSteps,
): { readonly failure?: Failure | undefined; readonly expectedFailure?: Failure } {
  if (!fails) return { failure };
  if (!failure) return { failure: missingFailure(fails) };
  if (failure.exit === 1 && matchesExpected(fails, failure, steps)) {
    return { expectedFailure: failure };
  }
  return { failure: differentFailure(fails, failure, steps.running) };
}

/** Whether `fails` expects this failure, and singles out its step by name. */
export function isNamedBy(
  fails: ExpectedFailure | undefined,
  { kind, by = kind, exit }: FailureDraft,
  steps: FailedSteps,
): boolean {
  if (!fails || exit !== 1 || !steps.own.includes(fails.step ?? fails.by)) return false;
  return matchesExpected(fails, { kind, by }, steps);
}

/**
 * `by` matches either what has failed (an invariant or a kind of check), or the name of the failed step or of a group
 * around it. A kind is never taken for a step's name. `step`, which the user writes as `at`, only has to be running. A
 * failure that has tested nothing, such as one during setup, never matches.
 */
function matchesExpected(
  { by, step }: ExpectedFailure,
  failure: Pick<Failure, 'kind' | 'by'>,
  { running, own, isStage }: FailedSteps,
): boolean {
  if (failure.by === NOT_MODELLED_FAILURE || isStage || UNTRIED_KINDS.includes(failure.kind))
    return false;
  if (step !== undefined && !running.includes(step)) return false;
  // A history with a lost write is not linearizable either.
  if (failure.by === LOST_WRITES && by === 'linearizability') return true;
  return failure.by === by || (!FAILURE_KINDS.includes(by) && own.includes(by));
}

function describeFails({ by, step }: ExpectedFailure): Text {
  return step === undefined ? by : msg`[at-step] ${by}, at \`${step}\``;
}

function missingFailure(fails: ExpectedFailure): Failure {
  const message = msg`[had-break-nothing] the scenario was expected to fail with ${describeFails(fails)}, but nothing failed`;
  return render({
    ...blankFailure({ kind: 'fails', by: 'fails', message: english(message), at: fails.at }),
    message,
    expected: msg`[breaks] fails with ${describeFails(fails)}`,
    actual: msg`[everything-held-end] all checks passed`,
  });
}

function differentFailure(
  fails: ExpectedFailure,
  failure: Failure,
  names: readonly string[],
): Failure {
  const where =
    names.length === 0 ? '' : msg`[at-steps] , at ${names.map((name) => `\`${name}\``).join(', ')}`;

  return render({
    ...failure,
    kind: failure.exit === 1 ? 'fails' : failure.kind,
    message: msg`[had-break-but] the scenario was expected to fail with ${describeFails(fails)}, but instead: ${messageAt(failure, 'message')}`,
    expected: msg`[breaks] fails with ${describeFails(fails)}`,
    actual: joinTexts(
      [msg`[broke] failed with ${failure.by}${where}`, ...expectedAndActual(failure)],
      '\n',
    ),
    comparable: false,
  });
}

function expectedAndActual(failure: Failure): Text[] {
  const line = (label: string, text: Text | undefined) =>
    text === undefined ? [] : [concat`${term(label)} ${text}`];
  return [
    ...line('expected', messageAt(failure, 'expected')),
    ...line('saw', messageAt(failure, 'actual')),
  ];
}
