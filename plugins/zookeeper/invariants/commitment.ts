/**
 * Commitment: a server applies and serves only transactions that a leader has committed or began its epoch
 * with. A follower or observer serves clients only in an epoch whose leader is established.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { epochOf, type Fail, hex, ServerHistories, zxidOf } from './history.ts';

interface Commitments {
  readonly servers: ServerHistories;
  /** By epoch: the last committed transaction. */
  readonly committed: Map<number, number>;
}

function checkCommitted(
  { servers, committed }: Commitments,
  event: EventWith<'zxid'>,
  fail: Fail,
): void {
  if (servers.isAlone(event)) return;
  const { histories } = servers;
  const zxid = histories.last(zxidOf(event));
  if (zxid === 0 || zxid <= (committed.get(epochOf(zxid)) ?? 0)) return;
  for (const [epoch] of histories.entries()) {
    if (histories.contains(epoch * 2 ** 32, zxid)) return;
  }
  fail(
    msg`[applied-nobody-committed] ${event.host} has applied ${hex(zxid)}, which nobody has committed`,
  );
}

export const commitment = defineInvariant({
  summary: 'a server applies and serves only committed transactions',
  start: (): Commitments => ({ servers: new ServerHistories(), committed: new Map() }),
  on: {
    established: ({ servers }, event) => servers.histories.establish(event),
    committed: ({ committed }, event) => {
      const zxid = zxidOf(event);
      committed.set(epochOf(zxid), zxid);
    },
    serving: (state, event, fail) => {
      const { mode, epoch } = event.data;
      state.servers.recordMode(event);
      const isLearner = mode === 'follower' || mode === 'observer';
      if (isLearner && !state.servers.histories.isEstablished(epoch)) {
        fail(
          msg`[serves-epoch-not] ${event.host} serves in epoch ${epoch}, which is not established`,
        );
      }
      checkCommitted(state, event, fail);
    },
    delivered: checkCommitted,
  },
});
