/** How a fault of real processes is told to someone who does not use Quorate. */

import { expect, test } from 'vitest';
import { timestampAt } from '../../../../core/result/wall-clock.ts';
import { describeLinks } from '../../../../features/services/faults/real-faults.ts';

test('a time of day has its zone, and includes the lag up to then', () => {
  const clock = { startEpochMs: 0, utcOffsetMinutes: -210, lags: [{ atMs: 2_000, lagMs: 5_000 }] };
  expect(timestampAt(clock, 1_999)).toBe('1969-12-31T20:30:01.999-03:30');
  expect(timestampAt(clock, 2_000)).toBe('1969-12-31T20:30:07.000-03:30');
});

test('a network fault names its direction, and what it spares', () => {
  const out = { id: 'out', from: ['a'], to: ['a', 'b', 'c'], ports: [], cut: true };
  const back = { ...out, from: out.to, to: out.from };
  expect(describeLinks([out, back], true)).toBe('dropped all packets between {a} and {b, c}');
  expect(describeLinks([{ ...out, cut: false, lossPpm: 50_000, ports: [80] }], false)).toBe(
    'dropped 5% of the packets on port 80 from {a} to {b, c}, except directly between real processes',
  );
});
