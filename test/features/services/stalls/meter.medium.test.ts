/** What counts as a stall, on a clock that the test moves. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { StallMeter } from '../../../../features/services/stalls/meter.ts';
import { ThrottleMeter } from '../../../../features/services/stalls/throttling.ts';

const MS = 1_000;

function startMeter() {
  const clock = { nowUs: 1_000 * MS, lagUs: 0, wall: () => clock.nowUs };
  const meter = new StallMeter(clock);
  const pass = (virtualMs: number, lagMs = 0) => {
    clock.nowUs += virtualMs * MS;
    clock.lagUs += lagMs * MS;
  };
  const sample = () => meter.sample(clock.nowUs);
  sample();
  return { meter, stalls: meter.startNewList(), pass, sample };
}

test('neither the start of the clock nor an ordinary wait is a stall', () => {
  const { stalls, pass, sample } = startMeter();
  pass(190);
  sample();
  expect(stalls).toEqual([]);
});

test('a stall in an idle run has no lag', () => {
  const { stalls, pass, sample } = startMeter();
  pass(1_100);
  sample();
  expect(stalls).toEqual([
    { fromUs: 1_000 * MS, toUs: 2_100 * MS, durationUs: 1_000 * MS, lagUs: 0 },
  ]);
});

test('small steps of lag add up to one stall, and a later one is separate', () => {
  const { stalls, pass, sample } = startMeter();
  for (const lagMs of [50, 50, 0, 30]) {
    pass(10, lagMs);
    sample();
  }
  expect(stalls.map(({ lagUs }) => lagUs / MS)).toEqual([100, 30]);
});

test("Quorate's own work is no stall, and the time of its end is kept", async () => {
  const { meter, stalls, pass, sample } = startMeter();
  for (let task = 0; task < 5; task++) {
    await meter.duringOwnWork(1_001 * MS, async () => pass(0, 150));
    sample();
  }
  expect(stalls).toEqual([]);
  expect(meter.holds.at(-1)).toEqual({ atMs: 1_001, untilMs: 1_750 });
});

test.each([
  ['turns', 10, 0],
  ['stands still', 1, 900],
])('during long work, while the event loop %s', async (_, readings, lagMs) => {
  const { meter, stalls, pass, sample } = startMeter();
  const readClock = vi.spyOn(meter as unknown as { readClock(): void }, 'readClock');
  onTestFinished(() => readClock.mockRestore());

  await meter.duringOwnWork(0, async () => {
    for (let reading = 0; reading < readings; reading++) {
      pass(0, 1_000 / readings);
      readClock.mockClear();
      await vi.waitUntil(() => readClock.mock.calls.length > 0, { timeout: 60_000, interval: 10 });
    }
  });
  sample();
  expect((stalls[0]?.lagUs ?? 0) / MS).toBe(lagMs);
});

test('work that exceeds its allowance is a stall', async () => {
  const { meter, stalls, pass, sample } = startMeter();
  await meter.duringOwnWork(0, async () => pass(0, 150), 50 * MS);
  sample();
  expect(stalls).toMatchObject([{ lagUs: 100 * MS }]);
});

test('a quota counts once it takes more than a fifth of the time, and never for more than all of it', () => {
  let [nowUs, throttledUs] = [0, 9_000 * MS];
  const meter = new ThrottleMeter({ wall: () => nowUs }, () => throttledUs);
  const periods = meter.startNewList();

  for (const throttledMs of [50, 400, 0, 2_000]) {
    nowUs += 500 * MS;
    throttledUs += throttledMs * MS;
    meter.sample();
  }
  expect(periods.map(({ fromUs, durationUs }) => [fromUs / MS, durationUs / MS])).toEqual([
    [500, 400],
    [1_500, 500],
  ]);
});
