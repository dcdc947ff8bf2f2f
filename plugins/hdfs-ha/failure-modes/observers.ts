/** Failure modes of clients that read from observer NameNodes. */

import type { FailureMode } from '../../../core/plugin/index.ts';
import { KeyChanges } from '../../hadoop-common/api.ts';
import { HDFS_FILES, hdfsKeys } from '../keys/index.ts';

export const observerModes: Readonly<Record<string, FailureMode>> = {
  'observer-without-state-ids': {
    matches: ({ invariant }) => invariant === 'hdfs-ha/reads-own-writes',
    why: "Without state IDs, an observer responds immediately, even if it has not yet seen the client's latest write.",
    fix: 'Set `dfs.namenode.state.context.enabled` on all NameNodes.',
    cost: 'A read waits until the observer has caught up, which takes minutes unless it tails open segments.',
    change: (cluster) =>
      new KeyChanges(cluster, HDFS_FILES).to(
        hdfsKeys['dfs.namenode.state.context.enabled'],
        'true',
      ),
  },
};
