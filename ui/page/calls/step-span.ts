/** Tells which rows of a sequence diagram belong to the selected step. */

import type { StepSpan } from './entries.ts';
import type { DiagramRow } from './rows.ts';

export function coversTime({ startMs, endMs }: StepSpan, timeMs: number): boolean {
  return startMs <= timeMs && timeMs <= endMs;
}

/** One step ends in the instant in which the next begins, so a step's own row is matched by its path. */
export function coversRow(span: StepSpan, row: DiagramRow): boolean {
  const path = stepOf(row)?.path ?? span.path;
  return coversTime(span, row.timeMs) && `${path}.`.startsWith(`${span.path}.`);
}

/** The step that a row announces. */
export function stepOf({ entry }: DiagramRow): StepSpan | undefined {
  return 'step' in entry ? entry.step : undefined;
}
