import { expect, test } from 'vitest';
import { every, not, some, type Truth } from '../../../../core/base/util/truth.ts';

test('negating unknown gives unknown', () => {
  expect([not(true), not(false), not('unknown')]).toEqual([false, true, 'unknown']);
});

test.each<[Truth[], Truth, Truth]>([
  [[], true, false],
  [[true, true], true, true],
  [[true, false], false, true],
  [[true, 'unknown'], 'unknown', true],
  [[false, 'unknown'], false, 'unknown'],
  [[false, false], false, false],
])('for %j, `every` returns %s and `some` returns %s', (truths, all, any) => {
  expect([every(truths), some(truths)]).toEqual([all, any]);
});
