/** The headline of a page follows the exit code. */

import { expect, test } from 'vitest';
import { english } from '../../../core/base/errors/message.ts';
import type { RunSummary } from '../../../report/reporter.ts';
import { headline } from '../../../report/web/still.ts';

const PASSED = { name: 'a', passed: true };
const SKIPPED = { ...PASSED, skipped: 'later' };
const FAILED = { name: 'b', passed: false };
const MISSING = { exitCode: 2, errors: [{ message: 'the shard 2/2 is missing' }] };

test.each([
  [[PASSED], {}, 'a: passed'],
  [[SKIPPED], {}, 'a: skipped'],
  [[FAILED], { exitCode: 1 }, 'b: failed'],
  [[PASSED, PASSED], {}, 'All 2 runs passed'],
  [[PASSED, SKIPPED], {}, '1 of 2 runs passed, 1 skipped'],
  [[PASSED], MISSING, 'Incomplete: the shard 2/2 is missing'],
  [[PASSED, FAILED], MISSING, '1 of 2 runs failed, the shard 2/2 is missing'],
  [[PASSED, PASSED], { exitCode: 2, problems: [{}] }, 'Incomplete: some files are invalid'],
  [
    [PASSED, { ...FAILED, interrupted: true }],
    { exitCode: 130, notRun: [{}] },
    'Incomplete: 2 not finished',
  ],
])('the headline summarizes the runs %j with %j', (scenarios, more, text) => {
  const summary = { scenarios, exitCode: 0, problems: [], errors: [], notRun: [], ...more };
  expect(english(headline(summary as unknown as RunSummary, 'run'))).toBe(text);
});
