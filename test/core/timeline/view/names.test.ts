import { expect, test } from 'vitest';
import { BoundNames } from '../../../../core/timeline/view/names.ts';

test("a step's name has a new value in each round of a loop", () => {
  const names = new BoundNames();
  names.setHandle('up', { endedAt: 1_000_000 });
  const inFirstRound = names.valuesOf(['up']);

  names.setHandle('up', { endedAt: 4_000_000 });

  expect(names.valuesOf(['up'])).not.toBe(inFirstRound);
});
