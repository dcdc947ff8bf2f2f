/** Which held calls the shrinker tries without their pause. */

import { expect, test } from 'vitest';
import { isLongHold } from '../../../../features/explore/finding/step-edits.ts';

test('a long hold has no duration, and only places another fault', () => {
  const step = { fault: 'hold-call' };
  expect(isLongHold({ step })).toBe(true);
  expect(isLongHold({ step: { ...step, for: '10ms' } })).toBe(false);
  expect(isLongHold({ step, kind: 'hold-call' })).toBe(false);
  expect(isLongHold({ step, isOwn: true })).toBe(false);
});
