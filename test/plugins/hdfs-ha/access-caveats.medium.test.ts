/** Accesses that succeed here, but that the real HDFS or its host may deny, have a note. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = {
  plugins: ['hdfs-ha'],
  'service-accounts': true,
  hosts: { m1: { roles: ['NameNode', 'DataNode'] } },
  conf: {
    'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
    'hdfs-site.xml': {
      'dfs.replication': 1,
      'dfs.datanode.data.dir': '/disk/dn',
      'dfs.block.access.token.enable': true,
    },
  },
};

const step = (run: string) => ({ host: 'm1', run });
const WRITE = step('HADOOP_USER_NAME=hdfs hdfs dfs -put /etc/hosts /');
const RESTART = step('hdfs --daemon stop namenode; hdfs --daemon start namenode');
const LIST = 'curl -s "m1:9870/webhdfs/v1/?op=LISTSTATUS&user.name=ann';

async function caveatsOf(...timeline: object[]): Promise<string[]> {
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

test('ordinary accesses and restarts have no note', async () => {
  expect(await caveatsOf(WRITE, step(`${LIST}&doas=ann"`), RESTART, step('sleep 20'))).toEqual([]);
});

test('proxy users are noted', async () => {
  const steps = [step('HADOOP_PROXY_USER=bob hdfs dfs -ls /'), step(`${LIST}&doas=bob"`)];

  expect(await caveatsOf(...steps)).toEqual(['HADOOP_PROXY_USER', 'doas']);
});

test('system properties name the user and the proxy user, as the variables do', async () => {
  const steps = [
    step('HADOOP_CLIENT_OPTS=-DHADOOP_USER_NAME=hdfs hdfs dfs -mkdir /a'),
    step('! HADOOP_USER_NAME=ann HADOOP_OPTS=-DHADOOP_USER_NAME=hdfs hdfs dfs -mkdir /b'),
    step('HADOOP_OPTS=-DHADOOP_PROXY_USER=bob hdfs dfs -ls /'),
  ];

  expect(await caveatsOf(...steps)).toEqual(['HADOOP_PROXY_USER']);
});

test('a closed parent and a read-only directory of a running DataNode are noted', async () => {
  const close = step('chown root:root /disk; chmod 700 /disk; chmod 500 /disk/dn');

  expect(await caveatsOf(close, WRITE)).toEqual([
    'the search permission of /disk',
    'The failure of the volume /disk/dn',
  ]);
});

test('block tokens are noted after a large clock error, or if only the NameNode disables them', async () => {
  const caveats = await caveatsOf(
    { fault: 'clock', host: 'm1', offset: '11h' },
    step('sleep 5; sed -i s/true/false/ $HADOOP_HOME/etc/hadoop/hdfs-site.xml'),
    RESTART,
    step('sleep 20'),
  );

  expect(caveats).toEqual(['The expiry of block tokens', 'A change of block tokens']);
});
