/**
 * Local primary order: if a primary broadcasts a before b, a server that delivers b has delivered a
 * before it. For epochs before the trace, the counters give the order.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { counterOf, epochOf, hex, ServerHistories, TRACK_SERVERS, zxidOf } from './history.ts';
import { defineWithLedger, type LedgerFactory } from './ledger.ts';

export const localPrimaryOrder = defineWithLedger({
  summary: "a server applies a leader's proposals in the order in which they were proposed",
  start: (open: LedgerFactory) => ({
    servers: new ServerHistories(),
    /** By epoch: the last proposal. */
    latest: new Map<number, number>(),
    /** By epoch: the counter of the first proposal, which is 1 unless `testingonly.initialZxid` is set. */
    firstCounters: new Map<number, number>(),
    /** By proposal: the previous one of its epoch, if any. */
    previous: open<number | undefined>(),
  }),
  on: {
    ...TRACK_SERVERS,
    proposed: ({ latest, previous, firstCounters }, event) => {
      const zxid = zxidOf(event);
      const { epoch } = event.data;
      if (!latest.has(epoch)) firstCounters.set(epoch, counterOf(zxid));
      previous.set(zxid, latest.get(epoch));
      latest.set(epoch, zxid);
    },
    delivered: ({ servers, previous, firstCounters }, event, fail) => {
      const zxid = zxidOf(event);
      const end = servers.moveEnd(event);
      if (end === undefined) return;
      const known = servers.isAlone(event) ? undefined : previous.get(zxid);
      const first = firstCounters.get(epochOf(zxid)) ?? 1;
      const counter = epochOf(end) === epochOf(zxid) ? counterOf(end) + 1 : first;
      const inOrder = known === undefined ? counterOf(zxid) === counter : known === end;
      if (!inOrder)
        fail(msg`[applied-right-after] ${event.host} applied ${hex(zxid)} right after ${hex(end)}`);
    },
  },
});
