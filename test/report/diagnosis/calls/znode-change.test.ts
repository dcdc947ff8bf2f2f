/** Which event counts as the last change of a znode. */

import { expect, test } from 'vitest';
import { EPHEMERAL_PREFIX } from '../../../../core/zookeeper/events.ts';
import { lastChangeOf } from '../../../../report/diagnosis/calls/znode-change.ts';
import type { TraceIndex } from '../../../../report/diagnosis/events/trace-index.ts';
import { stub } from '../../../support/stub.ts';

function changeBy(kind: `zookeeper/${string}`) {
  const event = { kind, time: 1_000, data: { session: 1n }, awaits: [`${EPHEMERAL_PREFIX}/lock`] };
  const traceIndex = stub<TraceIndex>({
    sources: { trace: [event] },
    disturbances: { holderOf: () => undefined },
  });
  return lastChangeOf('/lock', [], traceIndex, 2_000);
}

test('a closed session has deleted its znodes, even if its client is unknown', () => {
  expect(changeBy('zookeeper/session-closed')).toMatchObject({ link: { timeMs: 1, host: '' } });
});

test('no other event counts as a deletion', () => {
  expect(changeBy('zookeeper/committed')).toBeUndefined();
});
