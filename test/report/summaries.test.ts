/** What a failure says where there is room for one line. */

import { expect, test } from 'vitest';
import { summarizeFailure } from '../../report/outcome.ts';
import { styleFor } from '../../report/text/style.ts';
import { transcript } from '../../report/transcript.ts';
import { play } from '../support/play.ts';

const REPORT = 'seq 60; echo "Live datanodes (2):"; echo "Dead datanodes (1):"; seq 58';

async function resultOf(run: string, expect: unknown) {
  return (await play({ cluster: { hosts: ['m1'] }, timeline: [{ host: 'm1', run, expect }] }))
    .result;
}

test.each([
  [
    REPORT,
    { contains: 'Live datanodes (3)' },
    'closest match (of 120 lines) is line 61: Live datanodes (2):',
  ],
  [REPORT, { contains: ['Live', 'dead Datanodes (<int>)'] }, 'line 62: Dead datanodes (1):'],
  [REPORT, { contains: 'Safe mode' }, 'the output (120 lines) does not contain "Safe mode"'],
  ['seq 2', { contains: 'x' }, 'expected contains "x", last saw 1 | 2'],
  ['seq 3', '1\n5\n3', 'expected 5, last saw 2'],
  ['ls /no', { exit: 0 }, 'expected exit 0, last saw exit 2 | ls: cannot access'],
])(
  'the failure summary describes how the output of %s differs from %j',
  async (run, expected, summary) => {
    expect(summarizeFailure((await resultOf(run, expected)).failure!)).toContain(summary);
  },
);

test('a brief session omits most output once the nearest line is known, but the result keeps all of it', async () => {
  const result = await resultOf(REPORT, { contains: 'Live datanodes (3)' });
  expect(
    transcript(result, { style: styleFor(false), columns: 80, brief: true }).length,
  ).toBeLessThan(15);
  expect(result.failure?.actual?.split('\n')).toHaveLength(120);
});
