/** Configurations that resemble fatal mistakes but work, and the real mistakes next to them. */

import { expect, test } from 'vitest';
import { tunedName } from '../../core/scenario/named-clusters.ts';
import { drawCombination } from '../../tools/combinations/draw/combination.ts';
import gloomy from '../fixtures/plugins/gloomy.ts';
import { tryPredictions } from '../support/outage-warnings.ts';

const DRAWN_CLUSTERS = 40;
const FENCING = 'dfs.ha.fencing.methods';
const SHUFFLE = 'yarn.nodemanager.aux-services';
const CLUSTER_ID = 'yarn.resourcemanager.cluster-id';

const site = (name: string) => (keys: object) => ({ [`${name}-site.xml`]: keys });
const [core, hdfs, yarn, mapred, hbase] = [
  site('core'),
  site('hdfs'),
  site('yarn'),
  site('mapred'),
  site('hbase'),
];
const everywhere = (name: string, conf: object) => ({
  extends: tunedName(`quorate/${name}`),
  conf,
});
const onClient = (name: string, conf: object) => ({
  extends: tunedName(`quorate/${name}`),
  hosts: { edge: { conf } },
});

const NEEDS_HOME = {
  'mapreduce.application.classpath': '$HADOOP_MAPRED_HOME/share/hadoop/mapreduce/*',
};
const REMOTE_NAMESERVICE = {
  'dfs.nameservices': 'main,far',
  'dfs.internal.nameservices': 'main',
  'dfs.ha.namenodes.far': 'a,b',
  [`${FENCING}.far`]: 'shel',
};

test.each(
  Object.entries({
    'Kerberos without a KDC': everywhere(
      'hdfs-ha',
      core({ 'hadoop.security.authentication': 'kerberos' }),
    ),
    'an address that nothing reads': everywhere(
      'yarn-ha',
      yarn({ 'yarn.resourcemanager.zk-state-store.address': 'm1:2181,m2:2181' }),
    ),
    'the address of an absent daemon': everywhere(
      'hdfs-ha',
      hdfs({
        'dfs.namenode.secondary.http-address': 'old_host:9868',
      }),
    ),
    'a nameservice that is also a host name': {
      ...everywhere('hbase', hbase({ 'hbase.rootdir': 'hdfs://main/hbase' })),
      hosts: { m1: { aliases: ['main'] } },
    },
    "another cluster's nameservice": everywhere('hdfs-ha', hdfs(REMOTE_NAMESERVICE)),
    'an ACL that also admits everyone': everywhere('hdfs-ha', {
      ...core({ 'ha.zookeeper.acl': 'sasl:nn:cdrwa,world:anyone:cdrwa' }),
      'zoo.cfg': {
        'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      },
    }),
    'a client without fencing': onClient('hdfs-ha', hdfs({ [FENCING]: '' })),
    "a client without the daemons' properties": onClient(
      'yarn-ha',
      yarn({ [SHUFFLE]: 'other', [CLUSTER_ID]: '' }),
    ),
    "MapReduce on YARN's class path": everywhere('yarn-ha', {
      ...mapred(NEEDS_HOME),
      ...yarn({ 'yarn.application.classpath': '$HADOOP_HOME/share/hadoop/mapreduce/*' }),
    }),
    'MapReduce from an archive': everywhere(
      'yarn-ha',
      mapred({ ...NEEDS_HOME, 'mapreduce.application.framework.path': '/apps/mr.tar.gz#mr' }),
    ),
  }),
)('no outage is predicted for %s', async (_, cluster) => {
  expect(await tryPredictions(cluster)).toEqual({ confirmed: [], refuted: [] });
});

test.each(
  Object.entries({
    'hadoop-common/no-fencing': everywhere('hdfs-ha', hdfs({ [FENCING]: '' })),
    'hadoop-common/zookeeper-login': everywhere(
      'hdfs-ha',
      core({ 'ha.zookeeper.acl': 'sasl:nn:cdrwa' }),
    ),
    'yarn-ha/election': everywhere('yarn-ha', yarn({ [CLUSTER_ID]: '' })),
    'yarn-ha/no-shuffle': everywhere('yarn-ha', yarn({ [SHUFFLE]: '' })),
    'yarn-ha/submit-replication': everywhere('yarn-ha', hdfs({ 'dfs.replication.max': 3 })),
    'yarn-ha/mapred-home': everywhere('yarn-ha', mapred(NEEDS_HOME)),
  }),
)('clients confirm %s', async (code, cluster) => {
  const { confirmed, refuted } = await tryPredictions(cluster);
  expect(confirmed).toContain(code);
  expect(refuted).toEqual([]);
});

test('clients refute the warning of a plugin that always predicts an outage', async () => {
  const cluster = { plugins: ['./gloomy.ts'], hosts: { a: { roles: ['Desk'] } } };
  const { refuted } = await tryPredictions(cluster, { cwd: 'test/fixtures/plugins' });
  expect(refuted).toEqual([`${gloomy.name}/doom`]);
});

test('no generated cluster has a false warning of an outage', async () => {
  for (let index = 0; index < DRAWN_CLUSTERS; index++) {
    const { name, scenario } = drawCombination(1, index);
    // Some of them load the plugin in this directory.
    const { refuted } = await tryPredictions(scenario.cluster, { cwd: 'clusters/custom-role' });
    expect(refuted, name).toEqual([]);
  }
});
