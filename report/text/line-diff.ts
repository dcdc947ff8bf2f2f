/** A line diff of an expected and an actual text, for reports. */

import { diffArrays } from 'diff/lib/diff/array.js';

export interface DiffLine {
  readonly side: 'both' | 'expected' | 'actual';
  readonly text: string;
}

/** For each difference, lines of `expected` precede those of `actual`. */
export function lineDiff(expected: string, actual: string): DiffLine[] {
  return diffArrays(expected.split('\n'), actual.split('\n')).flatMap((change) => {
    const side = change.removed ? 'expected' : change.added ? 'actual' : 'both';
    return change.value.map((text) => ({ side, text }));
  });
}
