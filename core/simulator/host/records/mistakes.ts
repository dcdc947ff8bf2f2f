/** A probable mistake in a plugin's code that a run has met. It is stored as a trace annotation, and not hashed. */

import type { WarningCode } from '../../../base/errors/warnings.ts';
import type { Lane } from '../../kernel/lane.ts';

export interface Mistake {
  /** The code of the note, such as `check/unknown-option`. */
  readonly code: WarningCode;
  /** The values to fill into the warning's message. */
  readonly facts: Readonly<Record<string, string>>;
  /** The path of the step at which the note points. Default: the scenario. */
  readonly step?: string;
  /** The name that the code used, and the valid names. The note suggests the closest one. */
  readonly spelling?: { readonly given: string; readonly known: readonly string[] };
  /** The name to suggest, if the caller knows a better one than the closest spelling. */
  readonly meant?: string | undefined;
  /**
   * If true, the note is informational and does not fail `--strict`, unless `spelling` identifies the intended name.
   */
  readonly isMinor?: boolean;
}

export interface ProgramMistake extends Mistake {
  readonly program: string;
  /** Set if the mistake is a case of its code that has a strict rule of its own. */
  readonly rule?: `${WarningCode}:${string}`;
}

/** A script needed a program or feature that the simulation lacks. It counts only if a daemon started the script. */
export const SCRIPT_INCOMPLETE = 'check/script-incomplete' satisfies WarningCode;

export const MISTAKE_TAG = 'mistake';

export function annotateMistake(lane: Lane, mistake: ProgramMistake): void {
  const words = [MISTAKE_TAG, JSON.stringify(mistake)];
  lane.annotateOnce(words.join(' '), words);
}

export function fromMistakeAnnotation([, mistake]: readonly string[]): ProgramMistake {
  return JSON.parse(mistake!);
}
