/** JSON that Quorate reads back: that of each release opens, and a damaged file is refused with the path of the field. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { globSync } from 'tinyglobby';
import { afterAll, describe, expect, test } from 'vitest';
import { readOldReport } from '../../cli/commands/assess/old-report.ts';
import { type RunReportFile, readReports } from '../../cli/commands/merge-reports/read-reports.ts';
import { describeDamage } from '../../core/scenario/schema/published.ts';
import { matchRows } from '../../features/assess/comparison/match-rows.ts';
import { readSaved } from '../../features/compare/saved.ts';
import { packagedValidator } from '../core/scenario/schema/validator.ts';
import { quorate } from '../support/cli.ts';

const REPORTS = resolve('test/fixtures/reports');
const folder = mkdtempSync(join(tmpdir(), 'quorate-stored-'));
afterAll(() => rmSync(folder, { recursive: true }));

const stored = (name: string) => globSync(`*/${name}.json`, { cwd: REPORTS }).sort();
const read = (file: string) => JSON.parse(readFileSync(resolve(REPORTS, file), 'utf8'));

/** Returns a copy in which each path has the given value. Undefined removes a field. */
function changed(file: string, values: Readonly<Record<string, unknown>>): unknown {
  const report = read(file);
  for (const [path, value] of Object.entries(values)) {
    const keys = path.split('.');
    const last = keys.pop()!;
    keys.reduce((inner, key) => inner[key], report)[last] = value;
  }
  return JSON.parse(JSON.stringify(report));
}

function damaged(file: string, values: Readonly<Record<string, unknown>>): string {
  const copy = join(folder, 'damaged.json');
  writeFileSync(copy, JSON.stringify(changed(file, values)));
  return copy;
}

/** Messages are wrapped to the width of the terminal. */
const unwrapped = (text: string) => text.replace(/\s+/g, ' ');

describe('the reports of earlier releases open', () => {
  test.each(stored('run'))('%s', async (file) => {
    const { code, stdout } = await quorate(['merge-reports', join(REPORTS, file)], {}, folder);
    expect(stdout).toContain('a lost leader is replaced at once');
    expect(code).toBe(1);
  });

  test.each(stored('explore'))('%s', async (file) => {
    const { code, stdout } = await quorate(['merge-reports', join(REPORTS, file)], {}, folder);
    expect(stdout).toContain('1 storm');
    expect(code).toBe(0);
  });

  test.each(stored('assess'))('%s', (file) => {
    expect(readOldReport(join(REPORTS, file))?.rows).toMatchObject([{ holds: false }]);
  });

  test('an expected failure and a capped time get their current names', () => {
    const [report] = readReports([join(REPORTS, '0.1.10/expected-failure.json')]);
    const { scenarios } = report as RunReportFile;

    expect(scenarios[0]).toMatchObject({
      expectedFailure: { by: 'expectation' },
      capped: [{ what: 'session timeout' }],
    });
    expect(scenarios[0]).not.toHaveProperty('brokeAsTold');
  });

  test.each([
    [false, 0, /PASS .*4 of the opening's 6 cases not completed/],
    [true, 1, /UNKNOWN .*the opening is unfinished/],
  ])(
    'an unfinished opening that was required (%s) keeps its verdict',
    async (isRequired, code, verdict) => {
      const file = damaged('0.1.10/findings.json', {
        findings: [],
        passed: !isRequired,
        'unfinishedOpening.isRequired': isRequired,
      });
      const merged = await quorate(['merge-reports', file], {}, folder);
      expect([merged.code, unwrapped(merged.stdout)]).toEqual([
        code,
        expect.stringMatching(verdict),
      ]);
    },
  );

  test('a finding during a fault is no longer named as one after it', () => {
    expect(readReports([join(REPORTS, '0.1.10/findings.json')])).toMatchObject([
      { findings: [{ cause: 'no-quorumpeermain-is-leader-during-pause' }] },
    ]);
  });

  test('a container that was called a pod is matched with its row', () => {
    const old = readOldReport(join(REPORTS, '0.1.10/containers.json'))!;
    const row = { ...old.rows[0]!, name: 'a container is replaced (w1)' };

    expect(matchRows(old, { ...old, rows: [row] })).toMatchObject([
      { before: { name: 'a pod is replaced (w1)' }, after: row },
    ]);
  });

  test('also with their keys in another order', () => {
    const { schema, ...rest } = read('4fefedae/assess.json');
    const file = join(folder, 'sorted.json');
    writeFileSync(file, JSON.stringify({ ...rest, schema }));
    expect(readOldReport(file)?.rows).toHaveLength(1);
  });
});

describe('a damaged file is refused', () => {
  test.each([
    ['run', { 'scenarios.0.passed': 'false' }, '`scenarios[0].passed` must be of type boolean'],
    ['run', { 'scenarios.0.failure.at': undefined }, '`scenarios[0].failure.at` is missing'],
    ['run', { scenarios: undefined, errors: 0 }, '`scenarios` is missing; `errors` must be'],
    ['run', { scenarios: [] }, '`passed` is false, but no scenario has failed'],
    ['run', { schemaVersion: undefined }, '`schemaVersion` is missing'],
    ['run', { mode: 3 }, '`mode` '],
    ['explore', { shard: { index: 1, count: 0 } }, '`shard.index` must be from 1 to `shard.count`'],
    ['explore', { findings: [null] }, '`findings[0]` must be of type object'],
  ])('by merge-reports: %s with %j', async (name, values, message) => {
    const file = damaged(`4fefedae/${name}.json`, values);
    const { code, stderr } = await quorate(['merge-reports', file], {}, folder);
    expect(unwrapped(stderr)).toContain(message);
    expect(code).toBe(2);
  });

  test('by assess --against, before any run', async () => {
    const file = damaged('4fefedae/assess.json', { 'rows.0.cells.0.outageMs': '2m' });
    const { code, stderr } = await quorate(['assess', 'conf', '--against', file], {}, REPORTS);
    expect(unwrapped(stderr)).toContain('`rows[0].cells[0].outageMs` must be of type number');
    expect(code).toBe(2);
  });

  test.each([
    [{ 'scenarios.0.outcome.steps.1.endMs': null }, '`scenarios[0].outcome.steps[1].endMs` must'],
    [{ format: undefined }, '`format` is missing'],
    [{ 'scenarios.0.outcome.steps': [] }, '`scenarios[0].outcome.steps` is empty'],
  ])('as a saved outcome: %j', (values, message) => {
    const file = damaged(resolve('clusters/zk-ensemble/real/leader-killed.json'), values);
    expect(() => readSaved(file)).toThrow(message);
  });
});

test('a report with any one value changed is refused exactly if plain ajv refuses it', async () => {
  const file = '4fefedae/assess.json';
  const pathsOf = (value: unknown): string[] =>
    Object.entries(typeof value === 'object' ? (value ?? {}) : {})
      .filter(([key]) => !key.includes('.'))
      .flatMap(([key, inner]) => [key, ...pathsOf(inner).map((path) => `${key}.${path}`)]);
  const values = fc.constantFrom<unknown>(undefined, null, 1, 'text', true, [], [1], {});
  const isValid = packagedValidator('assessment.json');
  const agrees = (path: string, value: unknown) => {
    const report = changed(file, { [path]: value });
    return (describeDamage('assessment', report) === undefined) === isValid(report);
  };
  await fc.assert(fc.property(fc.constantFrom(...pathsOf(read(file))), values, agrees), {
    numRuns: 300,
  });
});
