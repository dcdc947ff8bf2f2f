/** Which stuck roles are asked where they wait. */

import { expect, test, vi } from 'vitest';
import { findAwaits } from '../../../../report/diagnosis/calls/awaits.ts';
import { LINK } from '../../../../report/diagnosis/calls/subjects.ts';
import type { SymptomSources } from '../../../../report/diagnosis/causes/symptoms.ts';
import { stub } from '../../../support/stub.ts';

test.each([
  ['that has a state is asked', 'm1', [{ pid: 7 }], 1],
  ['that never had a state is not asked', 'm1', [], 0],
  ['outside the cluster is not asked', 'elsewhere', [{ pid: 7 }], 0],
])('a stuck role %s', async (_, host, changes, questions) => {
  const cluster = { hosts: [{ name: 'm1', index: 1 }] };
  const sources = stub<SymptomSources>({
    traceIndex: { sources: { cluster }, changesOf: () => changes },
  });
  const inspect = vi.fn(() => []);
  await findAwaits([{ host, role: 'App', link: LINK.named, isStuck: true }], inspect, sources);
  expect(inspect).toHaveBeenCalledTimes(questions);
});
