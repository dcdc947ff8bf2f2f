/** The parsed `fails` of a scenario: the failure that it must have. */

import type { Span } from '../plugin/source.ts';

/** Values of `fails: { by: … }` in addition to invariants and the names of steps. */
export const FAILURE_KINDS = ['expectation', 'always', 'never', 'fault', 'linearizability'];

export interface ExpectedFailure {
  /** An invariant, one of {@link FAILURE_KINDS}, or the handle or name of a step. */
  readonly by: string;
  /** Handle or name of the step that must be running when the failure occurs. */
  readonly step: string | undefined;
  readonly at: Span;
}

/** `Failure.by` of a command that failed because it is not modelled. `fails` never accepts it. */
export const NOT_MODELLED_FAILURE = 'not-modelled';
