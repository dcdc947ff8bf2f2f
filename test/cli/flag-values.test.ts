/** The values of flags that offer a choice. */

import { expect, test } from 'vitest';
import { readRunExecutor } from '../../cli/flags/values.ts';

test.each(['threads', 'inline', 'real'])('`--executor %s` selects that executor', (name) => {
  expect(readRunExecutor(name)).toBe(name);
});

test('a mistyped executor is rejected', () => {
  expect(() => readRunExecutor('rael')).toThrow('rael');
});
