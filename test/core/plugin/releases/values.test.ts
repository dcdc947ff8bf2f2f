/** Values are parsed as the cluster's release parses them. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { play } from '../../../support/play.ts';

const hosts = { a: { roles: ['NameNode', 'DataNode'] } };

test.each([
  ['2.10.2', 'dfs.heartbeat.interval: 3s', true],
  ['2.10.2', 'dfs.heartbeat.interval: 3', false],
  ['3.1.4', 'dfs.heartbeat.interval: 3s', false],
  ['2.7.7', 'dfs.namenode.replication.interval: 3s', true],
  ['2.7.7', 'dfs.ha.tail-edits.period: 5s', true],
  ['2.10.2', 'dfs.ha.tail-edits.period: 5s', false],
  ['3.1.4', 'dfs.image.transfer.bandwidthPerSec: 50m', true],
])('Hadoop %s with `%s` warns about a unit: %s', async (hadoop, property, isWarned) => {
  const cluster = `{ hosts: ${JSON.stringify(hosts)}, software: { hadoop: ${hadoop} }, conf: { hdfs-site.xml: { ${property} } } }`;
  const texts = new Map([['a.yaml', `cluster: ${cluster}\ntimeline: [{ wait: 1s }]\n`]]);

  const { warnings } = await loadScenarios(['a.yaml'], { texts });

  expect(warnings.some(({ code }) => code === 'conf/unit-not-in-release')).toBe(isWarned);
});

test.each([
  ['2.7.7', 'namenode', 'dfs.heartbeat.interval', '3s'],
  ['2.10.2', 'datanode', 'dfs.datanode.directoryscan.interval', '21600s'],
  ['3.1.4', 'datanode', 'dfs.datanode.du.reserved', '1g'],
  ['2.10.2', 'dfs -ls /', 'dfs.client.datanode-restart.timeout', '30s'],
])('on Hadoop %s, `hdfs %s` fails for %s=%s', async (hadoop, command, key, value) => {
  const run = await play({
    cluster: { hosts, software: { hadoop }, conf: { 'hdfs-site.xml': { [key]: value } } },
    start: 'configured',
    timeline: [
      {
        host: 'a',
        run: `timeout 20 hdfs ${command} 2>&1 | grep 'For input string: "${value}"'`,
      },
    ],
  });
  run.expectPassed();
});

test('Hadoop 2.7 starts if no daemon reads the value with a unit, and notes a list without commas', async () => {
  const site = {
    'dfs.ha.tail-edits.period': '5s',
    'dfs.namenode.redundancy.interval.seconds': '3s',
    'dfs.datanode.data.dir': '/data/1\n/data/2',
    'dfs.namenode.name.dir': '/name/1,\n/name/2',
  };
  const run = await play({
    cluster: { hosts, software: { hadoop: '2.7.7' }, conf: { 'hdfs-site.xml': site } },
    timeline: [{ host: 'a', run: 'hdfs dfs -mkdir /a' }],
  });

  run.expectPassed();
  const notes = run.result.caveats?.filter(({ name }) => name === 'A list without commas');
  expect(notes).toMatchObject([{ program: 'DataNode' }]);
});
