/** An observer answers a client only when it has the changes that were acknowledged to that client before the read. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const readsOwnWrites = defineInvariant({
  summary: 'a client that reads from an observer sees its own writes',
  start: () => undefined,
  on: {
    'observer-read': (_, event, fail) => {
      const { host, data } = event;
      if (event.data.txid >= event.data.written) return;
      fail(
        msg`[observer-behind-client] ${host} answers ${data.method} as of transaction ${data.txid}, but the client at ${data.client} has written up to ${data.written}`,
      );
    },
  },
});
