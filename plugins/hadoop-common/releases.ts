/** The supported Hadoop releases, and how hadoop-common behaves differently in them than in the modelled release. */

import {
  distributionRange,
  isVersionInRange,
  type Product,
  type ReleaseTable,
  unmodelledRow,
} from '../../core/plugin/internal.ts';
import { ZOOKEEPER } from '../zookeeper/api.ts';
import { CORE_SITE } from './conf/hadoop-site.ts';
import { keyDifferences } from './conf/key-differences.ts';
import { VERSION } from './daemon/version.ts';
import { DELETES_ZNODES_SINGLY } from './ha/elector/parent-znode.ts';
import { NO_IS_ACTIVE_PAGE } from './http/web-page.ts';
import { IPC_BEHAVIOURS } from './ipc/server-address.ts';
import { HADOOP_2_SCRIPTS } from './scripts/hadoop-2.ts';
import { HADOOP_DIFFERENCES } from './unmodelled-differences.ts';

/** From the POMs of `hadoop-project`. Oldest first. */
const OLD_ZOOKEEPER_CLIENTS: readonly (readonly [hadoopBefore: string, zookeeper: string])[] = [
  ['2.10', '3.4.6'],
  ['2.10.1', '3.4.9'],
  ['3.0', '3.4.14'],
  ['3.1.2', '3.4.9'],
  ['3.2.4', '3.4.13'],
  ['3.3', '3.4.14'],
];

/** Later releases bundle ZooKeeper 3.5 to 3.8, for which the modelled client stands. */
function bundledZooKeeper(hadoop: string): string {
  const row = OLD_ZOOKEEPER_CLIENTS.find(([before]) => isVersionInRange(hadoop, { before }));
  return row?.[1] ?? ZOOKEEPER.modelled;
}

export const HADOOP: Product = {
  name: 'hadoop',
  title: 'Hadoop',
  modelled: VERSION,
  covered: ['2.7.7', '2.10.2', '3.1.4', VERSION, '3.4.3', '3.5.0'],
  oldest: '2.2',
  comparedLines: ['2.7', '2.10', '3.1', '3.3', '3.4', '3.5'],
  alsoCompared: ['3.4.2'],
  minimumJava: [
    ['3.5', 17],
    ['3.0', 8],
    ['2.7', 7],
  ],
  // From the names of the vendors' jars, such as `hadoop-common-3.1.1.3.1.5.0-152.jar`, and from `bigtop.bom`.
  distributions: {
    'HDP-2.6': '2.7.3',
    'HDP-3.0': '3.1.1',
    'HDP-3.1': '3.1.1',
    ...distributionRange('CDH-5', 4, 16, '2.6.0'),
    ...distributionRange('CDH-6', 0, 3, '3.0.0'),
    'CDH-7.1.7': '3.1.1',
    'CDH-7.1.9': '3.1.1',
    'CDH-7.3.2': '3.4.2',
    'BIGTOP-3.2.0': '3.3.4',
    'BIGTOP-3.2.1': '3.3.5',
    'BIGTOP-3.2': '3.3.4',
    ...distributionRange('BIGTOP-3', 3, 5, '3.3.6'),
  },
  bundles: ({ hadoop = VERSION }) => ({ zookeeper: bundledZooKeeper(hadoop) }),
};

const CLIENT = '`Client.java` of 3.1.4, 3.2.4, 3.3.0 to 3.3.2, 3.3.4 and 3.3.5';
const LAST_OF_3_2 = { since: '3.2.4', before: '3.3' };

/** 2.10.2, 3.1.4 and 3.2.4 have some changes of 3.3; 3.0.0, 3.1.1 and 3.2.0 do not. */
export const WITHOUT_BACKPORTS = {
  before: '3.2.4',
  except: [
    { since: '2.10', before: '3.0' },
    { since: '3.1.4', before: '3.2' },
  ],
};

export const releases: ReleaseTable = {
  product: HADOOP,
  ofKeys: keyDifferences(CORE_SITE),
  differences: [
    {
      before: '3.0',
      source: 'the scripts of 2.7.7',
      behaviour: HADOOP_2_SCRIPTS,
      about:
        'the start and stop scripts differ, and `--daemon` does not exist. The Hadoop 3 scripts run, with a note',
    },
    {
      before: '3.2',
      source: 'the servlets of 2.7.7, 2.10.2, 3.0.3, 3.1.4 and 3.2.0',
      behaviour: NO_IS_ACTIVE_PAGE,
      about: 'NameNodes and ResourceManagers have no `/isActive` page',
    },
    {
      before: '3.3.1',
      except: [LAST_OF_3_2],
      source: CLIENT,
      behaviour: IPC_BEHAVIOURS.noExtraAttempt,
      about: 'an RPC client without retries fails its call even after resolving a new address',
    },
    {
      before: '3.3.2',
      except: [LAST_OF_3_2],
      source: CLIENT,
      behaviour: IPC_BEHAVIOURS.staysUnresolved,
      about: 'an RPC client never retries a name that failed to resolve the first time',
    },
    {
      before: '3.3.5',
      source: CLIENT,
      behaviour: IPC_BEHAVIOURS.forgetsNewAddress,
      about: "an RPC client tries a moved server's old address first on every new connection",
    },
    {
      except: [{ since: '3.3.6', before: '3.4' }],
      source: '`ZKUtil` of ZooKeeper 3.4.14, 3.5.6, 3.6.3 and 3.8.3, and a run of 3.1.4',
      behaviour: DELETES_ZNODES_SINGLY,
      about: '`zkfc -formatZK` can fail while a failover controller is running',
    },
    {
      since: '3.4.0',
      source: '`Client.java` of 3.3.6 and 3.4.0',
      behaviour: IPC_BEHAVIOURS.keepsLastAddress,
      about: 'an RPC client keeps the last address of a name that no longer resolves',
    },
    ...Object.values(HADOOP_DIFFERENCES).map((difference) => unmodelledRow(difference)),
  ],
};
