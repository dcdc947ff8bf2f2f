/** Only active NameNodes answer clients, except for observers and with `dfs.ha.allow.stale.reads`. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const standbyServesNothing = defineInvariant({
  summary: 'a standby NameNode rejects all client calls',
  start: () => undefined,
  on: {
    'read-served': (_, { host, data }, fail) => {
      if (data.allowed !== true)
        fail(msg`[answers] ${host} is ${data.state}, and answers ${data.method}`);
    },
    'mutation-acknowledged': (_, { host, data }, fail) => {
      if (data.state !== 'active')
        fail(msg`[makes] ${host} is ${data.state}, and makes ${data.method}`);
    },
  },
});
