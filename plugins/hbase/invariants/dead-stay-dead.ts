/** Invariant: once a master has started crash recovery for a RegionServer, it never accepts that server again. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const deadStayDead = defineInvariant({
  summary: 'the master rejects reports from a server that it has declared dead',
  /** Pairs of a master process and a server that it has declared dead. */
  start: () => new Set<string>(),
  on: {
    'server-expired': (dead, { host, pid, data }) => void dead.add(`${host} ${pid} ${data.server}`),
    'report-accepted': (dead, { host, pid, data }, fail) => {
      if (!dead.has(`${host} ${pid} ${data.server}`)) return;
      fail(
        msg`[master-takes-report] the master on ${host} takes a report of ${data.server}, which it declared dead`,
      );
    },
  },
});
