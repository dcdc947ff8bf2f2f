/** The workload's values in responses of many shapes. */

import { expect, test } from 'vitest';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import {
  fieldAt,
  findOwnValues,
  parseRecords,
} from '../../../plugins/programs/workload/read-values.ts';

const FIRST = 7_000_001;

const recordOf = (ref: number, id: number) => ({
  id,
  uuid: '07000009-0000-4000-8000-000007000008',
  ref,
  title: `order ${ref}, or ${ref} again`,
  created: `2026-01-01T10:00:00.${FIRST + id}Z`,
});

const SHAPES: Record<string, (values: number[]) => unknown> = {
  numbers: (values) => [3, ...values],
  strings: (values) => ({ data: values.map((value) => `order-${value}`) }),
  records: (values) => ({ latest: values.at(-1), page: { items: values.map(recordOf) } }),
  'records by id': (values) =>
    Object.fromEntries(
      values.map((value, at) => [at === 3 ? 'no-digit' : `id-${at}`, recordOf(value, at)]),
    ),
  rows: (values) => values.map((value, at) => [at, value, 'open']),
  'rows with the value twice': (values) => values.map((value) => [value, `/orders/${value}`]),
  lines: (values) => parseRecords(values.map((ref) => `${JSON.stringify({ ref })}\r\n`).join('')),
  html: (values) => values.map((value) => `<li id="a7000009-7000009f">${value}</li>`).join(''),
};

test.each(Object.keys(SHAPES))('%s yield each stored value, as often as it is stored', (shape) => {
  const random = new RandomStream(1, shape);
  for (let round = 0; round < 200; round++) {
    const values = Array.from({ length: random.int(0, 8) }, () => FIRST + random.int(0, 20));
    expect(findOwnValues(SHAPES[shape]!(values), FIRST)).toEqual({ values });
  }
});

test('values may be keys', () => {
  expect(findOwnValues({ [FIRST]: { count: 1 }, 5: {} }, FIRST)).toEqual({ values: [FIRST] });
  expect(findOwnValues({ counts: { [FIRST]: 1 } }, FIRST)).toEqual({ values: [FIRST] });
});

test('two lists with values need an `output`, even while they agree', () => {
  const response = { orders: [{ ref: FIRST }], data: { audit: [`received ${FIRST}`] } };
  expect(findOwnValues(response, FIRST)).toEqual({ rivals: ['orders.ref', 'data.audit'] });

  const split = { pending: [{ ref: FIRST }], shipped: [{ ref: FIRST + 1 }] };
  expect(findOwnValues(fieldAt(split, '*'), FIRST)).toEqual({ values: [FIRST, FIRST + 1] });
});

test.each(
  [
    { customers: [{ orders: [FIRST], history: [FIRST] }] },
    [{ orders: [{ ref: FIRST }], history: [{ ref: FIRST }] }],
    [{ ref: FIRST }, { what: `created ${FIRST}` }, { what: `created ${FIRST + 1}` }],
    [{ ref: FIRST }, { ref: FIRST }, { what: `created ${FIRST}` }],
  ].map((response) => [response]),
)('nothing is chosen among the fields of %j', (response) => {
  expect(findOwnValues(response, FIRST)).toHaveProperty('rivals');
});

test.each([[[]], [[{ ref: 1 }]], [{}]])(
  'the list %j may be the one that has lost all values',
  (orders) => {
    expect(findOwnValues({ orders, history: [FIRST] }, FIRST)).toEqual({
      rivals: ['history', 'orders'],
    });
    expect(findOwnValues([{ orders, history: [FIRST] }], FIRST)).toHaveProperty('rivals');
  },
);

test('a list within a record is no rival', () => {
  expect(findOwnValues({ orders: [{ ref: FIRST, tags: [] }] }, FIRST)).toEqual({ values: [FIRST] });
});

test('truncated JSON is no result', () => {
  expect(parseRecords(`{"ref": ${FIRST}}\n{"ref": 70`)).toBeUndefined();
});
