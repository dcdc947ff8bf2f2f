/** The changes between two texts, and the formats of `diff`: normal and unified. */

import { diffArrays } from 'diff/lib/diff/array.js';

/** Limits the quadratic diff search. Files that need more edits are reported as a single hunk. */
const MAX_EDITS = 4_096;

interface Hunk {
  /** Zero-based, half-open ranges of lines. One of the two can be empty. */
  readonly from: readonly [start: number, end: number];
  readonly to: readonly [start: number, end: number];
}

export interface ComparedLines {
  /** Lines with their newlines. */
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export function computeHunks(before: string[], after: string[]): Hunk[] {
  const changes = withoutClock(() => diffArrays(before, after, { maxEditLength: MAX_EDITS }));
  if (!changes) return [{ from: [0, before.length], to: [0, after.length] }];
  const hunks: Hunk[] = [];
  let [from, to] = [0, 0];
  for (const { added, removed, count } of changes) {
    const open = hunks.at(-1)?.from[1] === from && (added || removed) ? hunks.pop() : undefined;
    const starts = { from: open?.from[0] ?? from, to: open?.to[0] ?? to };
    if (!added) from += count;
    if (!removed) to += count;
    if (added || removed) hunks.push({ from: [starts.from, from], to: [starts.to, to] });
  }
  return hunks;
}

/** Runs `compute` with `Date.now` stubbed: the diff library always calls it, which simulated code must not do. */
function withoutClock<T>(compute: () => T): T {
  const { now } = Date;
  Date.now = () => 0;
  try {
    return compute();
  } finally {
    Date.now = now;
  }
}

export function formatNormalDiff(hunks: readonly Hunk[], { before, after }: ComparedLines): string {
  return hunks
    .map(({ from, to }) => {
      const removed = from[1] > from[0];
      const added = to[1] > to[0];
      const letter = !removed ? 'a' : added ? 'c' : 'd';
      const lines = [
        ...marked('< ', before.slice(...from)),
        ...(removed && added ? ['---\n'] : []),
        ...marked('> ', after.slice(...to)),
      ];
      return `${lineRange(from)}${letter}${lineRange(to)}\n${lines.join('')}`;
    })
    .join('');
}

/** @param context the number of equal lines around changes */
export function formatUnifiedDiff(
  hunks: readonly Hunk[],
  texts: ComparedLines,
  context: number,
): string {
  const groups: Hunk[][] = [];
  for (const hunk of hunks) {
    const last = groups.at(-1)?.at(-1);
    if (last && hunk.from[0] - last.from[1] <= 2 * context) groups.at(-1)!.push(hunk);
    else groups.push([hunk]);
  }
  return groups.map((group) => unifiedGroup(group, texts, context)).join('');
}

function unifiedGroup(
  group: readonly Hunk[],
  { before, after }: ComparedLines,
  context: number,
): string {
  const [first, last] = [group[0]!, group.at(-1)!];
  const lead = Math.min(context, first.from[0]);
  const trail = Math.min(context, before.length - last.from[1]);
  const from = [first.from[0] - lead, last.from[1] + trail] as const;
  const to = [first.to[0] - lead, last.to[1] + trail] as const;

  const lines: string[] = [];
  let at = from[0];
  for (const hunk of group) {
    lines.push(...marked(' ', before.slice(at, hunk.from[0])));
    lines.push(...marked('-', before.slice(...hunk.from)));
    lines.push(...marked('+', after.slice(...hunk.to)));
    at = hunk.from[1];
  }

  lines.push(...marked(' ', before.slice(at, from[1])));
  return `@@ -${lengthRange(from)} +${lengthRange(to)} @@\n${lines.join('')}`;
}

function marked(mark: string, lines: readonly string[]): string[] {
  return lines.map((line) => {
    const end = line.endsWith('\n') ? '' : '\n\\ No newline at end of file\n';
    return `${mark}${line}${end}`;
  });
}

/** Formats a range for a normal diff: `3,5`. An empty range is shown as the preceding line number. */
function lineRange([start, end]: readonly [number, number]): string {
  return end - start > 1 ? `${start + 1},${end}` : String(end);
}

/** `3,2`: the first line and the number of lines, which is left out if it is 1. */
function lengthRange([start, end]: readonly [number, number]): string {
  if (end - start === 1) return String(end);
  return `${end === start ? start : start + 1},${end - start}`;
}
