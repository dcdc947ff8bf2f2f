/** Compares a transcript's expected text with the actual terminal output, and rewrites the text to match. */

import { maxBy } from '../../base/util/lists.ts';
import { matchLine, matchText, type NameResolver, trimmedLines } from './pattern.ts';

/** Returns the index of the first differing line, or `expected.length` if the screen has extra lines. */
export function firstDifference(
  expected: readonly string[],
  seen: string,
  resolveName: NameResolver,
): number | undefined {
  if (matchText(expected.join('\n'), seen, resolveName)) return undefined;
  let matchingLines = 0;
  for (let count = 1; count <= expected.length; count++) {
    const prefixPattern = [...expected.slice(0, count), '...'].join('\n');
    if (!matchText(prefixPattern, seen, resolveName)) break;
    matchingLines = count;
  }
  return matchingLines;
}

/** An alignment of the remaining old and new lines, as in a diff, and its score. */
interface Alignment {
  readonly score: number;
  readonly lines: LineList | undefined;
}

/** A linked list of lines. Alignments share list tails. */
interface LineList {
  readonly line: string;
  readonly next: LineList | undefined;
}

/** The score of keeping an old line. It outweighs the cost of the lines that `...` matches. */
const KEEP_SCORE = 1_000;
/** The score of replacing an old line with a new line. Replacing is preferred to matching by `...`. */
const REPLACE_SCORE = 400;
const ELLIPSIS_SCORE = -1;
const INSERT_SCORE = -10;

/** Rewrites the expected lines to match `seen`. Lines that still match keep their wildcards and placeholders. */
export function updateExpectedScreen(
  expected: readonly string[],
  seen: string,
  resolveName: NameResolver,
): readonly string[] {
  const newLines = trimmedLines(seen);
  const oldLines = trimmedLines(expected.join('\n'));

  // Dynamic programming: each cell has the best alignment of the lines from its two indexes on.
  // The table is filled from the end, so cell 0 is the result.
  const alignments = new Map<number, Alignment>();
  const cellOf = (oldIndex: number, newIndex: number) =>
    oldIndex * (newLines.length + 1) + newIndex;
  for (let oldIndex = oldLines.length; oldIndex >= 0; oldIndex--) {
    for (let newIndex = newLines.length; newIndex >= 0; newIndex--)
      alignments.set(cellOf(oldIndex, newIndex), bestAlignment(oldIndex, newIndex));
  }

  const lines: string[] = [];
  for (let list = alignments.get(0)?.lines; list; list = list.next) lines.push(list.line);
  return lines;

  function bestAlignment(oldIndex: number, newIndex: number): Alignment {
    const oldLine = oldLines[oldIndex];
    const newLine = newLines[newIndex];
    // The best alignment of what remains after consuming that many old and new lines.
    const alignmentAfter = (oldCount: number, newCount: number) =>
      alignments.get(cellOf(oldIndex + oldCount, newIndex + newCount))!;

    const candidates: Alignment[] = [];
    if (oldLine === undefined && newLine === undefined) return { score: 0, lines: undefined };

    if (oldLine !== undefined) {
      const isEllipsis = oldLine.trim() === '...';
      // Advance in the old text only: an ordinary line is dropped, and `...` is kept but matches no more lines.
      candidates.push(isEllipsis ? keep(oldLine, alignmentAfter(1, 0)) : alignmentAfter(1, 0));
      if (newLine !== undefined && isEllipsis) {
        const later = alignmentAfter(0, 1);
        candidates.push({ score: later.score + ELLIPSIS_SCORE, lines: later.lines });
      } else if (newLine !== undefined) {
        if (matchLine(oldLine, newLine, resolveName))
          candidates.push(keep(oldLine, alignmentAfter(1, 1)));
        else candidates.push(add(newLine, alignmentAfter(1, 1), REPLACE_SCORE));
      }
    }

    if (newLine !== undefined) candidates.push(add(newLine, alignmentAfter(0, 1), INSERT_SCORE));
    return maxBy(candidates, ({ score }) => score)!;
  }

  function keep(line: string, rest: Alignment): Alignment {
    return { score: rest.score + KEEP_SCORE, lines: { line, next: rest.lines } };
  }

  function add(line: string, rest: Alignment, score: number): Alignment {
    return { score: rest.score + score, lines: { line: toPattern(line), next: rest.lines } };
  }
}

/** Returns `<...>` for a line that would be misread as a pattern, or that YAML cannot contain. */
function toPattern(line: string): string {
  const resolveToEmpty = () => '';
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
  if (/[\x00-\x08\x0b-\x1f\x7f]/.test(line) || line.includes('${{')) return '<...>';
  return matchLine(line, line, resolveToEmpty) ? line : '<...>';
}
