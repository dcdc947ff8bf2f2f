/** A seed without a value could have had any value. */

import { expect, test } from 'vitest';
import { syntheticSpan } from '../../../../core/scenario/load/plain.ts';
import {
  type Statistic,
  seedsWithoutValue,
  testLimit,
} from '../../../../core/scenario/over-seeds.ts';

/** A negative value stands for a time that had not ended. */
function runsWith(values: readonly (number | undefined)[]) {
  return values.map((value, at) => ({
    seed: at + 1,
    workloads: [],
    measures: Object.fromEntries(
      value === undefined
        ? []
        : [
            [
              'p.m',
              { value: Math.abs(value), unit: 'count', text: '', isOpen: value < 0 } as const,
            ],
          ],
    ),
  }));
}

test.each<[Statistic, number, number, (number | undefined)[], boolean]>([
  ['most', 0, 0, [0, 0, 0], true],
  ['most', 0, 0, [0, undefined, 0], false],
  ['most', 0, 9, [1, -2], false],
  ['least', 1, 9, [1, 2, undefined], false],
  ['median', 1, 5, [1, 2, undefined], true],
  ['median', 0, 5, [1, undefined, undefined], false],
  ['most', 0, Number.POSITIVE_INFINITY, [undefined], false],
])(
  'the limit that %s is in %d..%d, for the values %j, holds: %s',
  (statistic, min, max, values, holds) => {
    const is = { kind: 'quantity', min, max, text: '' } as const;
    const limit = { measure: 'p.m', statistic, is, at: syntheticSpan('s.yaml') };
    expect(testLimit(limit, runsWith(values))).toBe(holds);
  },
);

test('the seeds without a value can be listed', () => {
  expect(seedsWithoutValue('p.m', runsWith([1, undefined, 3, undefined]))).toEqual([2, 4]);
});
