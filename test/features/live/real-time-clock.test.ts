/** The clock of a served run, and the timestamps that it assigns to external inputs. */

import { expect, test } from 'vitest';
import { RealTimeClock } from '../../../features/live/real-time-clock.ts';

/** A clock by which it is 10 s, while the hosts have got no further than to their event at 1 ms. */
function lagging(): RealTimeClock {
  const time = new RealTimeClock(9);
  time.begin(10_000_000);
  return time;
}

function arrive(time: RealTimeClock, { executed = 0, next }: { executed?: number; next: number }) {
  time.push({ to: 1, body: null });
  return time.take(executed, next)[0]!.time;
}

test('inputs do not overtake lagging hosts, as after a laptop has slept', () => {
  const first = arrive(lagging(), { next: 1_000 });
  expect(first).toBeGreaterThan(1_000);
  expect(first).toBeLessThan(5_000_000);
});

test('input times never decrease, even if the clock is set back', () => {
  const time = lagging();
  const times = [arrive(time, { next: 1_000 })];
  void time.due(1_000);
  times.push(arrive(time, { next: 1_000 }), arrive(time, { next: 2_000, executed: 2_000 }));
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

test('before real time begins, an input gets the time that the hosts have reached', () => {
  const time = new RealTimeClock(9);
  expect(arrive(time, { executed: 500, next: 700 })).toBe(500);
  time.begin(400);
  expect(arrive(time, { executed: 600, next: 10_000_000 })).toBeGreaterThanOrEqual(600);
});
