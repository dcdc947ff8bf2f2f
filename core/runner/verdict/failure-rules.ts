/** The rules that select the failure of one execution. Each gets the choice of the rules before it. */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { Sighting } from '../../result/result.ts';
import { type LocatedFailure, NO_STEPS } from '../../timeline/assertions/expected-failure.ts';
import { sometimesFailure } from '../../timeline/assertions/final-checks.ts';
import type { FailureDraft } from '../../timeline/failure-draft.ts';

export interface ExecutionEvidence {
  readonly endUs: number;
  readonly wasInterrupted: boolean;
  /** Whether the scenario also runs with other seeds. */
  readonly isSweep: boolean;
  /** The first failure of a step, a monitor, an invariant or a host. */
  readonly timelineFailure: LocatedFailure | undefined;
  /** The step that was still waiting when no further event could occur. */
  readonly stalledStep: { readonly title: Text; readonly at: Span } | undefined;
  readonly sightings: readonly Sighting[];
  /** A history that is not linearizable, or that could not be judged. */
  readonly historyFailure: FailureDraft | undefined;
  /** Whether a check has read the measure `lost`, and got no value because the history has no verdict. */
  readonly isLossUnknown?: boolean;
  /** The failed check of `eventually` that `fails` names, which the timeline has set aside. */
  readonly knownFailure: LocatedFailure | undefined;
}

type Selected = LocatedFailure | undefined;

export function failIfStalled(selected: Selected, evidence: ExecutionEvidence): Selected {
  if (selected || !evidence.stalledStep) return selected;
  const { title, at } = evidence.stalledStep;
  const message = msg`[nothing-happens-any] no further event can occur, but this step still waits: ${title}`;
  return outsideSteps({ kind: 'expectation', message, at, exit: 1, time: evidence.endUs });
}

/** In a sweep, another seed may still meet a `sometimes`. */
export function failIfNeverHeld(selected: Selected, evidence: ExecutionEvidence): Selected {
  if (selected || evidence.wasInterrupted || evidence.isSweep) return selected;
  const failure = sometimesFailure(evidence.sightings, evidence.endUs);
  return failure && outsideSteps(failure);
}

/**
 * A linearizability violation replaces a failed check, because it happened earlier. A history without a verdict
 * replaces only the check that it has left unknown.
 */
export function failByHistory(selected: Selected, evidence: ExecutionEvidence): Selected {
  const { historyFailure, isLossUnknown } = evidence;
  if (!historyFailure) return selected;
  const isCause = historyFailure.kind === 'invariant' || isLossUnknown;
  const replacesCheck = selected?.failure.exit === 1 && isCause;
  return !selected || replacesCheck ? outsideSteps(historyFailure) : selected;
}

/** An expected failure counts last, so that it cannot hide another one. */
export function restoreKnownFailure(selected: Selected, evidence: ExecutionEvidence): Selected {
  return selected ?? evidence.knownFailure;
}

function outsideSteps(failure: FailureDraft): LocatedFailure {
  return { failure, failedIn: NO_STEPS };
}
