/** Invariant: the `hbase:meta` location published in ZooKeeper is the server on which the master opened it. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const metaWherePublished = defineInvariant({
  summary: 'ZooKeeper points to the server where hbase:meta is open',
  /** Maps each master process to the server on which that master opened `hbase:meta`. */
  start: () => new Map<string, string>(),
  on: {
    'region-state': (servers, { host, pid, data }) => {
      if (data.table === 'hbase:meta') servers.set(`${host} ${pid}`, String(data.server));
    },
    'meta-published': (servers, { host, pid, data }, fail) => {
      const server = servers.get(`${host} ${pid}`);
      if (server === undefined || data.state !== 'OPEN' || server === data.server) return;
      fail(
        msg`[hbase-meta-publishes] hbase:meta is on ${server}, and ${host} publishes ${data.server}`,
      );
    },
  },
});
