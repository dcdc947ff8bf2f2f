/** The files of HBase can say where HDFS is, although no daemon of HDFS loads them. */

import { expect, test } from 'vitest';
import { imported, site } from './support.ts';

const hbase = site({
  'hbase.cluster.distributed': 'true',
  'hbase.zookeeper.quorum': 'ash',
  'hbase.rootdir': 'hdfs://prod/hbase',
  'fs.defaultFS': 'hdfs://prod',
  'dfs.nameservices': 'prod',
  'dfs.ha.namenodes.prod': 'a,b',
  'dfs.namenode.rpc-address.prod.a': 'ash:8020',
  'dfs.namenode.rpc-address.prod.b': 'elm:8020',
});

test('HDFS gets the addresses that only hbase-site.xml has, and the import says so', async () => {
  const cluster = await imported({ 'hbase-site.xml': hbase, regionservers: 'oak\n' });
  expect(cluster.assumptions.join('\n')).toContain('says where HDFS is');
  expect(cluster.key('elm', 'core-site.xml', 'fs.defaultFS')).toBe('hdfs://prod');
  expect(cluster.key('elm', 'hdfs-site.xml', 'dfs.namenode.rpc-address.prod.b')).toBe('elm:8020');
});

test('it gets none if its own files name a NameNode', async () => {
  const core = site({ 'fs.defaultFS': 'hdfs://fir:8020' });
  const cluster = await imported({
    'hbase-site.xml': hbase,
    'core-site.xml': core,
    regionservers: 'oak\n',
  });
  expect(cluster.assumptions.join('\n')).not.toContain('says where HDFS is');
});
