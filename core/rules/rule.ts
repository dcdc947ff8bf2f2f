/**
 * The form of a rule. A rule notes that a run proves less than it seems to, or shows a failure that no check has caught.
 * Each is a module in a `rules` directory, named after its code, that exports the rule and its `examples`.
 * A rule that only words a decision says in its header where that is made: "Decided in FILE."
 *
 * After adding one, run `npm run generate`. That lists it in its directory's `index.ts`, in catalogue.json and in the docs.
 */

import type { Facts, Text } from '../base/errors/message.ts';
import type { Observation, ObservationKind } from '../base/observation.ts';
import type { Effect, Note } from '../result/note.ts';

export interface Rule {
  /** The code of its notes, by which `without` waives them. */
  readonly code: string;
  /** A rule may inform only if the claim is proved despite its note, and its header must say why. */
  readonly effect: Effect;
  /** The note stands only if no loop iteration, matrix cell or seed has withdrawn it. */
  readonly isAboutAllRuns?: boolean;
  /** `{name}` stands for a fact of the finding, and "it" for the subject of the observation. */
  readonly message: string;
  readonly hint: string;
  /** A pure function for each kind of observation that the rule reads. */
  readonly judge: {
    readonly [Kind in ObservationKind]?: (
      observation: Observation<Kind>,
      context: JudgeContext,
    ) => Judgement;
  };
}

/** `withdrawn` removes the rule's note on this subject. Without a finding, the rule has nothing to say. */
export type Judgement = Finding | readonly Finding[] | 'withdrawn' | false | undefined;

export interface Finding {
  readonly facts?: Facts;
  /** These replace the rule's texts, where those do not fit. A message needs its own hint. */
  readonly message?: Text | undefined;
  readonly hint?: Text | undefined;
  /** The note only informs, whatever the rule's effect. */
  readonly isMinor?: boolean | undefined;
  /** The note refutes, whatever the rule's effect. */
  readonly isRefutation?: boolean | undefined;
  /** What the note describes may have caused the run's failure, which then proves nothing. */
  readonly mayCauseFailure?: boolean | undefined;
  /** It supersedes the earlier note on this subject. Otherwise the more severe of the two is kept. */
  readonly isUpdate?: boolean;
}

export interface JudgeContext {
  /** The notes so far. */
  notes(): readonly Note[];
  /** Those of them that are at the place of the observation. */
  notesHere(): readonly Note[];
}

/** test/core/rules runs every example, and looks only at the notes of its own rule. */
export type Example = {
  readonly shows: string;
  readonly gives: ExpectedNote | 'withdrawal' | 'nothing';
} & (
  | { readonly observation: Observation; readonly earlier?: readonly Observation[] }
  /** For a rule whose condition needs the cluster. The default cluster is `quorate/zookeeper`. */
  | { readonly scenario: string }
);

interface ExpectedNote {
  /** A part of its message or hint. */
  readonly says: string;
  readonly isMinor?: boolean;
  readonly isRefutation?: boolean;
}
