/** `yarn-ha.without-active`: the longest time in which no ResourceManager led. */

import { timeWithoutLeader } from '../../zookeeper/api.ts';

export const withoutActive = timeWithoutLeader(
  'ResourceManager',
  'the longest time without an active ResourceManager that is running and can reach the ZooKeeper ensemble that elected it',
  'active ResourceManager',
);
