/** The trace is the same whether or not its older blocks have left memory. */

import { expect, test } from 'vitest';
import { type PageStore, RESIDENT_BYTES } from '../../../../core/simulator/kernel/page-store.ts';
import { TraceWriter } from '../../../../core/simulator/kernel/trace.ts';
import { TraceLog } from '../../../../core/simulator/kernel/trace-log.ts';

const RECORD_BYTES = 20_000;

function logOf(bytes: number, pageStore?: PageStore) {
  const log = new TraceLog(1, Number.POSITIVE_INFINITY, pageStore);
  const writer = new TraceWriter(0);
  const count = Math.floor(bytes / RECORD_BYTES);
  for (let time = 0; time < count; time++) {
    writer.write(time, 0, 'test/line', { text: `${time}`.padEnd(RECORD_BYTES) }, undefined);
    log.push(0, writer.take());
  }
  log.close(count);
  return log;
}

test.each([
  [0.9, 0],
  [1.5, 0.5],
])('of %d times the resident size, %d times leave memory', (size, evicted) => {
  let storedBytes = 0;
  const store = (page: Uint8Array) => {
    storedBytes += page.length;
    return page.slice();
  };
  const [log, resident] = [logOf(size * RESIDENT_BYTES, { store }), logOf(size * RESIDENT_BYTES)];

  expect(storedBytes / RESIDENT_BYTES).toBeCloseTo(evicted, 1);
  expect([log.hash(), log.merged()]).toEqual([resident.hash(), resident.merged()]);
});
