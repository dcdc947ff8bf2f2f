/** Each nameservice has a SecondaryNameNode of its own. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test('both NameNodes get checkpoints, also from a SecondaryNameNode beside the other one', async () => {
  const site = {
    'dfs.nameservices': 'a,b',
    'dfs.namenode.secondary.http-address.b': 'n1:9999',
    'dfs.namenode.checkpoint.period': '5s',
  };
  const roles = ['NameNode', 'SecondaryNameNode'];
  const run = await play({
    cluster: { hosts: { n1: { roles }, n2: { roles } }, conf: { 'hdfs-site.xml': site } },
    timeline: [
      { wait: '20s' },
      { host: 'n1', run: 'ls /root/hdfs/namenode/current | grep "fsimage_0*[1-9]"' },
      { host: 'n2', run: 'ls /root/hdfs/namenode/current | grep "fsimage_0*[1-9]"' },
      { host: 'n1', run: 'nc -z n1 9999' },
      { fault: 'kill', process: 'NameNode', host: 'n2' },
      {
        expect: {
          log: 'SecondaryNameNode',
          host: 'n1',
          contains: 'Retrying connect to server: n2',
        },
        within: '1m',
      },
    ],
  });
  run.expectPassed();
});
