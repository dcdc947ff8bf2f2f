/** Which versions of a row a query sees. */

import { expect, test } from 'vitest';
import type { CellType } from '../../../../plugins/hbase/protocols/cells.ts';
import { familyDescriptor } from '../../../../plugins/hbase/protocols/table-text.ts';
import { compareCells } from '../../../../plugins/hbase/regionserver/row-table.ts';
import { visibleCells } from '../../../../plugins/hbase/regionserver/visible-cells.ts';

/** `a3` is a value of column a at second 3; `Delete:a3` a marker. Later words are later writes. */
function seen(written: string, values = {}, query = {}): string {
  const cells = written.split(' ').map((value, seq) => {
    const [, type = 'Put', qualifier = '', second] = /^(?:(\w+):)?([a-z]?)(\d)/.exec(value)!;
    return {
      family: 'f',
      qualifier,
      type: type as CellType,
      timestamp: Number(second) * 1_000,
      value,
      seq,
    };
  });
  const families = new Map([['f', familyDescriptor('f', { VERSIONS: '3', ...values })]]);
  const visible = visibleCells(
    cells.sort(compareCells),
    families,
    { columns: [], maxVersions: 9, ...query },
    10_000,
  );
  return visible.map(({ value }) => value).join(' ');
}

test.each([
  ['a1 a2 a3 a4 b1', 'a4 a3 a2 b1'],
  ['a1 a1again', 'a1again'],
  ['a1 a2 a3 b2 Delete:a2', 'a3 a1 b2'],
  ['a1 a2 a3 b2 DeleteColumn:a2', 'a3 b2'],
  ['a1 a2 a3 b2 DeleteFamily:2', 'a3'],
  ['a1 a2 a3 b2 DeleteFamilyVersion:2', 'a3 a1'],
  ['DeleteColumn:a2 a1', ''],
  ['5 6 7 8 DeleteFamily:2 a1 a3', '8 7 6 a3'],
])('of %s, a query sees "%s"', (written, visible) => {
  expect(seen(written)).toBe(visible);
});

test('old values expire, except for the minimum number of versions', () => {
  expect(seen('a1 a2 a8', { TTL: '5' })).toBe('a8');
  expect(seen('a1 a2 a8', { TTL: '5', MIN_VERSIONS: '2' })).toBe('a8 a2');
});

test('versions are counted inside the range of time, and a raw query sees markers', () => {
  expect(seen('a1 a2 a3', {}, { timeRange: [0, 3_000], maxVersions: 1 })).toBe('a2');
  expect(seen('a1 a2 DeleteColumn:a2', {}, { raw: true, maxVersions: 1 })).toBe(
    'DeleteColumn:a2 a2',
  );
});

test('a query does not read the old versions of a row', () => {
  let reads = 0;
  const versions = Array.from({ length: 10_000 }, (_, at) => {
    const timestamp = 10_000 - at;
    return { family: 'f', qualifier: 'a', type: 'Put', timestamp, value: '', seq: 0 } as const;
  });
  const counted = new Proxy(versions, {
    get(target, key) {
      reads++;
      return Reflect.get(target, key);
    },
  });
  const families = new Map([['f', familyDescriptor('f', {})]]);
  const visible = visibleCells(counted, families, { columns: [], maxVersions: 1 }, 0);
  expect(visible).toEqual([versions[0]]);
  expect(reads).toBeLessThan(100);
});
