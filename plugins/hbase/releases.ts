/** The releases of HBase. The covered releases differ only in the HDFS client that they bundle. */

import { compareVersions, type ReleaseTable, type Versions } from '../../core/plugin/internal.ts';
import { ZOOKEEPER } from '../zookeeper/api.ts';
import { HBASE_VERSION } from './conf/places.ts';

/** Pairs of an HBase version and the Hadoop version that its `hadoop3` build bundles from then on. Newest first. */
export const BUNDLED_HADOOP: readonly (readonly [since: string, hadoop: string])[] = [
  ['2.6.4', '3.4.2'],
  ['2.6.2', '3.4.1'],
  ['2.6.0', '3.3.5'],
  ['2.5.13', '3.4.2'],
  ['2.5.11', '3.4.1'],
  ['2.5.0', '3.2.4'],
];
const BUNDLED_HADOOP_2 = '2.10.2';

/** The bundled Hadoop version. Empty if the HBase version is unset or below 2.5: the cluster's Hadoop applies. */
function bundledHadoop({ hbase, hadoop }: Versions): Versions {
  if (hbase === undefined) return {};
  const [, bundled] = BUNDLED_HADOOP.find(([since]) => compareVersions(hbase, since) >= 0) ?? [];
  if (bundled === undefined) return {};
  const isOnHadoop2 = hadoop?.startsWith('2.') && !hbase.endsWith('-hadoop3');
  return { hadoop: isOnHadoop2 || hbase.endsWith('-hadoop2') ? BUNDLED_HADOOP_2 : bundled };
}

export const releases: ReleaseTable = {
  product: {
    name: 'hbase',
    title: 'HBase',
    modelled: `${HBASE_VERSION}-hadoop3`,
    covered: [`${HBASE_VERSION}-hadoop3`, '2.6.4-hadoop3'],
    oldest: '0.94',
    distributions: {
      'HDP-2': '1.1.2',
      'HDP-3': '2.0.2',
      'CDH-5': '1.2.0',
      'CDH-6': '2.1.0',
      'BIGTOP-3.2': '2.4.13',
      'BIGTOP-3.3': '2.4.17',
    },
    bundles: (named) => ({ zookeeper: ZOOKEEPER.modelled, ...bundledHadoop(named) }),
  },
  differences: [],
};
