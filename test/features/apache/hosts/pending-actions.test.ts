/** Lines of a log that are read together keep their order in time. */

import { expect, test } from 'vitest';
import { Lane } from '../../../../core/simulator/kernel/lane.ts';
import { PendingActions } from '../../../../features/apache/hosts/pending-actions.ts';

test.each([
  ['runUntilPause', [0, 0, 1_000, 2_000]],
  ['runAll', [0, 0, 10, 10]],
] as const)('with %s during a pause, the actions run at %j', async (method, expected) => {
  const lane = new Lane({
    index: 1,
    name: 'm1',
    lookahead: 500,
    limits: { instant: 9, events: 9 },
  });
  const pending = new PendingActions(lane);
  const timesUs: number[] = [];
  for (const count of [2, 1, 1]) {
    for (let left = count; left > 0; left--) pending.add(() => timesUs.push(lane.now));
    pending.addPause();
  }
  pending.runUntilPause();
  lane.at(10, () => pending[method]());
  await lane.run(10_000);
  expect(timesUs).toEqual(expected);
});
