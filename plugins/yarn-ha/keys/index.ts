/** All declared keys of the configuration files of YARN. */

import { hadoopSite } from '../../hadoop-common/api.ts';
import queueNames from '../known-keys/capacity-scheduler.json' with { type: 'json' };
import yarnNames from '../known-keys/yarn-site.json' with { type: 'json' };
import { capacityKeys, inertCapacityKeys } from './capacity-scheduler.ts';
import { yarnClientKeys } from './client.ts';
import { nodeManagerKeys } from './nodemanager.ts';
import { resourceManagerKeys, zooKeeperKeys } from './resourcemanager.ts';

export const yarnKeys = {
  ...resourceManagerKeys,
  ...nodeManagerKeys,
  ...yarnClientKeys,
  ...zooKeeperKeys,
};

export const YARN_SITE = hadoopSite('yarn-site.xml', yarnKeys, yarnNames);
export const CAPACITY_SCHEDULER = hadoopSite(
  'capacity-scheduler.xml',
  { ...capacityKeys, ...inertCapacityKeys },
  queueNames,
);
