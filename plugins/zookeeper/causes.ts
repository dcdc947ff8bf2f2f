/** Why the real ZooKeeper fails in some storms. */

import type { KnownCause } from '../../core/plugin/index.ts';

export const causes: readonly KnownCause[] = [
  {
    // clusters/troubles/zk-epoch-ahead.yaml
    name: 'epoch-ahead',
    when: /^QuorumPeerMain stays looking after healing/,
    logged: /Leaders epoch, \w+ is less than accepted epoch/,
    fault: /./,
    why: 'A server has accepted the epoch of a leadership that never began. The others lead with a lower epoch, and it refuses to follow them.',
    cure: 'Restart the leader, so that the next epoch is high enough.',
  },
  {
    // clusters/explored/zookeeper-epoch-behind-snapshot.yaml
    name: 'epoch-behind-snapshot',
    when: /^QuorumPeerMain stays gone after healing/,
    logged: /The current epoch, \w+, is older than the last zxid/,
    fault: /kill|stop|power-off|fault: disk/,
    why: 'A follower writes the snapshot of its leader before the new epoch. If it ends between the two, it refuses to start again.',
    cure: 'Copy `acceptedEpoch` to `currentEpoch`, or empty `version-2` on that server, and start it.',
  },
];
