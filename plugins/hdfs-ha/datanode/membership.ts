/** A DataNode is out from the end of its decommissioning until a NameNode no longer excludes it. */

import { isNamed } from '../../../core/plugin/internal.ts';
import { defineMembership } from '../trace.ts';

export const membership = defineMembership({
  ofLeader: ['hdfs-ha/exclusions-read'],
  on: {
    'hdfs-ha/decommissioned': ({ data }, host) =>
      isNamed(host, String(data.node)) ? false : undefined,
    'hdfs-ha/exclusions-read': ({ data }, host) => {
      const excluded = String(data.nodes).split(',');
      return excluded.some((node) => isNamed(host, node)) ? undefined : true;
    },
  },
});
