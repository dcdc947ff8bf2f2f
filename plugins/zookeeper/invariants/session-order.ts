/**
 * Single system image: a session never sees an older state than before, on any server, and gets its
 * replies in request order.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import { connectionOf, sessionOf } from './client-events.ts';
import { type Fail, hex, zxidOf } from './history.ts';

interface Sessions {
  /** By session: the newest zxid that it has seen. */
  readonly seen: Map<string, number>;
  /** By connection: the xids of unanswered requests, oldest first. */
  readonly waiting: Map<string, number[]>;
}

/** The xid of a ping reply. */
const PING = -2;

function checkNotOlder({ seen }: Sessions, session: string, zxid: number, fail: Fail): void {
  const before = seen.get(session) ?? 0;
  if (zxid < before)
    fail(msg`[session-after] session 0x${session} is at ${hex(zxid)} after ${hex(before)}`);
  seen.set(session, Math.max(zxid, before));
}

export const sessionOrder = defineInvariant({
  summary: 'a session receives responses in request order, and never sees an older state',
  start: (): Sessions => ({ seen: new Map(), waiting: new Map() }),
  on: {
    // Session ids may be reused after a reboot. The new session has seen nothing yet.
    'session-opened': ({ seen }, event) => {
      seen.delete(sessionOf(event));
    },
    'client-asked': ({ waiting }, event) => {
      const connection = connectionOf(event);
      const numbers = waiting.get(connection) ?? [];
      numbers.push(event.data.cxid);
      waiting.set(connection, numbers);
    },
    'client-answered': (state, event, fail) => {
      const { cxid } = event.data;
      if (cxid !== PING) {
        const due = state.waiting.get(connectionOf(event))?.shift();
        if (cxid !== due)
          fail(msg`[request-answered-where] request ${cxid} is answered where ${due} was due`);
      }
      // Skips replies without a zxid, which are errors returned before the request was processed.
      const zxid = zxidOf(event);
      if (zxid > 0) checkNotOlder(state, sessionOf(event), zxid, fail);
    },
  },
});
