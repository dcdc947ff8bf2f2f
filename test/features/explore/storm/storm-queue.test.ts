/** The order of the storms against a user's own service. */

import { expect, test } from 'vitest';
import type { OpeningStorm } from '../../../../features/explore/storm/storm.ts';
import type { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import { StormQueue } from '../../../../features/explore/storm/storm-queue.ts';

const BASE = { subject: 0, seed: 1, keys: [], actions: [] };
const GUIDE = {
  next: () => ({ ...BASE, kind: 'round' }),
  briefly: () => ({ ...BASE, kind: 'chain' }),
  withSlowClients: () => ({ ...BASE, kind: 'outage' }),
  outage: () => undefined,
};

/**
 * `f` is a single fault, `c` a crash at an event, `d` one that is not part of the opening, `b` a brief outage at an
 * event, `s` one with slow clients, `L` the full one, and a dot a regular storm.
 */
function orderOf(
  events: number,
  runs: number,
  { isOpeningUrgent = false, crashes = 0, laterCrashes = 0 } = {},
): string {
  const storms = (count: number, more = {}): OpeningStorm[] =>
    Array(count).fill({ ...BASE, kind: 'opening', opening: '', ...more });
  const opening = [
    ...storms(crashes, { isCrashAtEvent: true }),
    ...storms(events, { outageMs: 180_000 }),
    ...storms(4),
  ];
  const later = storms(laterCrashes, { kind: 'chain', isCrashAtEvent: true });
  const guide = { ...GUIDE, crashAtEvent: () => later.shift() } as unknown as StormGenerator;
  const queue = new StormQueue([guide], {
    ...{ runs, opening, seed: 1, shard: undefined, earlier: 0 },
    ...{ isGuided: true, hasOwnService: true, isReal: false, isOpeningUrgent },
  });

  let order = '';
  for (let index = 0; queue.at(index); queue.markJudged(index++)) {
    const { storm } = queue.at(index)!;
    const { kind, outageMs } = storm;
    if (storm.isCrashAtEvent) order += kind === 'opening' ? 'c' : 'd';
    else if (kind === 'opening') order += outageMs ? 'L' : 'f';
    else if (kind === 'outage') order += 's';
    else order += kind === 'chain' ? 'b' : '.';
  }
  return order;
}

test('outages at events come after the rest of the opening, the cheap versions first', () => {
  expect(orderOf(2, 22)).toBe('ff.ffb.b.s.s...L...L..');
});

test('crashes at events follow regular storms, and leave the order of all other storms alone', () => {
  const order = orderOf(2, 27, { crashes: 3, laterCrashes: 2 });
  expect(order).toBe('ff.ffb.cb.cs.cs.d.d.L...L..');
  expect(order.replace(/[cd]/g, '')).toBe(orderOf(2, 22));
});

test('nothing delays an opening that must be finished in a given time', () => {
  expect(orderOf(2, 12, { isOpeningUrgent: true })).toBe('LL.ff.ff....');
  expect(orderOf(0, 10, { isOpeningUrgent: true, crashes: 3 })).toBe('ff.ffccc..');
});

test('more events take no turns from the regular storms', () => {
  const regularIn = (order: string) => order.slice(0, 44).replace(/[^.]/g, '').length;
  expect(regularIn(orderOf(40, 500))).toBe(regularIn(orderOf(10, 500)));
});

test('a search with few runs spends them on the opening', () => {
  expect(orderOf(2, 6)).toBe('ffffLL');
  expect(orderOf(2, 8)).toBe('ff.ffbLL');
  expect(orderOf(2, 8, { crashes: 2, laterCrashes: 1 })).toBe('ffffccLL');
});
