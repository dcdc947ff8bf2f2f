/** Which test files make Vitest build first. */

import { expect, test } from 'vitest';
import { usesDist } from '../support/dist-usage.ts';

test.each([
  ['the `built` resolver', 'test/support/ways.ts'],
  ['a child process', 'test/support/real-terminal.ts'],
  ['a helper that it imports', 'test/support/temp-project.ts'],
  ['a source that starts threads', 'features/run/pool/run-pool.ts'],
])('a file that reaches dist through %s uses it', (_, file) => {
  expect(usesDist([file])).toBe(true);
});

test('tests of the kernel and of simulated programs do not use dist', () => {
  const files = ['test/core/simulator/kernel/codec.test.ts', 'test/support/simulate.ts'];
  expect(usesDist(files)).toBe(false);
});
