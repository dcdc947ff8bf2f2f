import { expect, test } from 'vitest';
import { buildOverviewEntries, summarizeEntries } from '../../../../ui/page/overview/entries.ts';
import { failure, scenario } from '../../../support/results.ts';

const RESULTS = {
  passed: scenario({}),
  failed: scenario({ passed: false }),
  unknown: scenario({ passed: false, failure: { ...failure({}), isUnknown: true } }),
  skipped: scenario({ skipped: 'not ready' }),
};

test.each<[(keyof typeof RESULTS)[], string]>([
  [['passed'], 'The scenario passed'],
  [['failed'], 'The scenario failed'],
  [['unknown'], 'The scenario was not proved'],
  [['passed', 'unknown'], '1 of 2 scenarios not proved'],
  [['failed', 'unknown', 'passed'], '1 of 3 scenarios failed, 1 not proved'],
  [['skipped'], 'The scenario was skipped'],
  [['passed', 'passed'], 'All 2 scenarios passed'],
  [['passed', 'passed', 'skipped'], '2 of 3 scenarios passed, 1 skipped'],
  [['skipped', 'skipped'], '0 of 2 scenarios passed, 2 skipped'],
  [['failed', 'skipped'], '1 of 2 scenarios failed'],
])('the summary of %j is "%s"', (outcomes, summary) => {
  const runs = outcomes.map((outcome, index) => ({
    file: 'lab.yaml',
    index,
    seed: 1,
    chart: undefined,
    result: RESULTS[outcome],
  }));
  expect(summarizeEntries(buildOverviewEntries([], runs))).toBe(summary);
});
