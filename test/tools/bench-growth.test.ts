/** The release check of instruction counts. */

import { expect, test } from 'vitest';
import { type AcceptedGrowth, judgeGrowth } from '../../bench/growth.ts';

const CASE = { name: 'busy', since: '0.1.6' };
const ACCEPTED: AcceptedGrowth = { ...CASE, maxRatio: 1.1, reason: 'packets have checksums' };

test.each([
  [0.5, true],
  [1.03, true],
  [1.031, false],
  [Number.NaN, false],
])('without a reason, a ratio of %d passes: %s', (ratio, passed) => {
  expect(judgeGrowth({ ...CASE, ratio }, [])).toEqual({ passed });
});

test('growth with a stated reason passes', () => {
  const { reason } = ACCEPTED;
  expect(judgeGrowth({ ...CASE, ratio: 1.1 }, [ACCEPTED])).toEqual({ passed: true, reason });
});

test.each<[string, Partial<AcceptedGrowth>]>([
  ['for another case', { name: 'idle' }],
  ['for an earlier release', { since: '0.1.5' }],
  ['for less growth', { maxRatio: 1.05 }],
  ['without a reason', { reason: ' ' }],
])('an entry %s accepts nothing', (_, change) => {
  expect(judgeGrowth({ ...CASE, ratio: 1.1 }, [{ ...ACCEPTED, ...change }]).passed).toBe(false);
});
