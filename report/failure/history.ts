/** Formats the operations that make a history non-linearizable as a table. */

import type { ShownOperation } from '../../core/result/failure.ts';
import { sanitizeLine } from '../text/clean.ts';
import { formatTable } from '../text/width.ts';

export function formatHistory(operations: readonly ShownOperation[]): string[] {
  const rows = operations.map((operation) => {
    const { client, startMs, endMs, state } = operation;
    return [
      client,
      formatPreciseSeconds(startMs),
      endMs === undefined ? 'no answer' : formatPreciseSeconds(endMs),
      sanitizeLine(formatOperation(operation)),
      state === undefined ? 'impossible' : sanitizeLine(state),
    ];
  });
  return formatTable([['client', 'start', 'end', 'operation', 'state after it'], ...rows]);
}

/** Formats an operation with its result: `get a at m2 → 7`. */
export function formatOperation({ what, output }: ShownOperation): string {
  return output === undefined ? what : `${what} → ${output}`;
}

/** Formats a time to 0.1 ms, since operations often take less than a millisecond. */
export function formatPreciseSeconds(timeMs: number): string {
  return `${(timeMs / 1_000).toFixed(4)} s`;
}
