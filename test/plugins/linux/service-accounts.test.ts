/** Service accounts cannot use /root, and real hosts have no such accounts. */

import { expect, test } from 'vitest';
import { makeRegistry } from '../../../core/plugin/loading/registry.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { SupportChecker } from '../../../features/apache/support/unsupported.ts';
import { play } from '../../support/play.ts';

test.each([
  [true, ['`service-accounts`']],
  [false, []],
])('with `service-accounts: %s`, a real run rejects %j', async (isOn, rejected) => {
  const text = `cluster: { extends: quorate/zookeeper, service-accounts: ${isOn} }\ntimeline: [{ wait: 1s }]`;
  const { scenarios } = await loadScenarios(['s.yaml'], { texts: new Map([['s.yaml', text]]) });
  const checker = new SupportChecker(makeRegistry([]), []);
  expect(checker.ofCluster(scenarios[0]!.cluster)).toEqual(rejected);
});

test.each([
  ['sudo -u hdfs cat /root/data.csv', 'check/script-incomplete'],
  ['mkdir in; cp data.csv in; sudo -u hdfs cat in/data.csv', 'check/script-incomplete'],
  ['chmod o+x /root; sudo -u hdfs cat /root/data.csv', undefined],
  ['sudo -u hdfs cat - $ZK_HOME/conf/zoo.cfg < data.csv', undefined],
])('`%s` is in doubt by %s', async (command, by) => {
  const scenario = {
    cluster: { hosts: { m1: { roles: ['QuorumPeerMain'] } }, 'service-accounts': true },
    start: 'configured',
    timeline: [{ host: 'm1', run: `echo a > data.csv; ${command}` }],
  };
  expect((await play(scenario, { strict: true })).failure?.by).toBe(by);
});

test.each([
  ['/root/excluded', ['the search permission of /root']],
  ['/tmp/excluded', []],
])('a daemon that reads %s notes %j', async (path, expected) => {
  const run = await play({
    cluster: {
      hosts: { m1: { roles: ['NameNode', 'DataNode'] } },
      conf: { 'hdfs-site.xml': { 'dfs.hosts.exclude': path } },
      'service-accounts': true,
    },
    timeline: [{ host: 'm1', run: `touch ${path}; sudo -u hdfs hdfs dfsadmin -refreshNodes` }],
  });
  run.expectPassed();
  expect((run.result.caveats ?? []).map(({ name }) => name)).toEqual(expected);
});
