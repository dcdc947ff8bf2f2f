/** What the reader of a format returns, and how it hands nested text to the reader of another. */

import type { TextEdit } from '../text-edits.ts';
import type { Passage } from './passage.ts';

/**
 * Why a value is taken for a secret:
 * - `named`: its name, option or place in a URL says so.
 * - `typed`: it is given to a program that Quorate may simulate, such as `kinit` or `keytool`.
 * - `suspect`: its name is used for other things too, as `auth` and `key` are.
 * - `remark`: it follows a name such as `password:` in the middle of a sentence.
 * - `opaque`: it could hold anything, as the body of a request can.
 */
export type SecretSign = 'named' | 'typed' | 'suspect' | 'remark' | 'opaque';

export interface Sighting {
  readonly value: Passage;
  readonly sign: SecretSign;
  /** Set for a ZooKeeper login, whose password and hash must still match when they are replaced. */
  readonly login?: { readonly user: string; readonly part: 'password' | 'hash' };
}

/** What the readers know about the cluster's `programs`. */
export interface KnownPrograms {
  /** The words that each command line of this program begins with. They are part of no text that is being read. */
  commandsOf(name: string): Passage[][];
  /** Like `mayContainSecret`, but the clue may be in the command of a program that the text names. */
  mayContainSecret(text: string): boolean;
}

export interface FormatReaders {
  readonly programs: KnownPrograms;
  /** Chooses the format by the name, which may be empty, and by the contents. */
  file(name: string, text: Passage): Sighting[];
  shell(script: Passage): Sighting[];
  /** For text without a known format. */
  text(text: Passage): Sighting[];
}

export function asRemarks(sightings: readonly Sighting[]): Sighting[] {
  return sightings.map((one) => (one.sign === 'named' ? { ...one, sign: 'remark' } : one));
}

/**
 * Returns the edits of the outermost text that replace the values. Of two that overlap, the one that starts first wins.
 * @param replace returns the text for each range of the value, or undefined to keep the value
 */
export function editsFor(
  sightings: readonly Sighting[],
  replace: (sighting: Sighting, lengths: readonly number[]) => readonly string[] | undefined,
): TextEdit[] {
  const located = sightings
    .map((sighting) => {
      const ranges = sighting.value.ranges();
      return { sighting, ranges, start: ranges[0]!.start, end: ranges.at(-1)!.end };
    })
    .sort((a, b) => a.start - b.start || b.end - a.end);
  let replacedUntil = 0;
  return located.flatMap(({ sighting, ranges, start, end }) => {
    if (start < replacedUntil) return [];
    const lengths = ranges.map((range) => range.end - range.start);
    const texts = replace(sighting, lengths);
    if (texts === undefined) return [];
    replacedUntil = end;
    return ranges.map((range, at) => ({ ...range, text: texts[at] ?? '' }));
  });
}
