/** The wording of what an import assumes about HBase. */

import { defineStatements } from '../../core/plugin/internal.ts';

export const assume = defineStatements({
  'standalone-hbase': 'HBase in one process on the local disk is not modelled, so it is not played',
  'hbase-in-several-processes': {
    lead: 'HBase in one process is not modelled',
    rest: 'A master, a RegionServer, ZooKeeper and HDFS stand in for it.',
    names: ['hbase.cluster.distributed'],
  },
  'hbase-addresses': "HBase's addresses are derived from where the daemons run",
  'hbase-distributed': {
    lead: '`hbase-site.xml` does not set `hbase.cluster.distributed`, as is typical of client files',
    rest: 'HBase is assumed to be distributed.',
    names: ['hbase-site.xml', 'hbase.cluster.distributed'],
  },
  'hbase-root-in-default-fs': '`hbase.rootdir` is in the default file system',
  'hbase-root-outside-hdfs': {
    lead: '`hbase.rootdir` names no directory of HDFS, and HBase is modelled only there',
    rest: '`/hbase` is used instead.',
    names: ['hbase.rootdir', '/hbase'],
  },
  'hbase-own-zookeeper': {
    lead: 'HBase starts its own ZooKeeper',
    rest: 'Servers with the same settings stand in for it.',
  },
  'hmaster-placement': {
    lead: 'The files do not identify the first HBase master',
    rest: 'It is placed on `{host}`.',
  },
  'unknown-backup-masters':
    'ZooKeeper does not show `{parent}/backup-masters`, so HBase may have more masters',
});
