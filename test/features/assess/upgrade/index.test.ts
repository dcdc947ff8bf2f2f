/** Settings in which a stored report differs only because an earlier release imported the same files differently. */

import { expect, test } from 'vitest';
import { readOldReport } from '../../../../cli/commands/assess/old-report.ts';
import { upgradeAssessment } from '../../../../features/assess/upgrade/index.ts';

function upgraded(version: string) {
  const report = readOldReport(`test/fixtures/reports/${version}/assess.json`)!;
  return upgradeAssessment(report, report);
}

test.each([
  ['0.1.8', 'yarn/_HOST', 'yarn/_HOST@LAB', true],
  ['0.1.8', 'yarn/_HOST', 'rm/_HOST@LAB', false],
  ['0.1.8', 'rm/_HOST', 'rm/_HOST@LAB', false],
  ['0.1.8', 'yarn/_HOST@LAB', 'yarn/_HOST@LAKE', false],
  ['0.1.10', 'yarn/_HOST', 'yarn/_HOST@LAB', true],
])('a report of %s may have %s for %s: %s', (version, before, after, expected) => {
  const change = { file: 'yarn-site.xml', key: 'yarn.resourcemanager.principal', before, after };
  expect(upgraded(version).isUnrecorded(change, false)).toBe(expected);
});

test('a report of 0.2.0 has a realm in each assumed principal', () => {
  const report = {
    ...readOldReport('test/fixtures/reports/0.1.10/assess.json')!,
    quorate: '0.2.0',
  };
  const key = 'yarn.resourcemanager.principal';
  const change = { file: 'yarn-site.xml', key, before: 'yarn/_HOST', after: 'yarn/_HOST@LAB' };
  expect(upgradeAssessment(report, report).isUnrecorded(change, false)).toBe(false);
});

test.each([
  ['a key of a container', undefined, '0.1.3', true, true],
  ['the same key in a later report', undefined, '0.1.4', true, false],
  ['a key that is new in a file', undefined, '0.1.3', false, false],
  ['a key that the report has', 'yes', '0.1.3', true, false],
  ["the import's table of racks", '/etc/hadoop/racks.table', '0.1.3', false, true],
])('whether a report lacks %s', (_, before, version, hasPods, is) => {
  expect(
    upgraded(version).isUnrecorded({ file: 'site', key: 'a', before, after: 'no' }, hasPods),
  ).toBe(is);
});
