/** Which attempt counts under `--retry-stalled`. */

import { expect, test } from 'vitest';
import type { ExecutedRun } from '../../../../cli/commands/run/execute-run.ts';
import { withRetries } from '../../../../cli/commands/run/retry-stalled.ts';
import { withNotes } from '../../../../core/result/stored-notes.ts';
import { createNote } from '../../../support/notes.ts';
import { scenario } from '../../../support/results.ts';
import { stub } from '../../../support/stub.ts';

const AT = { file: 'test.yaml', line: 1, column: 1, length: 1 };
const STALL = createNote('a check', 'check/machine-too-slow', { lag: '1 s' }, AT);
const CRASH = createNote(
  'command',
  'check/member-exited',
  { role: 'Db', host: 's1', status: '1' },
  AT,
);

/** `pass` or `fail`, with `?` if a stall puts it in doubt, and `!` if a member has exited too. */
function attemptOf(outcome: string, seed: number): ExecutedRun {
  const isRepeatable = outcome.includes('?');
  const report = scenario({
    seed,
    passed: outcome.startsWith('pass'),
    realProcesses: { lagMs: 0, isRepeatable },
  });
  const notes = [...(isRepeatable ? [STALL] : []), ...(outcome.includes('!') ? [CRASH] : [])];
  return { report: withNotes(report, notes) };
}

test.each([
  ['pass', 0, 1],
  ['fail pass', 0, 1],
  ['fail? pass', 1, 2],
  ['pass? fail pass', 1, 2],
  ['pass? pass? pass? pass', 2, 3],
  ['fail? pass? pass? pass', 0, 3],
  ['fail? pass?!', 1, 2],
  ['pass?! pass', 0, 1],
])('of the attempts `%s`, number %i counts, and %i run', async (outcomes, counted, executed) => {
  const pending = outcomes.split(' ').map(attemptOf);
  const discarded: ExecutedRun[] = [];
  const { report } = await withRetries(
    { execute: async () => pending.shift()!, discard: async (attempt) => discarded.push(attempt) },
    stub({ stallRetries: 2, isStrict: true }),
  );

  expect([report.seed, discarded.length]).toEqual([counted, executed - 1]);
  expect(report.vacuous.filter(({ effect }) => effect === 'informs')).toHaveLength(executed - 1);
});
