/** Invariant: HBase clusters that share a ZooKeeper ensemble write only below their own parent znode. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const ownZnodes = defineInvariant({
  summary: "a server writes only to its own cluster's znodes",
  start: () => undefined,
  on: {
    'znode-written': (_, { host, process, data }, fail) => {
      const path = String(data.path);
      if (path === data.parent || path.startsWith(`${data.parent}/`)) return;
      fail(
        msg`[writes-cluster] the ${process} on ${host} writes to ${path}, and its cluster is at ${data.parent}`,
      );
    },
  },
});
