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
])(
  'the moments for client probes are chosen for %s',
  (_, seconds, includesEnd, actions, expected) => {
    expect(secondsOfMoments(seconds, includesEnd, actions, [])).toEqual(expected);
  },
);

test.each([
  ['two long pauses', [20, 21, 22, 82], [0, 23, 50, 83, 100]],
  ['short commands only', [9, 18, 27, 36, 45, 54, 63, 72, 81, 90, 99], [0, 50, 100]],
])('the moments for client probes are chosen for a script with %s', (_, commands, expected) => {
  expect(secondsOfMoments(100, true, [], commands)).toEqual(expected);
});

function secondsOfMoments(
  seconds: number,
  includesEnd: boolean,
  actions: readonly number[],
  commands: readonly number[],
): number[] {
  const toUs = (times: readonly number[]) => times.map((at) => at * SECOND);
  const period = { fromUs: 0, toUs: seconds * SECOND, includesEnd, actionsBefore: 0 };
  const activity = { actionsUs: toUs(actions), commandsUs: toUs(commands), delayUs: 1 };
  return momentsOf(period, activity).map(({ atUs }) => atUs / SECOND);
}

test.each([0, 1, 37 * SECOND, 60 * SECOND])(
  'a change at %d µs is located to within a second, and never too early',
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
  servers: true as const,
}));

test('a large run probes only a few moments, including the last, and reports this', async () => {
  const tried: number[] = [];
  const confirmation = new Confirmation(async ({ atUs }) => {
    tried.push(atUs);
    return { holds: true, why: '' };
  });
  expect(await confirmation.confirms(claims, momentBudget(1_000_000))).toBe(true);
  expect(tried).toEqual([0, 33, 66, 99]);
  expect(confirmation.unconfirmed).toHaveLength(1);
});

test("a moment at which the servers' state is unknown is never skipped", async () => {
  const doubtful = claims.with(50, { ...claims[50]!, servers: 'unknown' as never });
  const confirmation = new Confirmation(async ({ atUs }) => ({ holds: atUs !== 50, why: 'cut' }));
  expect(await confirmation.confirms(doubtful, 4)).toBe(false);
  expect(confirmation.changes).toEqual([{ atUs: 50, holds: false, why: 'cut' }]);
});

test('inconsistent client results end the corrections with a failure', async () => {
  const confirmation = new Confirmation(async ({ atUs }) => ({
    holds: atUs % 2 === 0,
    why: 'odd',
  }));
  while (!(await confirmation.confirms(claims, claims.length)));
  expect(confirmation.changes).toHaveLength(33);
  expect(confirmation.changes.at(-1)?.holds).toBe(false);
  expect(confirmation.unconfirmed).toHaveLength(1);
});
