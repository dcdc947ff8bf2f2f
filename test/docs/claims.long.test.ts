/** Every claim of the textbook is shown by a step that anyone can play. */

import { expect, test } from 'vitest';
import { claims, showings } from '../../tools/docs/claims-page.ts';

/** The rows of the lab, of ZooKeeper and of HDFS. */
const ROWS = [...numbered('A', 1, 32), ...numbered('B', 1, 20), ...numbered('B', 32, 43)];

function numbered(chapter: string, first: number, last: number): readonly string[] {
  return Array.from({ length: last - first + 1 }, (_, at) => `${chapter}${first + at}`);
}

test('every claim of the textbook has a step that shows it, or says why it has none', async () => {
  const rows = claims();
  const shown = new Set((await showings()).map(({ row }) => row));
  expect(ROWS.filter((row) => !Object.hasOwn(rows, row))).toEqual([]);
  const open = Object.entries(rows).filter(([row, { unplayed }]) => {
    return shown.has(row) === (unplayed !== undefined);
  });
  expect(open).toEqual([]);
  expect([...shown].filter((row) => !Object.hasOwn(rows, row))).toEqual([]);
});
