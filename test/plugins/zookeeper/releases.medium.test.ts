/** What differs between the releases of ZooKeeper: Java, defaults and known bugs. Each case has a twin on the other side. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { play } from '../../support/play.ts';

const SERVER = { roles: ['QuorumPeerMain'] };

const clusterOf = (zookeeper: string, conf: object = {}, hosts: object = { a: SERVER }) => ({
  plugins: ['zookeeper'],
  software: { zookeeper },
  hosts,
  conf: { 'zoo.cfg': { dataDir: '/d' }, ...conf },
});

async function caveatsOf(cluster: object, timeline: readonly object[], more = {}) {
  const run = await play({ cluster, timeline, ...more }, { executor: 'inline' });
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

test.each([
  ['hadoop: 3.5.0, java: 11', ['cluster/java-too-old']],
  ['zookeeper: 3.10.0, java: 1.8.0_392', ['cluster/java-too-old']],
  ['zookeeper: 3.10, hadoop: 3.5.0, java: 17', []],
  ['zookeeper: 3.9.7, hadoop: 3.4.3, java: 8', []],
])('{ %s } gives %j', async (software, codes) => {
  const cluster = `{ extends: quorate/hbase-tuned, software: { ${software} } }`;
  const texts = new Map([['a.yaml', `cluster: ${cluster}\ntimeline: [{ wait: 1s }]\n`]]);
  const { problems, warnings } = await loadScenarios(['a.yaml'], { texts });
  const all = [...problems, ...warnings].map(({ code }) => code);
  expect(all.filter((code) => code.startsWith('cluster/'))).toEqual(codes);
});

test.each([
  ['3.9.7', 0],
  ['3.10.0', 1],
])('%s starts with a collector that Java 17 lacks, with status %i', async (version, exit) => {
  const cluster = clusterOf(version, { 'java.env': 'JVMFLAGS=-XX:+UseConcMarkSweepGC\n' });
  await caveatsOf(cluster, [{ host: 'a', run: 'zkServer.sh start', exit }], {
    start: 'configured',
  });
});

test.each([
  ['3.9.7', 0, 0],
  ['3.10.0', 7, 1],
])(
  '%s has its defaults for the admin server and unused containers',
  async (version, curl, stat) => {
    await caveatsOf(clusterOf(version), [
      { host: 'a', run: 'curl -s http://a:8080/commands/ruok', exit: curl },
      { host: 'a', run: 'zkCli.sh create -c /box' },
      { wait: '400s' },
      { host: 'a', run: 'zkCli.sh stat /box', exit: stat },
    ]);
  },
);

test.each([
  ['3.9.7', 1],
  ['3.10.0', 0],
])('%s starts with a purge interval of `30m`, with status %i', async (version, exit) => {
  const conf = { 'zoo.cfg': { dataDir: '/d', 'autopurge.purgeInterval': '30m' } };
  const timeline = [{ host: 'a', run: 'zkServer.sh start', exit }];
  await caveatsOf(clusterOf(version, conf), timeline, { start: 'configured' });
});

test.each([
  ['3.8.7', '', ['ZOOKEEPER-2332'], 0],
  ['3.9.3', '', [], 1],
  ['3.9.3', 'ZKLG', ['torn-log-header'], 0],
])('%s with a last log of %j notes %j', async (version, text, notes, exit) => {
  const log = '/d/version-2/log.200000000';
  const timeline = [
    { host: 'a', run: `zkServer.sh stop; printf '${text}' >${log}; zkServer.sh start; sleep 2` },
    { host: 'a', run: `test -e ${log}`, exit },
  ];
  expect(await caveatsOf(clusterOf(version), timeline)).toEqual(notes);
});

test.each([
  ['3.9.6', 0, ['quota-of-root']],
  ['3.9.7', 1, []],
])('%s answers limits for the root with status %i', async (version, exit, notes) => {
  const run = 'zkCli.sh create /zookeeper/quota/zookeeper_limits count=1';
  expect(await caveatsOf(clusterOf(version), [{ host: 'a', run, exit }])).toEqual(notes);
});

test.each([
  ['3.5.6', '0.0.0.0', ['ZOOKEEPER-2164']],
  ['3.5.6', 'a', []],
  ['3.5.8', '0.0.0.0', []],
])(
  '%s, restarting the first server, which lists itself as %s, notes %j',
  async (version, own, notes) => {
    const timeline = [
      { host: 'a', run: `sed -i s/=a:/=${own}:/ /root/zookeeper-3.8.4/conf/zoo.cfg` },
      { fault: 'restart', process: 'QuorumPeerMain', host: 'a' },
      { expect: { cluster: 'whole' }, within: '1m' },
    ];
    const cluster = clusterOf(version, {}, { a: SERVER, b: SERVER, c: SERVER });
    expect(await caveatsOf(cluster, timeline)).toEqual(notes);
  },
);
