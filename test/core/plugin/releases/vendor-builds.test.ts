/** A vendor's build may have backports, so it runs what its Apache base lacks, with a note. */

import { expect, test } from 'vitest';
import { imported } from '../../../features/import/support.ts';
import { play } from '../../../support/play.ts';

async function absencesIn(cluster: object, commands: readonly string[]): Promise<string[]> {
  const timeline = commands.map((run) => ({ host: 'a', run }));
  const run = await play({ cluster, timeline }, { executor: 'inline' });

  run.expectPassed();
  const names = (run.result.caveats ?? []).map(({ name }) => name);
  return names.flatMap((name) => /^The absence of (.*)/.exec(name)?.[1] ?? []).sort();
}

test("a vendor's Hadoop has later commands, units, pages and metrics", async () => {
  const cluster = {
    hosts: { a: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'] } },
    conf: { 'hdfs-site.xml': { 'dfs.heartbeat.interval': '3s' } },
    software: { hadoop: '2.7.3.2.6.5.0-292' },
  };
  const bean = 'http://a:9870/jmx?get=Hadoop:service=NameNode,name=FSNamesystem';

  const absences = await absencesIn(cluster, [
    'hdfs dfs -ls -t /',
    'hdfs dfs -du -s / | grep "0  0  /" && hdfs dfsadmin -report | grep "Last Block Report"',
    'hdfs dfsadmin -setBalancerBandwidth 1m',
    'yarn application -Da=b -list',
    'curl -sf http://a:9870/isActive && curl -sf http://a:8088/isActive',
    `curl -s '${bean}::NumActiveClients' | grep '"NumActiveClients"'`,
    `curl -s '${bean}::MissingBlocks'`,
  ]);

  expect(new Set(absences)).toEqual(
    new Set([
      '/isActive',
      'NumActiveClients',
      'a unit in -setBalancerBandwidth',
      'a unit in dfs.heartbeat.interval',
      'generic options after the subcommand',
      'hdfs dfs -ls -t',
      'some values of dfs -du',
      'some values of dfsadmin -report',
    ]),
  );
});

const hosts = { a: { roles: ['QuorumPeerMain'] } };

test.each([
  { software: { zookeeper: '3.4.5-cdh5.16.2' } },
  { software: { zookeeper: '3.4.5' }, distribution: 'CDH-6.3.2' },
])('the ZooKeeper of %j has later commands and properties', async (release) => {
  const conf = { 'zoo.cfg': { '4lw.commands.whitelist': 'srvr,dirs,mntr' } };

  const absences = await absencesIn({ hosts, conf, ...release }, [
    'zkCli.sh create /a && zkCli.sh create -s /a/b x',
    'zkCli.sh get -s /a | grep "numChildren = 1"',
    'zkCli.sh ls2 /a | grep b0',
    'zkCli.sh deleteall /a && zkCli.sh ls / | grep -F "[zookeeper]"',
    'echo dirs | nc a 2181 | grep datadir_size',
    'echo mntr | nc a 2181 | grep zk_uptime',
    'echo ruok | nc a 2181 | grep whitelist',
  ]);

  expect(absences).toEqual([
    '4lw.commands.whitelist',
    'dirs',
    'some values of mntr',
    'zkCli.sh create PATH',
    'zkCli.sh deleteall',
    'zkCli.sh get -s',
  ]);
});

test.each([
  ['3.5.10', 'Unrecognized option: -b', []],
  ['3.5.4-beta', 'Unrecognized option: -b', []],
  ['3.5.5.7.1.7.0-551', 'Node does not exist', ['zkCli.sh deleteall -b']],
])('ZooKeeper %s answers `deleteall -b` with "%s"', async (zookeeper, line, absences) => {
  const command = `zkCli.sh deleteall /a -b 5 2>&1 | grep "${line}"`;
  expect(await absencesIn({ hosts, software: { zookeeper } }, [command])).toEqual(absences);
});

test('an import names the distribution', async () => {
  const { files } = await imported({
    'zoo.cfg': 'clientPort=2181\ndataDir=/opt/cloudera/parcels/CDH-6.3.2/data\n',
  });
  expect(files.get('cluster.yaml')).toContain('\ndistribution: CDH-6.3.2\n');
});
