/**
 * Linearizable writes: the order of zxids agrees with real time, and each write does once what its
 * client requested, on the state left by all earlier ones. A sync waits for everything that the
 * replying leader had acknowledged before.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventOf } from '../trace.ts';
import type { TracedRequest } from '../workloads/wire/operations.ts';
import { isWrite, messageKeyOf, requestKey, requestKeyOf, sessionOf } from './client-events.ts';
import { epochOf, type Fail, hex, zxidOf } from './history.ts';
import { ReferenceModel, TRACK_REFERENCE } from './reference/reference.ts';

interface Waiting {
  readonly asked: TracedRequest;
  /** The newest write that was acknowledged before this request. */
  readonly after: number;
}

interface Writes {
  readonly reference: ReferenceModel;
  readonly waiting: Map<string, Waiting>;
  acknowledged: number;
}

function acknowledge(
  state: Writes,
  event: EventOf<'client-answered'>,
  { after }: Waiting,
  fail: Fail,
): void {
  const zxid = zxidOf(event);
  if (zxid <= after) {
    fail(
      msg`[write-acknowledged-asked] a write is acknowledged as ${hex(zxid)}, asked after ${hex(after)} was`,
    );
  }
  state.acknowledged = Math.max(state.acknowledged, zxid);
  if (state.reference.isTreeUnknown) return;
  const transaction = state.reference.transaction(zxid);
  const own = transaction && requestKey(transaction.session, transaction.cxid);
  if (own !== requestKeyOf(event))
    fail(msg`[not-write-acknowledged] ${hex(zxid)} is not the write that is acknowledged with it`);
}

export const linearizableWrites = defineInvariant({
  summary:
    'each write is executed once, as requested, in an order consistent with zxids and real time',
  start: (): Writes => ({ reference: new ReferenceModel(), waiting: new Map(), acknowledged: 0 }),
  on: {
    ...TRACK_REFERENCE,
    established: ({ reference }, event, fail) => reference.established(event, fail),
    committed: ({ reference }, event, fail) => reference.commitUpTo(event, fail),
    delivered: ({ reference }, event, fail) => reference.delivered(event, fail),
    'client-asked': ({ reference, waiting, acknowledged }, event) => {
      const asked = reference.recordRequest(event);
      if (!isWrite(asked) && asked.op !== 'sync') return;
      waiting.set(messageKeyOf(event), { asked, after: acknowledged });
    },
    'client-answered': (state, event, fail) => {
      const request = state.waiting.get(messageKeyOf(event));
      if (request === undefined) return;

      state.waiting.delete(messageKeyOf(event));
      if (event.data.err !== 0) return;

      const isClose = request.asked.op === 'closeSession';
      if (isClose && !state.reference.isGlobal(sessionOf(event))) return;
      if (isWrite(request.asked)) return acknowledge(state, event, request, fail);

      // Compares only within one epoch, because a deposed leader that has not noticed replies with stale state.
      const zxid = zxidOf(event);
      if (zxid < request.after && epochOf(zxid) === epochOf(request.after)) {
        fail(
          msg`[sync-answered-asked] a sync is answered at ${hex(zxid)}, asked after ${hex(request.after)} was acknowledged`,
        );
      }
    },
  },
});
