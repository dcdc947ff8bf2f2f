/**
 * A note is a remark on a run: a check was vacuous, a member crashed, or a plugin's code has a probable mistake.
 *
 * The rules (core/rules) make them, and stored-notes.ts converts them to and from the shapes that users see.
 */

import type { Text } from '../base/errors/message.ts';
import type { Span } from '../plugin/values/source.ts';

/**
 * What a note does to a strict run that has passed:
 * - `refutes`: Quorate saw the claim break, so the verdict is FAIL, and the cluster needs a fix.
 * - `doubts`: the run did not prove the claim, so the verdict is UNKNOWN, and the test needs a fix.
 * - `informs`: the claim is proved all the same.
 */
export type Effect = 'refutes' | 'doubts' | 'informs';

const BY_SEVERITY: readonly Effect[] = ['informs', 'doubts', 'refutes'];

export interface Note {
  /** What the note is about: the text of a check or step, or the name of an invariant or program. */
  readonly subject: string;
  /** The code of a rule, or `IDLE`. */
  readonly code: string;
  readonly effect: Effect;
  readonly message: Text;
  readonly hint?: Text | undefined;
  /** Undefined only for an idle invariant, which is not written in the user's files. */
  readonly at: Span | undefined;
  /** What it describes may have caused the run's failure. */
  readonly mayCauseFailure?: boolean | undefined;
  /** The entry of `without` that accepts it. */
  readonly waiver?: { readonly because: string; readonly at: Span } | undefined;
}

export type LocatedNote = Note & { readonly at: Span };

export function isLocated(note: Note): note is LocatedNote {
  return note.at !== undefined;
}

/** The code of a note that its subject had nothing to check. Users never see it. */
export const IDLE = 'idle';

export function idleNote(subject: string, message: Text, at?: Span): Note {
  return { subject, code: IDLE, effect: 'informs', message, at };
}

/** Returns the first if both have the same effect. */
export function moreSevere<N extends Note>(first: N, second: N): N {
  return BY_SEVERITY.indexOf(second.effect) > BY_SEVERITY.indexOf(first.effect) ? second : first;
}
