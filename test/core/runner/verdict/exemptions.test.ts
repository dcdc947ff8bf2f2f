/** The runs that the checks of sweeps and replays leave alone. Each has a twin that they do not. */

import { expect, test } from 'vitest';
import { SweepChecker } from '../../../../core/runner/verdict/sweep-checker.ts';
import { preparedForVerdict } from '../../../../core/runner/verdict/verdict.ts';
import type { ScenarioReport } from '../../../../report/reporter.ts';
import { stub } from '../../../support/stub.ts';

test.each([
  ['fails a sweep', [1, 2], {}, 'sometimes'],
  ['is left to the run if there is only one seed', [1], {}, undefined],
  ["does not replace the last run's own failure", [1, 2], { passed: false }, undefined],
  ['does not fail a skipped scenario', [1, 2], { skipped: 'later' }, undefined],
])('a `sometimes` that never held %s', (_, seeds, change, kind) => {
  const report = stub<ScenarioReport>({
    passed: true,
    file: 'a.yaml',
    params: {},
    sightings: [{ check: 'lamp' }],
    ...change,
  });
  expect(new SweepChecker(seeds).check(report, true)?.failure.kind).toBe(kind);
});

test('only a strict run keeps a record for the watch', () => {
  expect(preparedForVerdict(stub({}), true).watchProfile).toBeDefined();
  expect(preparedForVerdict(stub({}), false).watchProfile).toBeUndefined();
});
