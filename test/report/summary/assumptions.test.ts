/** The `assumed:` line next to a verdict. */

import { expect, test } from 'vitest';
import { formatAssumptions } from '../../../report/summary/assumptions.ts';

const runWith = (summaries: readonly string[]) => ({
  assumptions: summaries.map((summary) => ({ summary, text: summary })),
});

test('long assumptions are cut and counted, and only the details have them in full', () => {
  const sentences = [1, 2, 3, 4, 5].map(
    (host) => `host ${host} ${'has a guessed value '.repeat(6)}`,
  );
  const [line] = formatAssumptions([runWith(sentences)]);
  expect(line).toMatch(/^assumed: host 1 [\w ]+ …; host 2 [\w ]+ …; and 3 more \(details: -v\)$/);
  expect(line!.length).toBeLessThan(170);
  expect(formatAssumptions([runWith(sentences)], true)[4]).toContain(sentences[4]);
});

test('short assumptions are listed unchanged', () => {
  expect(formatAssumptions([runWith(['the sample `zoo.cfg`', '4 invented workers'])])).toEqual([
    'assumed: the sample `zoo.cfg`; 4 invented workers (details: -v)',
  ]);
});
