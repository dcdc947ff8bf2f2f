/** Expands `matrix` into one scenario per combination of values. Each title shows the values' text or `name`. */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import {
  concat,
  joinTexts,
  messageAt,
  msg,
  render,
  type Text,
  term,
} from '../../base/errors/message.ts';
import { unique } from '../../base/util/lists.ts';
import { mapValues } from '../../base/util/records.ts';
import { type ProblemSink, reportEmpty, reportWrongShape } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, Problem } from '../../plugin/values/source.ts';
import { checkName, expectMap } from '../validate/shape.ts';
import { type Axis, combinations } from './combinations.ts';
import { substitute } from './substitute.ts';

/** One combination of matrix values. A scenario without a matrix has one empty cell. */
export interface MatrixCell {
  readonly values: MapNode;
  /** Matrix variable -> its value, formatted on one line. */
  readonly texts: Readonly<Record<string, string>>;
}

/** Returns all combinations of matrix values. The last variable varies fastest. */
export function readMatrix(
  entry: MapEntry | undefined,
  root: MapNode,
  reporter: ProblemSink,
): MatrixCell[] {
  const wanted = msg`[map-lists-hit] a map of lists, such as \`{ hit: [pause, kill] }\``;
  const map = entry && expectMap(entry.value, '`matrix`', reporter, wanted);
  const axes = (map?.entries ?? []).flatMap((entry) => readAxis(entry, 'matrix', reporter) ?? []);
  const limit = { what: '`matrix`', things: 'scenarios', max: SIZE_LIMITS.matrixCells.most };
  const isValid = entry && map && axes.length === map.entries.length;
  const cells = isValid && combinations(axes, limit, entry.keyAt, reporter);
  if (isValid && cells) {
    return cells.map((entries) => ({
      values: { kind: 'map', entries, at: map.at },
      texts: Object.fromEntries(entries.map(({ key, text }) => [key, text])),
    }));
  }

  // The matrix is invalid. Return only its first combination, so that the rest of the scenario is still validated.
  const entries = axes.map(({ name, at, values }) => ({ key: name, keyAt: at, value: values[0]! }));
  return [{ values: { kind: 'map', entries, at: root.at }, texts: {} }];
}

/** A value may use the variables above it, as a fault uses its victim. */
export function withEarlierValues(values: MapNode, reporter: ProblemSink): MapNode {
  const entries: MapEntry[] = [];
  for (const entry of values.entries) {
    const earlier = new Map([['matrix', { ...values, entries: [...entries] }]]);
    entries.push({ ...entry, value: substitute(entry.value, earlier, reporter) });
  }
  return { ...values, entries };
}

export function matrixAxisValues(
  cells: readonly MatrixCell[],
): Readonly<Record<string, readonly string[]>> {
  return mapValues(cells[0]!.texts, (_, name) => unique(cells.map(({ texts }) => texts[name]!)));
}

export function readAxis(
  { key, keyAt, value }: MapEntry,
  keyword: string,
  reporter: ProblemSink,
): Axis | undefined {
  if (!checkName(key, keyAt, reporter)) return undefined;

  const what = `\`${keyword}.${key}\``;
  const wanted = msg`[list-values] a list of values`;

  if (value.kind !== 'list') {
    const hint = value.kind === 'scalar' ? listHint(key, value.text) : undefined;
    return reportWrongShape(reporter, value, what, wanted, hint);
  }
  if (value.items.length === 0) return reportEmpty(reporter, value.at, what, wanted);
  return { name: key, at: keyAt, values: value.items };
}

/** Whether the text looks like `all`, `each Role`, `rack /r1`, `site east`, `majority of Role` or `w[1:3]`. */
export function namesSeveralHosts(text: string): boolean {
  return /^(all$|(each|rack|site|\w+ of) |\S*\[\w*:)/.test(text);
}

function listHint(key: string, text: string): Text | undefined {
  if (text === '') return undefined;
  // Do not suggest `[selector]`: that would be one matrix value, which selects all its hosts at once.
  if (namesSeveralHosts(text))
    return msg`[matrix-needs-hosts] list the hosts, as in \`${key}: [m1, m2]\`, or iterate over them with the step \`each: { ${key}: ${text} }\``;
  return msg`[write-list] write \`${key}: [${text.split(/\s*,\s*/).join(', ')}]\``;
}

/** Merges the problems of all matrix cells. A problem that affects only some cells names those in its message. */
export function mergeProblems(
  cells: readonly { readonly cell: MatrixCell; readonly problems: readonly Problem[] }[],
): Problem[] {
  const problemKey = ({ code, message, at }: Problem) =>
    `${at.file}:${at.line}:${at.column} ${code} ${message} ${at.via ?? ''}`;

  const occurrences = new Map<string, { problem: Problem; cells: MatrixCell[] }>();
  for (const { cell, problems } of cells) {
    for (const problem of problems) {
      const occurrence = occurrences.get(problemKey(problem));
      if (!occurrence) occurrences.set(problemKey(problem), { problem, cells: [cell] });
      else if (!occurrence.cells.includes(cell)) occurrence.cells.push(cell);
    }
  }

  return [...occurrences.values()].map((occurrence) => {
    if (occurrence.cells.length === cells.length) return occurrence.problem;
    const message = messageAt(occurrence.problem, 'message');
    const cellNames = describeCells(occurrence.cells);
    return render({ ...occurrence.problem, message: msg`[with] ${message}, with ${cellNames}` });
  });
}

/** Describes cells by the values that they share, or by the first cell's values if they share none. */
function describeCells(cells: readonly MatrixCell[]): Text {
  const firstCellValues = Object.entries(cells[0]!.texts);
  const shared = firstCellValues.filter(([name, text]) =>
    cells.every((cell) => cell.texts[name] === text),
  );
  const shown = (shared.length > 0 ? shared : firstCellValues).map(
    ([name, text]) => `\`${name}: ${text}\``,
  );
  return joinTexts(shown, concat` ${term('and')} `);
}

/** Returns a title suffix such as `[hit: pause, n: 3]`, omitting the variables already `mentioned` in the title. */
export function cellTitle({ texts }: MatrixCell, mentioned: readonly string[]): string {
  const unmentioned = Object.entries(texts).filter(([name]) => !mentioned.includes(name));
  if (unmentioned.length === 0) return '';
  return ` [${unmentioned.map(([name, text]) => `${name}: ${text}`).join(', ')}]`;
}
