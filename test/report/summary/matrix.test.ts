/** The table of a matrix. */

import { expect, test } from 'vitest';
import { mapValues } from '../../../core/base/util/records.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { distributions } from '../../../core/scenario/over-seeds.ts';
import { matrixTables } from '../../../report/summary/matrix.ts';
import { formatMatrixTable } from '../../../report/summary/matrix-table.ts';
import { styleFor } from '../../../report/text/style.ts';
import { step } from '../../support/results.ts';

function run(limit: string, counts: Record<string, number>, more: Partial<ScenarioResult> = {}) {
  const measures = mapValues(counts, (value) => ({ value, unit: 'count', text: `${value}` }));
  return {
    file: 'a.yaml',
    cell: { limit },
    passed: true,
    virtualTimeMs: 2_000,
    workloads: [],
    steps: [] as ScenarioResult['steps'],
    measures,
    ...more,
  } as ScenarioResult;
}

const linesOf = (runs: readonly ScenarioResult[], columns?: number) =>
  matrixTables(runs).flatMap((table) =>
    formatMatrixTable(table, styleFor(false), columns).slice(1),
  );

test('the matrix table shows the measures that differ between cells, and fits the terminal', () => {
  const runs = [
    run('7', { 'w.errors': 3, 'w.lost': 0, 'w.ops': 100, 'w.max': 1 }),
    run('13', { 'w.lost': 0, 'w.ops': 101, 'w.max': 9 }, { passed: false }),
  ];
  expect(linesOf(runs)).toEqual([
    ' Matrix of a.yaml, with one seed:',
    '     limit  w.errors  w.max  virtual time',
    '   ✓ 7             3      1         2.0 s',
    '   ✗ 13            -      9         2.0 s',
    '   With only one seed, a difference may be due to chance. Compare ranges with `--seeds 1..10`.',
  ]);
  const table = linesOf(runs, 30).slice(1, -1);
  expect(table.filter((line) => line.length > 30)).toEqual([]);
});

/** A run for each value of the checked measure `wait`. A negative value stands for "at least". */
function seeds(limit: string, values: readonly number[], more: Partial<ScenarioResult> = {}) {
  return values.map((value, at) => {
    const wait = { value: Math.abs(value), unit: 'count', text: '', isOpen: value < 0 } as const;
    const measures = { wait, errors: { ...wait, value: 9 } };
    return run(
      limit,
      {},
      { seed: at + 1, measures, checkedMeasures: [{ measure: 'wait' }], ...more },
    );
  });
}

const conclusionsOf = (...cells: ScenarioResult[][]) =>
  matrixTables(cells.flat())[0]!.conclusions.map(String).join('\n');

test("with seeds, the matrix table shows each checked measure's range, the longest wait and any exits", () => {
  const longestWait = { ms: 14_000, limitMs: 14_000, what: 'a follower waits', key: 'syncLimit' };
  const aborts = [{ host: 'm1', role: 'Desk', atMs: 1 }];
  const runs = [...seeds('7', [3, 1, 5], { longestWait }), ...seeds('13', [5, 5, 5], { aborts })];
  expect(linesOf(runs)).toEqual([
    ' Matrix of a.yaml, with 3 seeds:',
    '     limit    wait       longest wait  ended with an error',
    '   ✓ 7      1 to 5  14.0 s, syncLimit                    -',
    '   ✓ 13          5                  -                 Desk',
    '   wait: limit makes no clear difference; the ranges overlap.',
  ]);
});

test('the comparison names the lowest cell and those with higher ranges, and warns about few seeds', () => {
  const cells = [seeds('a', [4, 9]), seeds('b', [1, 5]), seeds('c', [6, 7])];
  expect(conclusionsOf(...cells)).toMatch(
    /^wait: lower with limit b than with c\.\n.*only 2 seeds/,
  );
  expect(conclusionsOf(seeds('a', [1, 2, 3, 4, 5]), seeds('b', [6, 7, 8, 9, 9]))).not.toMatch(
    /chance/,
  );
});

