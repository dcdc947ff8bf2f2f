/** A verdict is about the version of the manifests that is deployed, and about the release that they name. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { type Imported, imported } from './support.ts';

function ensemble(replicas: number, release = '3.8.4', ending = ';2181'): string {
  const line = (_: unknown, at: number) => `server.${at + 1}=zk-${at}:2888:3888${ending}`;
  const env = [{ name: 'ZOO_SERVERS', value: Array.from({ length: replicas }, line).join(' ') }];
  const containers = [{ name: 'zk', image: `zookeeper:${release}`, env }];
  const spec = { replicas, template: { spec: { containers } } };
  return stringify({ kind: 'StatefulSet', metadata: { name: 'zk' }, spec });
}

function doubts({ assumed }: Imported): string[] {
  return assumed
    .filter(({ affects }) => !affects || affects.verdicts === 'services')
    .map(({ why }) => why);
}

test('a subfolder does not replace a workload of the named folder', async () => {
  const found = await imported({ 'zk.yaml': ensemble(2), 'before/zk.yaml': ensemble(3) });
  expect([Object.keys(found.placed), doubts(found)]).toEqual([['zk-0', 'zk-1'], []]);
});

test.each([
  [{ 'prod/zk.yaml': ensemble(2) }, 1],
  [{ 'prod/zk.yaml': ensemble(3), 'prod/more.yaml': ensemble(1).replaceAll('zk', 'more') }, 1],
  [{ 'prod/zk.yaml': ensemble(3) }, 0],
  [{ 'backup-2024/zk.yaml': ensemble(2) }, 0],
])('an unread subfolder is a doubt unless it is a copy or a backup: %#', async (files, count) => {
  expect(doubts(await imported({ 'zk.yaml': ensemble(3), ...files }))).toHaveLength(count);
});

test.each([
  [2, [expect.stringContaining('`prod/zk.yaml` defines it too')]],
  [3, []],
])('two subfolders are a doubt if they differ: %i and 3 pods', async (count, expected) => {
  const found = await imported({ 'prod/zk.yaml': ensemble(count), 'test/zk.yaml': ensemble(3) });
  expect(doubts(found)).toEqual(expected);
});

test.each([
  ['3.4.14', ';2181', [expect.stringContaining('ZooKeeper 3.4.14 does not start')]],
  ['3.4.14', '', []],
  ['3.5.9', ';2181', []],
])('server lines must fit the release: %s with "%s"', async (release, ending, expected) => {
  expect(doubts(await imported({ 'zk.yaml': ensemble(3, release, ending) }))).toEqual(expected);
});

test.each(['dockerfile', 'base.Dockerfile'])('`%s` tells the release', async (dockerfile) => {
  const files = {
    'compose.yaml': stringify({ services: { zookeeper: { build: { dockerfile } } } }),
    'zoo.cfg': 'dataDir=/z\nclientPort=2181\n',
    [dockerfile]: 'FROM ubuntu\nADD apache-zookeeper-3.9.2-bin.tar.gz /opt\n',
  };
  expect((await imported(files, 'compose.yaml')).assumptions.join()).toContain('ZooKeeper 3.9.2');
});
