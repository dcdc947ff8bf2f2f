import { describe, expect, test } from 'vitest';
import { jsonReporter } from '../../../report/reporters/json.ts';
import { compareStepPaths } from '../../../report/step-order.ts';
import { lineDiff } from '../../../report/text/line-diff.ts';
import { wantsColour } from '../../../report/text/style.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { displayWidth, padEnd, prepareWidths, truncate, wrap } from '../../../report/text/width.ts';
import { failure, reporterOutput, scenario, step } from '../../support/results.ts';

describe('colours', () => {
  test('a colour flag overrides NO_COLOR, which overrides FORCE_COLOR, which overrides the terminal', () => {
    expect(wantsColour(true, { NO_COLOR: '1' }, false)).toBe(true);
    expect(wantsColour(false, { FORCE_COLOR: '1' }, true)).toBe(false);
    expect(wantsColour(undefined, { NO_COLOR: '1', FORCE_COLOR: '1' }, true)).toBe(false);
    expect(wantsColour(undefined, { FORCE_COLOR: '1' }, false)).toBe(true);
    expect(wantsColour(undefined, { FORCE_COLOR: '0' }, true)).toBe(false);
    expect(wantsColour(undefined, {}, true)).toBe(true);
    expect(wantsColour(undefined, { TERM: 'dumb' }, true)).toBe(false);
    expect(wantsColour(undefined, {}, false)).toBe(false);
  });
});

describe('widths', () => {
  test('Chinese characters take two columns, and colour codes none', async () => {
    await prepareWidths('配置中心');
    expect(displayWidth('配置')).toBe(4);
    expect(displayWidth('\u001b[1mab\u001b[22m')).toBe(2);
    expect(padEnd('配', 4)).toBe('配  ');
    expect(truncate('配置中心', 5)).toBe('配置…');
    expect(wrap('配置中心', 5)).toEqual(['配置', '中心']);
  });
});

test('durations use a suitable unit', () => {
  const texts = [0, 4, 210, 999, 3_200, 99_940, 125_000, 120_000, 3_780_000].map(humanDuration);
  expect(texts).toEqual([
    '0.00 s',
    '0.00 s',
    '0.21 s',
    '1.0 s',
    '3.2 s',
    '99.9 s',
    '2 min 5 s',
    '2 min',
    '1 h 3 min',
  ]);
});

test('steps are listed in file order, not in completion order', () => {
  const paths = ['end', '10', '2.1', '0.1', '2', '2.10', '2.9', '1'];
  expect(paths.sort(compareStepPaths)).toEqual([
    '0.1',
    '1',
    '2',
    '2.1',
    '2.9',
    '2.10',
    '10',
    'end',
  ]);
});

test('a diff keeps the longest common subsequence and all lines of both sides', () => {
  const [left, right] = ['a\nb\nc\nd', 'b\nx\nd\ne'];
  const diff = lineDiff(left, right);
  const side = (other: string) => diff.filter((line) => line.side !== other).map((l) => l.text);
  expect(side('actual').join('\n')).toBe(left);
  expect(side('expected').join('\n')).toBe(right);
  expect(diff.filter((line) => line.side === 'both').map((l) => l.text)).toEqual(['b', 'd']);
});

test('the JSON report is one object with all fields of every scenario', async () => {
  const passing = scenario({ steps: [step({ path: '1', title: 'run: x' })] });
  const failing = scenario({ name: 'b', failure: failure({ attempts: 3 }) });
  const report = JSON.parse(await reporterOutput(jsonReporter, [passing, failing]));
  expect(report).toMatchObject({ schemaVersion: 3, passed: false, seed: 1, problems: [] });
  expect(report.scenarios).toHaveLength(2);
  expect(report.scenarios[0]).toEqual(JSON.parse(JSON.stringify({ ...passing, verdict: 'pass' })));
  expect(report.scenarios[1].failure.attempts).toBe(3);
});
