/** No DataNode deletes the last finalized, up-to-date replica of a block that belongs to a file. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

interface Replicas {
  stamp: number;
  /** The hosts that have a replica with this generation stamp. */
  readonly hosts: Set<number>;
}

interface State {
  /** By pool and block. */
  readonly blocks: Map<string, Replicas>;
  /** Blocks that no longer belong to a file. */
  readonly removed: Set<string>;
  /** Host -> the block pool of its NameNode. */
  readonly pools: Map<string, string>;
}

export const lastReplicaKept = defineInvariant({
  summary: 'the last replica of a block is deleted only if the block no longer belongs to a file',
  start: (): State => ({ blocks: new Map(), removed: new Set(), pools: new Map() }),
  dataOf: 'NameNode',
  afterLoss({ blocks, removed, pools }, hosts) {
    const lost = hosts.map((host) => pools.get(host));
    const isLost = (key: string) => lost.some((pool) => key.startsWith(`${pool} `));
    for (const key of [...blocks.keys(), ...removed].filter(isLost)) {
      blocks.delete(key);
      removed.delete(key);
    }
  },
  background: {
    'storage-ids': ({ pools }, { host, process, data }) => {
      if (process === 'NameNode') pools.set(host, String(data.poolId));
    },
  },
  on: {
    'block-removed': ({ removed, blocks }, { data }) => {
      const key = `${data.pool} ${data.block}`;
      removed.add(key);
      blocks.delete(key);
    },
    replica: ({ blocks, removed }, event, fail) => {
      const { data, host, hostIndex } = event;
      const key = `${data.pool} ${data.block}`;
      const { stamp } = event.data;
      const known = blocks.get(key);

      if (data.state === 'FINALIZED') {
        if (removed.has(key)) return;
        if (!known || known.stamp < stamp) {
          blocks.set(key, { stamp, hosts: new Set([hostIndex]) });
        } else if (known.stamp === stamp) known.hosts.add(hostIndex);
      } else if (data.state === 'DELETED' && known?.stamp === stamp) {
        if (!known.hosts.delete(hostIndex) || known.hosts.size > 0) return;
        fail(
          msg`[deleted-last-replica] ${host} has deleted the last replica of block ${data.block}`,
        );
      }
    },
  },
});
