/** What a failure says about a znode, a timeout and a DataNode that cannot leave. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const FILE = 'test/fixtures/calls/member.ts';
const group = {
  plugins: [`./${FILE}`],
  hosts: { m1: { roles: ['QuorumPeerMain'] }, a: { roles: ['Member'] } },
};
const EXPIRE = [{ wait: '3s' }, { fault: 'pause', process: 'Member', for: '8s' }, { wait: '12s' }];

function lineOf(comment: string) {
  const lines = readFileSync(FILE, 'utf8').split('\n');
  return { file: FILE, line: lines.findIndex((line) => line.endsWith(`// ${comment}`)) + 1 };
}

test.each([
  { znode: '/group', numChildren: 1 },
  { znode: '/group/a', exists: true },
])(
  'a failed check on $znode shows the session expiry that deleted it, and where its owner is waiting',
  async (check) => {
    const run = await play({ cluster: group, timeline: [...EXPIRE, { expect: check }] });
    const { lastChange, awaits } = run.expectFailed();
    const sentence = 'its session expired, which deleted /group/a (granted: 4 s)';
    expect(lastChange).toMatchObject({ process: 'Member', sentence, place: lineOf('create') });
    expect(awaits).toMatchObject([{ role: 'Member', place: lineOf('idle') }]);
    expect(() => run.expectPassed()).toThrow(sentence);
  },
);

test('the last change is the latest write to the checked znode, not to another one', async () => {
  const write = { host: 'm1', run: 'zkCli.sh set /group x && zkCli.sh create /other' };
  const timeline = [...EXPIRE, write, { expect: { znode: '/group', is: 'y' } }];
  const { lastChange, awaits } = (await play({ cluster: group, timeline })).expectFailed();
  expect(lastChange?.sentence).toBe('last acknowledged write to the checked znode: setData /group');
  expect(awaits).toBeUndefined();
});

function hdfs(keys: Record<string, string | number>) {
  return {
    hosts: { nn: { roles: ['NameNode'] }, d1: { roles: ['DataNode'] }, c1: {} },
    conf: { 'hdfs-site.xml': { 'dfs.replication': 1, ...keys } },
  };
}
const PUT = { host: 'c1', run: 'echo a | hdfs dfs -put - /a' };

test("a timeout's property is not blamed if a fault caused the timeout", async () => {
  const run = await play({
    cluster: hdfs({ 'dfs.client.socket-timeout': 3000 }),
    timeline: [
      PUT,
      { fault: 'partition', from: 'c1', to: 'd1', ports: [9866] },
      { host: 'c1', run: 'hdfs dfs -cat /a' },
    ],
  });
  const { causes } = run.expectFailed();
  expect(causes.at(-1)).toMatchObject({ sentence: expect.stringContaining('partition') });
});

test('a DataNode that cannot be decommissioned is shown with the blocks that are holding it up', async () => {
  const run = await play({
    cluster: hdfs({ 'dfs.namenode.decommission.interval': 2 }),
    timeline: [
      PUT,
      { host: 'nn', run: 'touch /excludes' },
      { configure: 'hdfs-site.xml', host: 'nn', set: { 'dfs.hosts.exclude': '/excludes' } },
      { fault: 'restart', process: 'NameNode' },
      { expect: { datanode: 'd1', is: 'live' }, within: '30s' },
      { host: 'nn', run: 'echo d1 > /excludes && hdfs dfsadmin -refreshNodes' },
      { expect: { datanode: 'd1', is: 'decommissioned' }, within: '10s' },
    ],
  });
  expect(run.expectFailed().actual).toContain('blocks of d1 that lack replicas on other nodes: 1');
});
