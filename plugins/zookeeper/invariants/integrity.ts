/**
 * Integrity: a server delivers only transactions that a primary has broadcast, unchanged and once.
 * For an epoch before the trace, the first delivery defines the contents.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { epochOf, hex, ServerHistories, TRACK_SERVERS, zxidOf } from './history.ts';
import { defineWithLedger, type LedgerFactory } from './ledger.ts';

export const integrity = defineWithLedger({
  summary: 'a server applies only proposed transactions, unmodified and only once',
  start: (open: LedgerFactory) => ({ servers: new ServerHistories(), digests: open<string>() }),
  on: {
    ...TRACK_SERVERS,
    proposed: ({ digests }, event, fail) => {
      const { host, data } = event;
      const zxid = zxidOf(event);
      const isKnown = digests.isDropped(zxid) || digests.get(zxid) !== undefined;
      if (isKnown)
        fail(msg`[proposed-before] ${host} proposed ${hex(zxid)}, which was there before`);
      if (epochOf(zxid) !== data.epoch) {
        fail(
          msg`[proposed-leader-epoch] ${host} proposed ${hex(zxid)} as leader of epoch ${data.epoch}`,
        );
      }
      digests.set(zxid, data.digest);
    },
    delivered: ({ servers, digests }, event, fail) => {
      const { host } = event;
      const zxid = zxidOf(event);
      const end = servers.moveEnd(event);
      if (end !== undefined && servers.histories.contains(end, zxid)) {
        fail(msg`[applied-again] ${host} applied ${hex(zxid)} again: it was at ${hex(end)}`);
      }
      if (servers.isAlone(event) || digests.isDropped(zxid)) return;

      const digest = digests.get(zxid);
      if (digest === undefined) {
        if (servers.histories.isEstablished(epochOf(zxid))) {
          fail(msg`[applied-nobody-proposed] ${host} applied ${hex(zxid)}, which nobody proposed`);
        }
        digests.set(zxid, event.data.digest);
      } else if (digest !== event.data.digest) {
        fail(
          msg`[applied-other-contents] ${host} applied ${hex(zxid)} with other contents than were proposed`,
        );
      }
    },
  },
});
