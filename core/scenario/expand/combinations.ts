/** The Cartesian product of lists of values, for the cells of a matrix and the iterations of a loop. */

import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapEntry, SourceNode, Span } from '../../plugin/values/source.ts';
import { uniqueValueNames } from './value-names.ts';

export interface Axis {
  readonly name: string;
  readonly at: Span;
  readonly values: readonly SourceNode[];
}

export interface AxisValue extends MapEntry {
  readonly text: string;
}

/** Returns the Cartesian product, last axis fastest. Above `max`, reports an error worded with `what` and `things`. */
export function combinations(
  axes: readonly Axis[],
  { what, things, max }: { readonly what: string; readonly things: string; readonly max: number },
  keyAt: Span,
  reporter: ProblemSink,
): AxisValue[][] | undefined {
  const count = axes.reduce((product, { values }) => product * values.length, 1);
  if (count > max)
    return report(reporter, 'language/too-many', { what, count, things, limit: max }, keyAt);

  let rows: AxisValue[][] = [[]];
  for (const { name, at, values } of axes) {
    const texts = uniqueValueNames(values);
    const choices = values.map((value, i) => ({ key: name, keyAt: at, value, text: texts[i]! }));
    rows = rows.flatMap((before) => choices.map((choice) => [...before, choice]));
  }
  return rows;
}
