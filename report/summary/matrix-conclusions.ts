/** Reports whether a matrix variable affects a metric. It does only if the cells' value ranges do not overlap. */

import { joinTexts, msg, type Text } from '../../core/base/errors/message.ts';
import { groupBy, maxBy } from '../../core/base/util/lists.ts';
import type { Distribution } from '../../core/scenario/over-seeds.ts';

/**
 * Above this probability, a difference may be due to chance. Two cells with the same distribution have disjoint ranges
 * 1 time in 35 with four seeds each, and 1 time in 126 with five.
 */
const MAX_CHANCE = 1 / 40;

export interface CellMeasureRange extends Pick<Distribution, 'least' | 'most'> {
  /** A run has no value, or failed for another reason before its end. */
  readonly isPartial: boolean;
}

export interface ComparedCell {
  readonly cell: Readonly<Record<string, string>>;
  readonly seeds: number;
  readonly ranges: ReadonlyMap<string, CellMeasureRange>;
}

export type CellDifference =
  | { readonly is: 'none' | 'unknown' }
  | { readonly is: 'lower'; readonly lowest: string; readonly higher: readonly string[] };

export interface MatrixConclusion {
  readonly measure: string;
  readonly variable: string;
  /** The values of the other variables. Empty if the conclusion holds with all of them. */
  readonly where: Readonly<Record<string, string>>;
  readonly difference: CellDifference;
}

/** Compares the cells that differ in one variable only. */
export function findDifferences(
  cells: readonly ComparedCell[],
  measure: string,
): MatrixConclusion[] {
  return Object.keys(cells[0]!.cell).flatMap((variable) => {
    const otherVariables = ({ cell: { [variable]: _, ...rest } }: ComparedCell) => rest;
    const conclusions = groupBy(cells, (cell) => JSON.stringify(otherVariables(cell)))
      .filter((group) => group.length > 1)
      .map((group) => {
        const ranges = group.map(({ cell, ranges }) => ({
          value: cell[variable]!,
          range: ranges.get(measure),
        }));
        return {
          measure,
          variable,
          where: otherVariables(group[0]!),
          difference: compareRanges(ranges),
        };
      });
    const byDifference = groupBy(conclusions, ({ difference }) => JSON.stringify(difference));
    return byDifference.length === 1 ? { ...conclusions[0]!, where: {} } : conclusions;
  });
}

/**
 * Compares the ranges of cells that differ in one variable; `value` is that variable's value. An open end (`isOpen`) is
 * only a lower bound, so a cell with an open maximum can be higher than another, but never the lowest.
 * - `lower`: some cells lie entirely above the cell with the smallest maximum, as 5..8 lies above 1..4.
 * - `none`: every cell has a complete range, and all ranges certainly overlap.
 * - `unknown`: missing, partial or open values allow neither conclusion.
 */
function compareRanges(
  cells: readonly { readonly value: string; readonly range: CellMeasureRange | undefined }[],
): CellDifference {
  const completeRanges = cells.flatMap(({ value, range }) =>
    range && !range.isPartial ? { value, ...range } : [],
  );
  const closedRanges = completeRanges.filter(({ most }) => !most.isOpen);
  const lowest = maxBy(closedRanges, ({ most }) => -most.value);
  const higher = completeRanges.filter(({ least }) => lowest && least.value > lowest.most.value);
  if (lowest && higher.length > 0)
    return { is: 'lower', lowest: lowest.value, higher: higher.map(({ value }) => value) };

  const overlapsAll = ({ least }: CellMeasureRange) =>
    !least.isOpen && completeRanges.every(({ most }) => least.value <= most.value);
  const allOverlap = completeRanges.length === cells.length && completeRanges.every(overlapsAll);
  return { is: allOverlap ? 'none' : 'unknown' };
}

/** The sentences below the table of a matrix. */
export function describeConclusions(
  cells: readonly ComparedCell[],
  measures: readonly string[],
): Text[] {
  if (measures.length === 0) return [];

  const seeds = Math.min(...cells.map((cell) => cell.seeds));
  if (seeds === 1)
    return [
      msg`[matrix-one-seed] With only one seed, a difference may be due to chance. Compare ranges with \`--seeds 1..10\`.`,
    ];

  const conclusions = measures.flatMap((measure) => findDifferences(cells, measure));
  const alike = groupBy(conclusions, ({ measure: _, ...conclusion }) => JSON.stringify(conclusion));
  // Every pair of cells and every metric is another opportunity for a chance result, so add up their probabilities.
  const mayBeChance =
    chanceOfSeparation(seeds) * countPairs(cells) * measures.length > MAX_CHANCE &&
    conclusions.some(({ difference }) => difference.is === 'lower');

  return [
    ...alike.map(describeConclusion),
    ...(mayBeChance
      ? [msg`[matrix-few-seeds] With only ${seeds} seeds, the ranges may differ by chance.`]
      : []),
  ];
}

/** The probability that two cells with the same distribution have disjoint ranges: 2 / C(2 * seeds, seeds). */
function chanceOfSeparation(seeds: number): number {
  let chance = 2;
  for (let drawn = 1; drawn <= seeds; drawn++) chance *= drawn / (seeds + drawn);
  return chance;
}

/** The pairs of cells that differ in one variable. */
function countPairs(cells: readonly ComparedCell[]): number {
  const differInOneVariable = ({ cell: a }: ComparedCell, { cell: b }: ComparedCell) =>
    Object.keys(a).filter((variable) => a[variable] !== b[variable]).length === 1;
  return cells.flatMap((a, at) => cells.slice(0, at).filter((b) => differInOneVariable(a, b)))
    .length;
}

/** Describes in one sentence a group of conclusions that differ only in their metric. */
function describeConclusion(alike: readonly MatrixConclusion[]): Text {
  const { variable, where, difference } = alike[0]!;
  const measures = joinTexts(
    alike.map(({ measure }) => measure),
    ', ',
  );

  const fixedValues = Object.entries(where).map((pair) => pair.join(': '));
  const subject = joinTexts(
    [measures, ...(fixedValues.length > 0 ? [`[${fixedValues.join(', ')}]`] : [])],
    ' ',
  );

  if (difference.is === 'lower') {
    const { lowest, higher } = difference;
    return msg`[matrix-lower] ${subject}: lower with ${variable} ${lowest} than with ${higher.join(', ')}.`;
  }

  return difference.is === 'none'
    ? msg`[matrix-same] ${subject}: ${variable} makes no clear difference; the ranges overlap.`
    : msg`[matrix-unknown] ${subject}: the effect of ${variable} is unknown, because some runs have no final value.`;
}
