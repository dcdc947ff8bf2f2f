/**
 * A scenario as an exercise: a learner takes over the cluster at the step `as: fix`, and is done when
 * `eventually` holds. With a `message`, it is also an entry in the list of known troubles.
 */

import { createMessage, type Message } from '../errors/message.ts';

/** Creates a message from a text that a file provides in both English and Chinese. */
export function bilingual(en: string, zh: string): Message {
  return createMessage('bilingual', { zh }, en);
}

export interface ExerciseTexts {
  /** The goal of the exercise, in one sentence. */
  readonly task: string;
  /** Shown one by one. */
  readonly hints: readonly string[];
  readonly reason: string | undefined;
  /** The value of `fix`: what to do, in words. */
  readonly cure: string | undefined;
}

export interface Exercise extends ExerciseTexts {
  /** The error message that users search for. Each further line is an alternative. */
  readonly message: string | undefined;
  /** The same texts in Chinese. Missing ones fall back to English. */
  readonly zh: ExerciseTexts | undefined;
}

export interface Trouble {
  /** For the command line: `troubles/safe-mode`. */
  readonly name: string;
  readonly file: string;
  readonly title: string;
  readonly message: string;
  /** A regular expression that finds the message in logs, if parts of the message vary. */
  readonly pattern?: string;
  /** For a message with several causes: a regular expression for the logger, a port or a nearby line. */
  readonly context?: string;
  /** `context` in words: `the port is 8485`. */
  readonly when?: string;
  /** The message is generic. It is explained only if no more specific trouble matches. */
  readonly general?: boolean;
  /** False if the trouble comes from the table of log lines. `file` is then the path of that table. */
  readonly hasExercise?: boolean;
  /** The id of the trouble's failure mode. */
  readonly mode?: string;
  readonly reason: string;
  readonly cure: string;
  readonly zh?: { readonly reason: string; readonly cure: string };
}

/**
 * Given the handles of a timeline, returns the index of the first step that the learner has to find, or -1.
 * The former handle `cure` wins, because a file that has it may use `fix` for another step.
 */
export function findFixStep(handles: readonly unknown[]): number {
  return handles.indexOf(handles.includes('cure') ? 'cure' : 'fix');
}

/** The handle of the step whose commands a learner sees at the beginning. */
export const SYMPTOM_HANDLE = 'symptom';

/** The `note` of the step that replaces the solution on a homework site. */
export const HIDDEN_SOLUTION_NOTE = 'withheld';

/** All help texts, in the order in which they are revealed: hints, reason, fix. */
export function exerciseHelpTexts({ hints, reason, cure }: ExerciseTexts): readonly string[] {
  return [...hints, reason, cure].filter((text) => text !== undefined);
}
