/** `contains` takes a string or a list of strings in every check, as it does in a matcher. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

test('every check of a text requires all strings of `contains`', async () => {
  const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'];
  const run = `echo m1 is starting > /a; hdfs dfs -put /a /a; zkCli.sh create /a m1-starting
echo "create 't', 'f'; put 't', 'a', 'f:q', 'm1 is starting'" | hbase shell -n`;
  const checks = [
    { file: '/a', host: 'm1' },
    { log: 'NameNode', host: 'm1' },
    { hdfs: '/a' },
    { znode: '/a' },
    { row: 'a', table: 't' },
  ].flatMap((subject) => [
    { ...subject, contains: 'm1' },
    { ...subject, contains: ['tart', '${{ here.host }}'] },
    { not: { ...subject, contains: ['m1', 'no such words'] } },
  ]);
  const timeline = [{ host: 'm1', run }, { expect: checks }];
  (
    await play({ cluster: { hosts: { m1: { roles } } }, let: { here: 'm1' }, timeline })
  ).expectPassed();
});

test('an empty list gets a note', async () => {
  const timeline = [{ expect: { file: '/etc/hosts', host: 'm1', contains: [] } }];
  const { result } = await play({ cluster: { hosts: ['m1'] }, timeline });
  expect(result.vacuous[0]?.code).toBe('check/matches-everything');
});
