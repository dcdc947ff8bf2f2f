/** Compares a transcript's expected text with the actual terminal output, and rewrites the text to match. */

import { maxBy } from '../../base/util/lists.ts';
import { matchLine, matchText, type NameResolver, trimmedLines } from './pattern.ts';

/** Returns the index of the first differing line, or `expected.length` if the screen has extra lines. */
export function firstDifference(
  expected: readonly string[],
  seen: string,
  value: NameResolver,
): number | undefined {
  if (matchText(expected.join('\n'), seen, value)) return undefined;
  let fits = 0;
  for (let count = 1; count <= expected.length; count++) {
    const begin = [...expected.slice(0, count), '...'].join('\n');
    if (!matchText(begin, seen, value)) break;
    fits = count;
  }
  return fits;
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
  value: NameResolver,
): readonly string[] {
  const fresh = trimmedLines(seen);
  const old = trimmedLines(expected.join('\n'));

  // Dynamic programming: each cell has the best alignment of the lines from its two indexes on.
  // The table is filled from the end, so cell 0 is the result.
  const plans = new Map<number, Alignment>();
  const cellOf = (at: number, to: number) => at * (fresh.length + 1) + to;
  for (let at = old.length; at >= 0; at--) {
    for (let to = fresh.length; to >= 0; to--) plans.set(cellOf(at, to), best(at, to));
  }

  const lines: string[] = [];
  for (let list = plans.get(0)?.lines; list; list = list.next) lines.push(list.line);
  return lines;

  function best(at: number, to: number): Alignment {
    const line = old[at];
    const shown = fresh[to];
    // The best alignment of what remains after consuming that many old and new lines.
    const plan = (moved: number, taken: number) => plans.get(cellOf(at + moved, to + taken))!;

    const options: Alignment[] = [];
    if (line === undefined && shown === undefined) return { score: 0, lines: undefined };

    if (line !== undefined) {
      const isAny = line.trim() === '...';
      // Advance in the old text only: an ordinary line is dropped, and `...` is kept but matches no more lines.
      options.push(isAny ? keep(line, plan(1, 0)) : plan(1, 0));
      if (shown !== undefined && isAny) {
        const later = plan(0, 1);
        options.push({ score: later.score + ELLIPSIS_SCORE, lines: later.lines });
      } else if (shown !== undefined) {
        if (matchLine(line, shown, value)) options.push(keep(line, plan(1, 1)));
        else options.push(add(shown, plan(1, 1), REPLACE_SCORE));
      }
    }

    if (shown !== undefined) options.push(add(shown, plan(0, 1), INSERT_SCORE));
    return maxBy(options, ({ score }) => score)!;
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
  const plain = () => '';
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
  if (/[\x00-\x08\x0b-\x1f\x7f]/.test(line) || line.includes('${{')) return '<...>';
  return matchLine(line, line, plain) ? line : '<...>';
}
