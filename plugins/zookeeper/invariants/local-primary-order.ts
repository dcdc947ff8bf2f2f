/**
 * Local primary order: if a primary broadcasts a before b, a server that delivers b has delivered a
 * before it. For epochs before the trace, the counters give the order.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { counterOf, epochOf, hex, ServerHistories, TRACK_SERVERS, zxidOf } from './history.ts';
import { defineWithLedger, type LedgerFactory } from './ledger.ts';

export const localPrimaryOrder = defineWithLedger({
  summary: 'a server applies the proposals of a leader in their order',
  start: (open: LedgerFactory) => ({
    servers: new ServerHistories(),
    /** By epoch: the last proposal. */
    latest: new Map<number, number>(),
    /** By proposal: the previous one of its epoch, if any. */
    previous: open<number | undefined>(),
  }),
  on: {
    ...TRACK_SERVERS,
    proposed: ({ latest, previous }, event) => {
      const zxid = zxidOf(event);
      const epoch = event.data.epoch as number;
      previous.set(zxid, latest.get(epoch));
      latest.set(epoch, zxid);
    },
    delivered: ({ servers, previous }, event, fail) => {
      const zxid = zxidOf(event);
      const end = servers.moveEnd(event);
      if (end === undefined) return;
      const known = servers.isAlone(event) ? undefined : previous.get(zxid);
      const counter = epochOf(end) === epochOf(zxid) ? counterOf(end) + 1 : 1;
      const inOrder = known === undefined ? counterOf(zxid) === counter : known === end;
      if (!inOrder)
        fail(msg`[applied-right-after] ${event.host} applied ${hex(zxid)} right after ${hex(end)}`);
    },
  },
});
