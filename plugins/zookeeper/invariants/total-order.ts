/**
 * Total order: if a server delivers a before b, every server that delivers b has delivered a before
 * it. The transaction before any given one is therefore the same on all servers.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { hex, ServerHistories, TRACK_SERVERS, zxidOf } from './history.ts';
import { defineWithLedger, type LedgerFactory } from './ledger.ts';

export const totalOrder = defineWithLedger({
  summary: 'all servers apply transactions in zxid order',
  start: (open: LedgerFactory) => ({ servers: new ServerHistories(), before: open<number>() }),
  on: {
    ...TRACK_SERVERS,
    delivered: ({ servers, before }, event, fail) => {
      const { host } = event;
      const zxid = zxidOf(event);
      const end = servers.moveEnd(event);
      if (end === undefined) return;

      if (zxid <= end) fail(msg`[applied-after] ${host} applied ${hex(zxid)} after ${hex(end)}`);
      if (servers.isAlone(event) || !servers.histories.isKnown(end)) return;

      const first = before.get(zxid);
      if (first === undefined) before.set(zxid, end);
      else if (first !== end) {
        fail(
          msg`[applied-right-after-another] ${host} applied ${hex(zxid)} right after ${hex(end)}, another after ${hex(first)}`,
        );
      }
    },
  },
});
