import { expect, test } from 'vitest';
import type { Point } from '../../../../core/trace/point.ts';
import { withoutLateRepeats } from '../../../../features/explore/storm/event-crashes.ts';
import type { Storm } from '../../../../features/explore/storm/storm.ts';
import { stub } from '../../../support/stub.ts';

/** The storm's wait begins at 1 s. */
const event = (name: string, atMs: number) =>
  stub<Point>({ kind: 'event', name, role: 'Store', state: 'up', atMs, delayMs: atMs - 1_000 });

const POINTS = [
  event('stored', 2_000),
  event('stored', 10_999),
  event('stored', 11_000),
  event('compacted', 50_000),
  event('compacted', 80_000),
];

test('after the usual wait, only points in new code are kept', () => {
  const storm = stub<Storm>({ kind: 'base', usualWaitMs: 10_000 });

  const kept = withoutLateRepeats(storm, POINTS);
  expect(kept.map(({ atMs }) => atMs)).toEqual([2_000, 10_999, 50_000, 80_000]);
});

test('a storm that does not wait for events keeps all its points', () => {
  expect(withoutLateRepeats(stub<Storm>({ kind: 'base' }), POINTS)).toEqual(POINTS);
});
