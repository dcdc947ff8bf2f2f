/** A computation is current until something that it has read changes. */

import { expect, test } from 'vitest';
import { ReadTracker } from '../../../../core/timeline/view/reads.ts';

function stage() {
  const tracker = new ReadTracker();
  return { tracker, power: tracker.part('power'), reads: tracker.reads() };
}

test('a computation is invalidated only by a change to something that it read', () => {
  const { power, reads } = stage();
  expect(reads.areCurrent).toBe(false);
  reads.track(() => power.read('m1'));
  power.read('m2');
  power.changed('m2');
  expect(reads.areCurrent).toBe(true);
  power.changed('m1');
  expect(reads.areCurrent).toBe(false);
});

test('reads from an earlier evaluation still count, because they may have been cached', () => {
  const { power, reads } = stage();
  reads.track(() => power.read('m1'));
  reads.track(() => {});
  power.changed('m1');
  expect(reads.areCurrent).toBe(false);
});

test('a computation is invalidated when a compared value changes', () => {
  const { tracker, reads } = stage();
  let value = 1;
  reads.track(() => tracker.compared(() => value));
  expect(reads.areCurrent).toBe(true);
  value = 2;
  expect(reads.areCurrent).toBe(false);
});

test.each<[string, (parts: ReturnType<typeof stage>) => void]>([
  ['reads something untracked', ({ tracker }) => tracker.untracked()],
  ['has another computation read for it', ({ tracker }) => tracker.reads().track(() => {})],
  ['is closed', ({ reads }) => reads.close()],
  [
    'changes what it has read',
    ({ power }) => {
      power.read();
      power.changed();
    },
  ],
  [
    'compares too many values',
    ({ tracker }) => {
      for (let value = 0; value < 100; value++) tracker.compared(() => value);
    },
  ],
])('a computation that %s is never up to date', (_, compute) => {
  const parts = stage();
  parts.reads.track(() => compute(parts));
  expect(parts.reads.areCurrent).toBe(false);
});

test('a computation that throws is not up to date, and later reads are not attributed to it', () => {
  const { tracker, reads } = stage();
  expect(() => reads.track(() => JSON.parse('{'))).toThrow();
  expect([reads.areCurrent, tracker.current]).toEqual([false, undefined]);
});
