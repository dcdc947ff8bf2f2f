/** The supported Hadoop releases, and how hadoop-common behaves differently in them than in the modelled release. */

import type { Product, ReleaseTable } from '../../core/plugin/internal.ts';
import { ZOOKEEPER } from '../zookeeper/api.ts';
import { VERSION } from './daemon/version.ts';
import { IPC_BEHAVIOURS } from './ipc/server-address.ts';

export const HADOOP: Product = {
  name: 'hadoop',
  title: 'Hadoop',
  modelled: VERSION,
  covered: ['2.7.7', '2.10.2', '3.1.4', VERSION, '3.4.3', '3.5.0'],
  oldest: '2.2',
  distributions: {
    'HDP-2': '2.7.3',
    'HDP-3': '3.1.1',
    'CDH-5': '2.6.0',
    'CDH-6': '3.0.0',
    'CDH-7': '3.1.1',
    'BIGTOP-3.2': '3.3.4',
    'BIGTOP-3.3': '3.3.6',
  },
  // Always the modelled ZooKeeper client: no supported Hadoop release bundles ZooKeeper 3.9.
  bundles: () => ({ zookeeper: ZOOKEEPER.modelled }),
};

export const releases: ReleaseTable = {
  product: HADOOP,
  differences: [
    { since: '3.4.0', key: 'ipc.client.rpc-timeout.ms', default: '120000' },
    { before: '2.10', key: 'ha.zookeeper.session-timeout.ms', default: '5000' },
    { before: '3.3', key: 'ipc.maximum.data.length', default: '67108864' },
    {
      before: '3.3.1',
      behaviour: IPC_BEHAVIOURS.noExtraAttempt,
      about: 'an RPC client without retries fails its call although it has found a new address',
    },
    {
      before: '3.3.2',
      behaviour: IPC_BEHAVIOURS.staysUnresolved,
      about: 'an RPC client never looks up a name again that did not resolve at first',
    },
    {
      before: '3.3.5',
      behaviour: IPC_BEHAVIOURS.forgetsNewAddress,
      about: 'each new connection of an RPC client tries the old address of a moved server first',
    },
    {
      since: '3.4.0',
      behaviour: IPC_BEHAVIOURS.keepsLastAddress,
      about: 'an RPC client keeps the last address of a name that no longer resolves',
    },
  ],
};
