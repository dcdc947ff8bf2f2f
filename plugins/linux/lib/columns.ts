/** Prints rows whose columns are as wide as their longest cell. */

import type { System } from '../../../core/plugin/index.ts';

/** @param isRight whether a column is aligned to the right */
export function printColumns(
  sys: System,
  rows: readonly (readonly string[])[],
  isRight: (column: number) => boolean,
): void {
  const widths = rows[0]!.map((_, at) => Math.max(...rows.map((row) => row[at]!.length)));
  for (const row of rows) {
    const cells = row.map((cell, at) =>
      isRight(at) ? cell.padStart(widths[at]!) : cell.padEnd(widths[at]!),
    );
    sys.print(cells.join(' ').trimEnd());
  }
}
