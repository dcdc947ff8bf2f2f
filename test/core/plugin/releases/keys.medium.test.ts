/** Keys and defaults are those of the cluster's release. */

import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { CORE_SITE, hadoopSite } from '../../../../plugins/hadoop-common/conf/hadoop-site.ts';
import { keysInRelease } from '../../../../plugins/hadoop-common/conf/release-keys.ts';
import { HADOOP } from '../../../../plugins/hadoop-common/releases.ts';
import { HBASE_SITE } from '../../../../plugins/hbase/conf/places.ts';
import { releases as hbase } from '../../../../plugins/hbase/releases.ts';
import { compareReleases } from '../../../../tools/record/key-differences.ts';
import { play } from '../../../support/play.ts';

const OF_3_4 = 'dfs.client.pipeline.recovery.max-retries';

async function warningsOf(software: string, site: string, key: string): Promise<string> {
  const cluster = `{ extends: quorate/full-stack-defaults, software: { ${software} }, conf: { ${site}-site.xml: { ${key}: 7000 } } }`;
  const texts = new Map([['a.yaml', `cluster: ${cluster}\ntimeline: [{ wait: 1s }]\n`]]);
  const { warnings, problems } = await loadScenarios(['a.yaml'], { texts });
  const ofKeys = [...problems, ...warnings.filter(({ code }) => code.startsWith('conf/'))];
  return ofKeys.map(({ code, hint }) => `${code}: ${hint}`).join('\n');
}

test.each([
  ['hadoop: 3.4.1', 'hdfs', OF_3_4, /^conf\/not-modelled/],
  ['hadoop: 3.4.1', 'hdfs', OF_3_4.replace('pipeline', 'pipline'), /^cluster\/misspelt/],
  ['', 'hdfs', OF_3_4, /^conf\/unknown-key: It is a property of Hadoop `3.4` and `3.5`/],
  ['hbase: 2.6.4-hadoop3', 'hbase', OF_3_4, /^conf\/not-modelled/],
  ['hbase: 2.6.4', 'hbase', 'hbase.server.netty.tls.enabled', /^conf\/not-modelled/],
  ['hadoop: 2.7.3', 'hdfs', 'dfs.disk.balancer.enabled', /^conf\/not-in-release/],
  ['hadoop: 3.2.1', 'core', 'ha.health-monitor.rpc.connect.max.retries', /^conf\/not-in-release/],
  ['hadoop: 2.7.7', 'yarn', 'hadoop.zk.num-retries', /yarn.resourcemanager.zk-num-retries/],
  ['hadoop: 2.7.7', 'yarn', 'yarn.resourcemanager.zk-num-retries', /^$/],
  ['hadoop: 3.1.4', 'yarn', 'yarn.resourcemanager.zk-num-retries', /^conf\/deprecated/],
])('with { %s }, %s-site.xml with %s gives %s', async (software, site, key, expected) => {
  expect(await warningsOf(software, site, key)).toMatch(expected);
});

describe('programs', () => {
  const hosts = { a: { roles: ['NameNode', 'DataNode'] } };

  test.each([
    ['2.7.7', 'dfs.datanode.balance.bandwidthPerSec', '1048576'],
    ['3.1.1', 'ipc.maximum.data.length', '67108864'],
    ['3.4.3', OF_3_4, '5'],
  ])("programs on Hadoop %s use that release's default for %s", async (hadoop, key, value) => {
    const run = await play({
      cluster: { hosts, software: { hadoop } },
      start: 'configured',
      timeline: [{ host: 'a', run: `hdfs getconf -confKey ${key}`, expect: value }],
    });
    run.expectPassed();
  });

  test.each([
    ['3.2.4', '404'],
    ['3.3.6', '200'],
  ])(
    "programs on Hadoop %s read only that release's properties: /prom responds with %s",
    async (hadoop, status) => {
      const conf = { 'core-site.xml': { 'hadoop.prometheus.endpoint.enabled': true } };
      const curl = "curl -s -o /dev/null -w '%{http_code}' http://a:9870/prom";
      const run = await play({
        cluster: { hosts, conf, software: { hadoop } },
        timeline: [{ host: 'a', run: curl, expect: status }],
      });
      run.expectPassed();
    },
  );
});

test('a run on an old release notes a newer property name, but not properties that work', async () => {
  const roles = ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'];
  const conf = {
    'hdfs-site.xml': { 'dfs.namenode.replication.interval': 5, 'dfs.namenode.acls.enabled': true },
    'yarn-site.xml': { 'hadoop.zk.num-retries': 9 },
  };
  const jar = 'hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar';
  const run = await play({
    cluster: { hosts: { a: { roles } }, conf, software: { hadoop: '2.7.7' } },
    timeline: [{ host: 'a', run: `hdfs --daemon start journalnode && yarn jar ${jar} pi 1 1` }],
  });
  run.expectPassed();
  expect(run.result.caveats?.map(({ name }) => name)).toEqual([
    'hadoop.zk.num-retries',
    'hdfs --daemon on Hadoop 2',
    "a container's full virtual memory",
  ]);
});

test('every covered release has recorded properties', () => {
  expect(CORE_SITE.releaseKeys.versions).toEqual(expect.arrayContaining([...HADOOP.covered]));
  expect(HBASE_SITE.releaseKeys.versions).toEqual(hbase.product.covered);
});

test("the recorded differences reproduce the properties in each release's jars", () => {
  const file = 'hdfs-site.xml';
  const jars = (defaults: Record<string, string>, ...constants: string[]) => ({
    constants: new Set(constants),
    listed: new Map(Object.entries(defaults).map(([key, value]) => [key, { file, value }])),
  });
  const site = hadoopSite(
    file,
    {},
    { keys: { 'dfs.a.size': '2', 'dfs.a.flag': null }, renamed: {} },
  );
  const releases = new Map([
    ['1.10.0', jars({ 'dfs.a.size': '2' }, 'dfs.a.flag', 'dfs.a.new', 'dfs.a.xml')],
    ['1.2.0', jars({ 'dfs.a.size': '2' }, 'dfs.a.flag')],
    ['1.1.0', jars({ 'dfs.a.size': '1' })],
  ]);
  const table = compareReleases({ name: 'own', modelled: '1.2.0' }, releases, [site]);
  const keysOf = (own: string) => Object.fromEntries(keysInRelease(table, file, { own }));
  expect(keysOf('1.1.7')).toEqual({
    'dfs.a.size': { exists: true, default: '1' },
    'dfs.a.flag': { exists: false },
  });
  expect(keysOf('1.2.0')).toEqual({});
  expect(keysOf('1.10.0')).toEqual({ 'dfs.a.new': { exists: true } });
});
