/** `zookeeper.without-leader`: the longest time in which no server led. A standalone server leads. */

import { timeWithoutLeader } from '../../basics/api.ts';
import { ROLE } from '../zoo-cfg.ts';

export const withoutLeader = timeWithoutLeader(
  ROLE,
  'the longest time without a leader that is running and can reach a quorum',
  'leader of ZooKeeper',
);
