/** `assess` on imports whose YARN does not work: who gets the blame, and whether the cause is shown. */

import { expect, test } from 'vitest';
import { project } from '../assess/project.ts';
import { haKeys } from './support.ts';

const ONE_ROW = ['--only', 'disk of oak', '--no-advice', '--wait', '2m'];
const SHUFFLE = { 'yarn.nodemanager.aux-services': 'mapreduce_shuffle' };
const FAIR = 'org.apache.hadoop.yarn.server.resourcemanager.scheduler.fair.FairScheduler';

const cluster = (yarn: Record<string, string>, more: Record<string, string> = {}) =>
  project({
    'etc/core-site.xml': { 'fs.defaultFS': 'hdfs://ash:8020' },
    'etc/hdfs-site.xml': { 'dfs.replication': '1' },
    'etc/yarn-site.xml': { 'yarn.resourcemanager.hostname': 'ash', ...yarn },
    'etc/mapred-site.xml': {
      'mapreduce.framework.name': 'yarn',
      'mapreduce.application.classpath': '/opt/hadoop/share/hadoop/mapreduce/*',
    },
    'etc/workers': 'oak\n',
    ...more,
  });

test('a NodeManager with an account of its own can write to its folders', async () => {
  const here = cluster(
    {
      ...SHUFFLE,
      'yarn.nodemanager.local-dirs': '/disk/a/nm',
      'yarn.nodemanager.log-dirs': '/b/c',
    },
    {
      'etc/hadoop-env.sh': `export JAVA_HOME=/usr/lib/jvm/java-8
export HDFS_NAMENODE_USER=hdfs HDFS_DATANODE_USER=hdfs HDFS_SECONDARYNAMENODE_USER=hdfs
export YARN_RESOURCEMANAGER_USER=yarn YARN_NODEMANAGER_USER=yarn\n`,
    },
  );
  expect((await here.assess('etc', ...ONE_ROW)).broken).toEqual([]);
});

test('a service that a stand-in touches is not known, and the stand-in is named', async () => {
  const { broken, unknownWithoutFault } = await cluster({
    ...SHUFFLE,
    'yarn.resourcemanager.scheduler.class': FAIR,
    'yarn.scheduler.maximum-allocation-mb': '1024',
  }).assess('etc', ...ONE_ROW);
  expect(broken).toMatchObject([{ service: 'YARN', keys: expect.any(Array) }]);
  expect(unknownWithoutFault).toContain('FairScheduler');
});

test('a mistake that the log of a container proves is a failure in spite of a stand-in', async () => {
  const { broken, unknownWithoutFault, code } = await cluster({
    'yarn.resourcemanager.ha.rm-ids': 'one,two',
  }).assess('etc', ...ONE_ROW);
  expect(broken[0]!.log.join('\n')).toMatch(/exitCode: 1\n.*MRAppMaster.*AmFilterInitializer/s);
  // The shuffle is missing too, but no job gets that far.
  expect(broken[0]!.keys).toEqual([expect.stringContaining('webapp.address.one')]);
  expect([unknownWithoutFault, code]).toEqual([undefined, 1]);
});

test('of the stand-ins that touch a service, only the one in its error is named', async () => {
  const { core, hdfs } = haKeys();
  const { broken, assumptions } = await project({
    'etc/core-site.xml': { ...core, 'ha.zookeeper.auth': '@/etc/secret-of-zk' },
    'etc/hdfs-site.xml': hdfs,
  }).assess('etc', ...ONE_ROW);
  expect(assumptions.join()).toContain('workers');
  expect(broken[0]!.standIn!.why).toBe(
    'The configuration refers to `/etc/secret-of-zk`, which is not in the source.',
  );
});
