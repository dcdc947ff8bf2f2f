/** A report says that a service was back only if no client still waits. */

import { expect, test } from 'vitest';
import type { Cell } from '../../../features/assess/assessment.ts';
import { describeServiceReturn } from '../../../features/assess/report/explanations.ts';

test.each([
  [false, 'the service as a whole recovered within 22 s'],
  [true, undefined],
])('if an operator must act: %s', (needsOperator, text) => {
  const cell = { outageMs: 1_200_000, gapMs: 22_000, needsOperator } as Cell;
  expect(describeServiceReturn(cell)).toBe(text);
});
