/**
 * Notes a command whose result depends on the CPU time or memory of a process, for which `ps` prints `-`.
 *
 * The rows of `ps` are recognized by their text, so they may have come through files, variables or ssh. A filter runs
 * again with sample figures in place of the dashes. Figures that are still in a recognizable row are left to the next
 * reader, and any other difference gets the note. So `grep java` and `sort -k2` get none, but `sort -k3` does.
 */

import type { System } from '../../../core/plugin/index.ts';
import { msg, reportSimplification } from '../../../core/plugin/internal.ts';
import { NotModelled } from './errors.ts';

/** Scripts often squeeze the padding, or turn it into a delimiter. */
const GAP = '[ \\t,;|]+';
const FIGURE = String.raw`(?:-|\d[\d.:]*)`;
const START = String.raw`(?:\d\d:\d\d|[A-Z][a-z]{2}\d\d)`;
const TTY_TO_START = `\\?${GAP}[ST]${GAP}${START}`;

/** Each column is located by its distance from the `?` of TTY. */
const COLUMNS = [
  // %CPU and %MEM
  column('', `(?:${GAP}${FIGURE}){2,3}${GAP}${TTY_TO_START}`, '0.0', '99.9'),
  // VSZ and RSS
  column('', `(?:${GAP}${FIGURE})?${GAP}${TTY_TO_START}`, '0', '99999'),
  // C
  column('', `${GAP}${START}${GAP}\\?`, '0', '99'),
  // TIME, in the BSD and the UNIX formats
  column(`\\?${GAP}[ST](?:${GAP}${START})?${GAP}`, `(?<!${GAP}${START})`, '0:00', '999:59'),
  column(`\\d${GAP}\\?${GAP}`, '', '00:00:00', '09:59:59'),
];

function column(before: string, after: string, idle: string, busy: string) {
  const paddedFigure = `(?<=^|${GAP})(?<=${before}) *${FIGURE}(?=${GAP}|$)(?=${after})`;
  return { pattern: new RegExp(paddedFigure, 'gm'), samples: [idle, busy] };
}

/** A dash that is at most three columns from TTY. */
const ROW_MARK = new RegExp(
  `-${GAP}(?:${TTY_TO_START}|${START}${GAP}\\?)|(?:\\d${GAP}\\?|\\?${GAP}[ST](?:${GAP}${START})?)${GAP}-(?:${GAP}|$)`,
  'm',
);

export function hasProcessRow(text: string): boolean {
  return text.includes('?') && ROW_MARK.test(text);
}

/** For a piece of a row: whether it is what `ps` prints instead of a figure. */
export function isPlaceholder(text: string): boolean {
  return text.trim() === '-';
}

/** @param filter must have no side effects. It is called only if the input has rows of `ps`. */
export function noteIfFiguresMatter(
  sys: System,
  lines: readonly string[],
  filter: (lines: readonly string[]) => readonly string[],
): void {
  if (!lines.some(hasProcessRow)) return;

  // Idle and busy rows alternate, so that one of the two samples upsets any order.
  const samples = [0, 1].map((shift) => lines.map((line, at) => withFigures(line, at + shift)));
  try {
    const outputs = [lines, ...samples].map((input) => withoutFigures(filter(input).join('\n')));
    if (new Set(outputs).size > 1) noteMissingFigures(sys);
  } catch (error) {
    if (!(error instanceof NotModelled)) throw error;
    noteMissingFigures(sys);
  }
}

function withFigures(line: string, turn: number): string {
  let row = line;
  for (const { pattern, samples } of COLUMNS) {
    const sample = samples[turn % samples.length]!;
    row = row.replace(pattern, (cell) =>
      isPlaceholder(cell) ? sample.padStart(cell.length) : cell,
    );
  }
  return row;
}

function withoutFigures(text: string): string {
  return COLUMNS.reduce((rest, { pattern }) => rest.replace(pattern, '-'), text);
}

export function noteMissingFigures(sys: System): void {
  sys.caveat({
    notModelled: msg`[ps-usage-columns] The CPU time and memory of a process`,
    what: msg`[ps-prints-dash] \`ps\` prints \`-\` for them`,
    isMinor: true,
  });
  reportSimplification(sys, 'the CPU and memory usage in `ps`');
}

/** Only informs. It covers readers outside the shell, such as a step's `expect`. */
export function mentionPlaceholders(sys: System): void {
  sys.caveat({
    notModelled: msg`[part-of-ps] Part of the output of \`ps\``,
    what: msg`[ps-columns-empty] its CPU and memory columns show \`-\``,
    isLenient: true,
    isMinor: true,
  });
}
