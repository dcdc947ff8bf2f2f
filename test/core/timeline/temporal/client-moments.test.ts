/** When clients must confirm `cluster: serving`, and what follows if they contradict a run. */

import { expect, test } from 'vitest';
import { Confirmation, momentBudget } from '../../../../core/runner/clients/confirmation.ts';
import type { Leaf } from '../../../../core/scenario/step-parts.ts';
import { SECOND } from '../../../../core/simulator/kernel/time.ts';
import { momentsOf, timeOfChange } from '../../../../core/timeline/temporal/client-moments.ts';

test.each([
  ['an instant', 0, true, [], [0]],
  ['a short period', 5, true, [], [0, 5]],
  ['a long period', 20, true, [], [0, 10, 20]],
  ['a period that the servers end', 20, false, [], [0, 10]],
  ['a period with actions', 8, true, [3, 3.5, 9], [0, 3, 3.5, 8]],
])('the moments of %s', (_, seconds, includesEnd, actions, expected) => {
  const period = { fromUs: 0, toUs: seconds * SECOND, includesEnd };
  const moments = momentsOf(
    period,
    actions.map((at) => at * SECOND),
    1,
  );
  expect(moments.map(({ atUs }) => atUs / SECOND)).toEqual(expected);
});

test.each([0, 1, 37 * SECOND, 60 * SECOND])(
  'a change at %d µs is located to a second, never too early',
  async (changedUs) => {
    const foundUs = await timeOfChange(
      { sinceUs: 0, atUs: 60 * SECOND },
      async (atUs) => atUs >= changedUs,
    );
    expect(foundUs).toBeGreaterThanOrEqual(changedUs);
    expect(foundUs).toBeLessThanOrEqual(changedUs + SECOND);
  },
);

const check = {} as Leaf;
const claims = Array.from({ length: 100 }, (_, atUs) => ({
  atUs,
  sinceUs: atUs,
  check,
}));

test('a large run tries a few moments, including the last, and says so', async () => {
  const tried: number[] = [];
  const confirmation = new Confirmation(async (atUs) => {
    tried.push(atUs);
    return { holds: true, why: '' };
  });
  expect(await confirmation.confirms(claims, momentBudget(1_000_000))).toBe(true);
  expect(tried).toEqual([0, 33, 66, 99]);
  expect(confirmation.unconfirmed).toHaveLength(1);
});

test('erratic clients end the corrections with a failure', async () => {
  const confirmation = new Confirmation(async (atUs) => ({ holds: atUs % 2 === 0, why: 'odd' }));
  while (!(await confirmation.confirms(claims, claims.length)));
  expect(confirmation.changes).toHaveLength(33);
  expect(confirmation.changes.at(-1)?.failure).toBe('odd');
  expect(confirmation.unconfirmed).toHaveLength(1);
});
