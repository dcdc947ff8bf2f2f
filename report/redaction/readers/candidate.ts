/** What the reader of a format returns, and how it hands nested text to the reader of another. */

import type { TextEdit } from '../text-edits.ts';
import type { MappedText } from './mapped-text.ts';

/**
 * Why a value is taken for a secret:
 * - `named`: its name, option or place in a URL says so.
 * - `typed`: it is given to a program that Quorate may simulate, such as `kinit` or `keytool`.
 * - `suspect`: its name is used for other things too, as `auth` and `key` are.
 * - `prose`: it follows a name such as `password:` in the middle of a sentence.
 * - `opaque`: it could hold anything, as the body of a request can.
 */
export type SecretEvidence = 'named' | 'typed' | 'suspect' | 'prose' | 'opaque';

export interface SecretCandidate {
  readonly value: MappedText;
  readonly evidence: SecretEvidence;
  /** Set for a ZooKeeper login, whose password and hash must still match when they are replaced. */
  readonly login?: { readonly user: string; readonly part: 'password' | 'hash' };
}

/** What the readers know about the cluster's `programs`. */
export interface KnownPrograms {
  /**
   * Returns each command line defined for this program, as words. The words do not map back to the text being scanned.
   */
  commandsOf(name: string): MappedText[][];
  /** Like `mayContainSecret`, but the keyword may be in the command of a program that the text names. */
  mayContainSecret(text: string): boolean;
}

export interface FormatReaders {
  readonly programs: KnownPrograms;
  /** Chooses the format by the name, which may be empty, and by the contents. */
  file(name: string, text: MappedText): SecretCandidate[];
  shell(script: MappedText): SecretCandidate[];
  /** For text without a known format. */
  text(text: MappedText): SecretCandidate[];
}

export function asProse(candidates: readonly SecretCandidate[]): SecretCandidate[] {
  return candidates.map((candidate) =>
    candidate.evidence === 'named' ? { ...candidate, evidence: 'prose' } : candidate,
  );
}

/**
 * Returns the edits of the outermost text that replace the values. Of two that overlap, the one that starts first wins.
 * @param replace returns the text for each range of the value, or undefined to keep the value
 */
export function editsFor(
  candidates: readonly SecretCandidate[],
  replace: (
    candidate: SecretCandidate,
    lengths: readonly number[],
  ) => readonly string[] | undefined,
): TextEdit[] {
  const located = candidates
    .map((candidate) => {
      const ranges = candidate.value.ranges();
      return { candidate, ranges, start: ranges[0]!.start, end: ranges.at(-1)!.end };
    })
    .sort((a, b) => a.start - b.start || b.end - a.end);

  let replacedUntil = 0;
  return located.flatMap(({ candidate, ranges, start, end }) => {
    if (start < replacedUntil) return [];
    const lengths = ranges.map((range) => range.end - range.start);
    const texts = replace(candidate, lengths);
    if (texts === undefined) return [];
    replacedUntil = end;
    return ranges.map((range, at) => ({ ...range, text: texts[at] ?? '' }));
  });
}
