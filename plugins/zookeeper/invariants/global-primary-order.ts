/** Global primary order: an earlier primary's transactions are delivered before a later one's. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import { epochOf, hex, ServerHistories, TRACK_SERVERS, zxidOf } from './history.ts';

export const globalPrimaryOrder = defineInvariant({
  summary: 'no server applies a transaction of an earlier epoch after one of a later epoch',
  start: () => ({ servers: new ServerHistories() }),
  on: {
    ...TRACK_SERVERS,
    delivered: ({ servers }, event, fail) => {
      const zxid = zxidOf(event);
      const end = servers.moveEnd(event);
      if (end !== undefined && epochOf(zxid) < epochOf(end)) {
        fail(msg`[applied-after] ${event.host} applied ${hex(zxid)} after ${hex(end)}`);
      }
    },
  },
});
