/** The runs that the checks of sweeps and replays leave alone. Each has a twin that they do not. */

import { expect, test } from 'vitest';
import type { ScenarioReport } from '../../../../core/report/reporter.ts';
import { SweepChecker } from '../../../../core/runner/verdict/sweep-checker.ts';
import { withoutReplays } from '../../../../core/runner/verdict/unreplayed.ts';
import { TOO_SOON } from '../../../../core/runner/verdict/vacuous-notes.ts';
import { preparedForLevel } from '../../../../core/runner/verdict/verdict.ts';
import { NOT_VERIFIED } from '../../../../core/runner/verdict/watched-checks.ts';
import type { ScenarioResult } from '../../../../core/scenario/result.ts';
import { stub } from '../../../support/stub.ts';

test.each([
  ['fails a sweep', [1, 2], {}, 'sometimes'],
  ['is left to the run if there is only one seed', [1], {}, undefined],
  ["does not replace the last run's own failure", [1, 2], { passed: false }, undefined],
  ['does not fail a skipped scenario', [1, 2], { skipped: 'later' }, undefined],
])('a `sometimes` that never held %s', (_, seeds, change, kind) => {
  const report = stub<ScenarioReport>({ passed: true, sightings: [{ check: 'lamp' }], ...change });
  expect(new SweepChecker(seeds).check(report, true)?.failure.kind).toBe(kind);
});

test('a run that cannot be replayed gets a note, unless the scenario silences it', () => {
  const at = { file: 'a.yaml', line: 1 };
  const result = stub<ScenarioResult>({
    realProcesses: {},
    vacuous: [{ code: TOO_SOON, check: 'lamp', at }],
  });
  const codesWith = (silencedNotes: (typeof NOT_VERIFIED)[]) =>
    withoutReplays(result, [], stub({ silencedNotes }), false).vacuous.map(({ code }) => code);
  expect(codesWith([])).toEqual([TOO_SOON, NOT_VERIFIED]);
  expect(codesWith([NOT_VERIFIED])).toEqual([TOO_SOON]);
});

test('only a strict run collects early checks for a replay', () => {
  expect(preparedForLevel(stub({}), 1).earlyChecks).toBe('noted');
  expect(preparedForLevel(stub({}), undefined).earlyChecks).toBeUndefined();
});
