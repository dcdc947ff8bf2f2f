import { expect, test } from 'vitest';
import type { Row } from '../../../features/assess/assessment.ts';
import { listCauses } from '../../../features/assess/rows/causes.ts';
import type { Evidence } from '../../../features/trials/failure-modes.ts';

test.each([
  ['no-spare', { testedAs: '1 more DataNode' }],
  ['busy-spare', undefined],
])('of two blockers, the cause is %s if the hosts to add are %j', (id, structuralFix) => {
  const blocker = { why: '', fix: '', set: undefined, matches: () => true, needs: () => true };
  const modes = [
    { ...blocker, id: 'no-spare', tooFew: 'DataNode', structuralFix },
    { ...blocker, id: 'busy-spare' },
  ];
  const outage = { outageMs: 200_000, needsOperator: true, outage: undefined };
  const cells = [{ service: 'HDFS', holds: false, lost: {}, scenario: '', ...outage }];
  const empty = { alike: [], singlePoints: [], problems: [], notes: [], scenarios: [] };
  const row: Row = { name: 'ash loses power', holds: false, cells, ...empty };

  expect(listCauses([{ row, evidence: [{ facts: {} } as Evidence] }], modes)).toMatchObject([
    { id },
  ]);
});
