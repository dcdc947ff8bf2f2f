/** Measuring text of any size. */

import { expect, test } from 'vitest';
import { displayWidth, prepareWidths } from '../../../report/text/width.ts';

test('a text of many megabytes, such as the output of a real process, can be measured', async () => {
  const text = `${'x'.repeat(20_000_000)}…`;
  await prepareWidths(text, '中');
  expect(displayWidth(text)).toBe(text.length);
});
