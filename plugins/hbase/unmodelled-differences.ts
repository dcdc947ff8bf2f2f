/** What other releases of HBase do differently, and the simulation only notes. */

import { msg, type UnmodelledDifference } from '../../core/plugin/internal.ts';

const product = { name: 'hbase', title: 'HBase' };

export const SPLITS_THROUGH_ZOOKEEPER: UnmodelledDifference = {
  product,
  releases: { before: '2.4' },
  name: msg`[old-split-default] The old default for log splitting`,
  what: msg`[zookeeper-splits-logs] ZooKeeper coordinates log splitting`,
  isLenient: true,
  source: '`HConstants` of 2.3.7 and 2.4.0',
};

export const RPC_REGISTRY: UnmodelledDifference = {
  product,
  releases: { since: '3.0' },
  name: msg`[rpc-registry] The RPC connection registry`,
  what: msg`[clients-without-zookeeper] clients find the cluster without ZooKeeper`,
  source: '`ConnectionRegistryFactory` of 2.6.4 and 3.0.0-beta-1',
};
