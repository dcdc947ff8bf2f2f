/**
 * A note is a remark on a run: a check was vacuous, a member crashed, or a plugin's code has a probable mistake.
 *
 * Validation, the timeline, the watch and the verdict all create and read this type. `createNote` in
 * core/scenario/strict.ts makes one, and released-notes.ts converts it to and from the shapes that users see.
 */

import type { Text } from '../base/errors/message.ts';
import type { Span } from '../plugin/values/source.ts';

export interface Note {
  /** What the note is about: the text of a check or step, or the name of an invariant or program. */
  readonly subject: string;
  /** A code from the table of warnings, or `IDLE`. */
  readonly code: string;
  /** The strict rule that gave the note: `code`, or `code:case`. It decides the level at which the note fails a run. */
  readonly rule: string;
  readonly message: Text;
  readonly hint?: Text | undefined;
  /** Undefined only for an idle invariant, which is not written in the user's files. */
  readonly at: Span | undefined;
  /** The note only informs, at every strict level. */
  readonly isMinor?: boolean | undefined;
}

export type LocatedNote = Note & { readonly at: Span };

export function isLocated(note: Note): note is LocatedNote {
  return note.at !== undefined;
}

/** The code of a note that its subject had nothing to check. Users never see it. */
export const IDLE = 'idle';

/** The code of a note that a stall of the machine could have changed the verdict of a run with real processes. */
export const STALLED = 'check/machine-too-slow';

export function idleNote(subject: string, message: Text, at?: Span): Note {
  return { subject, code: IDLE, rule: IDLE, message, at, isMinor: true };
}
