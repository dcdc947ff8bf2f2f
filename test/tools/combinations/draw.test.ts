/** The generator of scenarios is deterministic. */

import { expect, test } from 'vitest';
import { drawCombination } from '../../../tools/combinations/draw/combination.ts';

test('a seed and a number give one combination', () => {
  expect(drawCombination(7, 3)).toEqual(drawCombination(7, 3));
  expect(drawCombination(8, 3).scenario).not.toEqual(drawCombination(7, 3).scenario);
});
