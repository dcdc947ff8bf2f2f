/** A DataNode is out from the end of its decommissioning until a NameNode no longer excludes it. */

import { isNamed, type Membership } from '../../../core/plugin/internal.ts';

export const membership: Membership = {
  ofLeader: ['hdfs-ha/exclusions-read'],
  on: {
    'hdfs-ha/decommissioned': ({ data }, host) =>
      isNamed(host, String(data.node)) ? false : undefined,
    'hdfs-ha/exclusions-read': ({ data }, host) => {
      const excluded = String(data.nodes).split(',');
      return excluded.some((node) => isNamed(host, node)) ? undefined : true;
    },
  },
};
