/**
 * The form of a strict rule. A rule marks a run that passed, but proves less than it seems to. Each is a module in a
 * `rules` directory, named after its code, that exports the rule and its `examples`.
 *
 * After adding one, run `npm run generate`. That lists it in its directory's `index.ts`, in catalogue.json and in the docs.
 */

import type { Facts, Text } from '../base/errors/message.ts';
import type { Observation, ObservationKind } from '../base/observation.ts';
import type { Note } from '../result/note.ts';

export interface Severity {
  /** The lowest strict level at which the note fails a run. All five are frozen, so a new rule only `informs`. */
  readonly level: 1 | 2 | 3 | 4 | 5 | 'informs';
  /** The release that added it. */
  readonly since: `${number}.${number}.${number}`;
}

export interface Rule extends Severity {
  /** The code of its notes, by which `without` turns it off. */
  readonly code: string;
  /** Cases that were added at a later level. The note then names its rule as `code:case`. */
  readonly cases?: Readonly<Record<string, Severity>>;
  /** The note stands only if no loop iteration, matrix cell or seed has refuted it. */
  readonly isAboutAllRuns?: boolean;
  readonly ignoresWithout?: boolean;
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

/** `refuted` withdraws the rule's note on this subject. Without a finding, the rule has nothing to say. */
export type Judgement = Finding | readonly Finding[] | 'refuted' | false | undefined;

export interface Finding {
  readonly case?: string | undefined;
  readonly facts?: Facts;
  /** These replace the rule's texts, where those do not fit. A message needs its own hint. */
  readonly message?: Text | undefined;
  readonly hint?: Text | undefined;
  /** The note only informs, at every level. */
  readonly isMinor?: boolean | undefined;
  /** It supersedes the earlier note on this subject. Otherwise the more severe of the two is kept. */
  readonly isUpdate?: boolean;
}

export interface JudgeContext {
  /** The notes so far. */
  notes(): readonly Note[];
  /** Those of them that are at the place of the observation. */
  notesHere(): readonly Note[];
  /** The lowest level that the note for another observation would fail. */
  levelOf(observation: Observation): number;
}

/** test/core/rules runs every example, and looks only at the notes of its own rule. */
export type Example = {
  readonly shows: string;
  readonly gives: ExpectedNote | 'refutation' | 'nothing';
} & (
  | { readonly observation: Observation; readonly earlier?: readonly Observation[] }
  /** For a rule whose condition needs the cluster. The default cluster is `quorate/zookeeper`. */
  | { readonly scenario: string }
);

interface ExpectedNote {
  readonly case?: string;
  /** A part of its message or hint. */
  readonly says: string;
  readonly isMinor?: boolean;
}
