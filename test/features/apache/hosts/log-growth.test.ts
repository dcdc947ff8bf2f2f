/** The part of a real log that counts as new after a fault. */

import { expect, test } from 'vitest';
import { LogGrowth } from '../../../../features/apache/hosts/log-growth.ts';

function newPart(content: string, newFromUs: number, growths: readonly (readonly number[])[]) {
  const log = new LogGrowth();
  for (const [timeUs, fromByte, toByte] of growths)
    log.add('Server', timeUs!, { pid: 1, lines: [], fromByte: fromByte!, toByte: toByte! });

  const answer = log.withOldBytes({ content }, 'Server', newFromUs);
  const { content: bytes, oldBytes } = answer as { content: Uint8Array; oldBytes: number };
  return new TextDecoder().decode(bytes.subarray(oldBytes));
}

const OLD = [10, 0, 4];

test('only what was logged since the fault is new', () => {
  expect(newPart('old\n', 20, [OLD])).toBe('');
  expect(newPart('old\nnew\n', 20, [OLD, [30, 4, 8]])).toBe('new\n');
});

test('a file that has replaced the log is all new', () => {
  expect(newPart('fresh\n', 20, [OLD, [25, 4, 8], [30, 0, 6]])).toBe('fresh\n');
});

test('a missing log stays missing', () => {
  expect(new LogGrowth().withOldBytes(null, 'Server', 20)).toBeNull();
});