test('a lower bound can rank as higher, but never as lower or equal', () => {
  expect(conclusionsOf(seeds('a', [1, 2]), seeds('b', [-3, -4]))).toMatch(/lower with limit a/);
  expect(conclusionsOf(seeds('a', [-1, 2]), seeds('b', [3, 4]))).toMatch(/is unknown/);
  expect(conclusionsOf(seeds('a', [-3, -3]), seeds('b', [-3, -3]))).toMatch(/is unknown/);
});

test('a cell that failed early is not called better, unless the measure itself was the failure', () => {
  const failed = (failure: Partial<Failure>) =>
    conclusionsOf(
      seeds('a', [1, 2], { passed: false, failure: failure as Failure }),
      seeds('b', [5, 6]),
    );
  expect(failed({ step: '2' })).toMatch(/is unknown/);
  expect(failed({ step: 'end' })).toMatch(/lower with limit a/);
  const violations = [{ kind: 'measure', measure: 'wait', value: 1, mustBeZero: false }] as const;
  expect(failed({ step: '2', violations })).toMatch(/lower with limit a/);
});

test('a measure that ended its run early could have grown, so it ranks as neither lower nor equal', () => {
  const violations = [{ kind: 'measure', measure: 'wait', value: 1, mustBeZero: false }] as const;
  const failed = (failure: Partial<Failure>) => ({
    passed: false,
    failure: { ...failure, violations } as Failure,
  });
  const always = failed({ kind: 'always' });
  expect(conclusionsOf(seeds('a', [1, 1], always), seeds('b', [1, 1], always))).toMatch(
    /is unknown/,
  );
  const wentOn = { steps: [step({ path: '3', title: 'wait', startMs: 1_000, endMs: 60_000 })] };
  const early = failed({ step: '2' });
  expect(conclusionsOf(seeds('a', [1, 2], early), seeds('b', [5, 6], wentOn))).toMatch(
    /is unknown/,
  );
  expect(conclusionsOf(seeds('a', [8, 9], early), seeds('b', [5, 6], wentOn))).toMatch(
    /lower with limit b/,
  );
});

test('the more cells are compared, the more seeds it takes to rule out chance', () => {
  const others = ['b', 'c', 'd'].map((limit) => seeds(limit, [6, 7, 8, 9, 9]));
  expect(conclusionsOf(seeds('a', [1, 2, 3, 4, 5]), ...others)).toMatch(/only 5 seeds/);
});

test('each matrix variable is compared with the others held constant', () => {
  const cell = (limit: string, hit: string, values: number[]) =>
    seeds(limit, values, { cell: { limit, hit } });
  const conclusions = conclusionsOf(
    cell('7', 'kill', [1, 2]),
    cell('7', 'pause', [8, 9]),
    cell('13', 'kill', [1, 3]),
    cell('13', 'pause', [7, 9]),
  );
  expect(conclusions).toMatch(
    /limit makes no clear difference.*\nwait: lower with hit kill than with pause/,
  );
});

test('a check on part of the run is compared over that part', () => {
  const during = (value: number): Partial<ScenarioResult> => ({
    checkedMeasures: [
      { measure: 'wait', part: 'during cut', ofPart: { value, unit: 'count', text: '' } },
    ],
  });
  expect(conclusionsOf(seeds('a', [1, 2], during(8)), seeds('b', [5, 6], during(3)))).toMatch(
    /^wait during cut: lower with limit b/,
  );
});

test('a statistic that an unfinished interval could raise is a lower bound, and none exceeds the maximum', () => {
  const texts = (values: number[]) => {
    const { least, median, most } = distributions(seeds('a', values)).get('wait')!;
    return [least.text, median.text, most.text, most.seed];
  };
  expect(texts([242, -184, 100])).toEqual(['100', 'at least 184', 'at least 242', 2]);
  expect(texts([1, -9, 2])).toEqual(['1', '2', 'at least 9', 2]);
  expect(texts([5, -1, 5])).toEqual(['at least 1', '5', 'at least 5', 2]);
});

test('the matrix table requires two finished cells from one file', () => {
  const others = [{ interrupted: true }, { skipped: 'why' }, { file: 'b.yaml' }];
  expect(linesOf([run('7', {}), ...others.map((more) => run('13', {}, more))])).toEqual([]);
});
