/** How `compare` classifies differences, and counts them in its summary. */

import { expect, test } from 'vitest';
import type { ScenarioComparison } from '../../../cli/commands/compare/comparison.ts';
import { formatComparisonTotals } from '../../../cli/commands/compare/format.ts';
import { type Aspect, aspectsOf } from '../../../features/compare/aspects.ts';
import type { OutcomeDifference } from '../../../features/compare/outcome.ts';

const OUTPUT: OutcomeDifference = { step: '1', what: 'output', simulated: [], real: [] };

test.each<[Partial<OutcomeDifference>, Aspect]>([
  [{ what: 'result' }, 'result'],
  [{ what: 'exit code' }, 'result'],
  [{ what: 'lost writes' }, 'result'],
  [{ what: 'measure', measure: 'work.wrong-reads' }, 'result'],
  [{ what: 'measure', isLate: true, isUnending: true }, 'result'],
  [{ what: 'daemons' }, 'daemons'],
  [{ what: 'measure', isLate: false }, 'timing'],
  [{ what: 'time', isLate: true }, 'timing'],
])('%j counts as %s, ahead of output', (difference, aspect) => {
  expect(aspectsOf([OUTPUT, { ...OUTPUT, ...difference }])).toEqual([aspect, 'output']);
});

test('the summary counts each scenario under its most serious aspect', () => {
  const stale: ScenarioComparison = { name: 'a', file: 'a.yaml', verdict: 'differs' };
  const lines = formatComparisonTotals([
    stale,
    { ...stale, differsIn: ['output'] },
    { ...stale, differsIn: ['daemons', 'output'] },
    { ...stale, differsIn: ['timing'], verdict: 'cannot be played' },
  ]);
  expect(lines).toContain(
    ' 0 same, 3 differ (1 in daemons, 1 only in output, 1 with a stale outcome), 1 not compared',
  );
});
