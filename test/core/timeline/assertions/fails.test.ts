/** Which failure satisfies `fails`, on failures that never happened. */

import { expect, test } from 'vitest';
import type { Failure } from '../../../../core/result/failure.ts';
import { applyExpectedFailure } from '../../../../core/timeline/assertions/expected-failure.ts';
import { failure } from '../../../features/trials/scripted.ts';

const AT = { file: 'a.yaml', line: 9, column: 1, length: 1 };
const judge = (
  by: string,
  step: string | undefined,
  actual: Failure | undefined,
  names = ['look', 'never'],
) =>
  applyExpectedFailure({ by, step, at: AT }, actual, {
    running: names,
    own: names,
    isStage: false,
  });

test.each<[string, string | undefined, Partial<Failure>, boolean]>([
  ['expectation', undefined, {}, true],
  ['expectation', 'look', {}, true],
  ['expectation', 'other', {}, false],
  ['look', undefined, {}, true],
  ['other', undefined, {}, false],
  ['never', undefined, {}, false],
  ['expectation', undefined, { exit: 3 }, false],
  ['look', undefined, { by: 'not-modelled' }, false],
])(
  '`by: %s` at %s is satisfied by a failed expectation with %j: %s',
  (by, step, more, isSatisfied) => {
    const actual = failure(more);
    const judged = judge(by, step, actual);
    expect(judged.expectedFailure).toBe(isSatisfied ? actual : undefined);
    expect(judged.failure === undefined).toBe(isSatisfied);
  },
);

test('a run that does not fail reports which expected failure is missing', () => {
  expect(judge('fault', 'cut', undefined).failure).toMatchObject({
    kind: 'fails',
    by: 'fails',
    at: AT,
    message: 'the scenario was expected to fail with fault, at `cut`, but nothing failed',
    expected: 'fails with fault, at `cut`',
    actual: 'all checks passed',
  });
});

test('an unexpected failure is shown alongside the expected one, and an internal error keeps its kind', () => {
  expect(judge('fault', undefined, failure({ comparable: true }), []).failure).toMatchObject({
    kind: 'fails',
    actual: 'failed with expectation',
    comparable: false,
  });
  const crash = failure({ kind: 'machine/program-threw', exit: 3 });
  expect(judge('fault', undefined, crash).failure).toMatchObject({ kind: crash.kind, exit: 3 });
});
