/** JournalNodes, NameNodes and DataNodes write on to the files that they have open, whoever owns them by then. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const USERS = ['NAMENODE', 'DATANODE', 'JOURNALNODE'].map((daemon) => `HDFS_${daemon}_USER=hdfs`);

test('chown harms HDFS only when it begins the next segment', async () => {
  const cluster = {
    plugins: ['journalnode', 'hdfs-ha'],
    hosts: ['m1', 'm2'],
    conf: {
      workers: 'm1\n',
      'hadoop-env.sh': `export JAVA_HOME=/usr/lib/jvm/java-8-openjdk-amd64 ${USERS.join(' ')}\n`,
      'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000', 'hadoop.tmp.dir': '/data' },
      'hdfs-site.xml': {
        'dfs.replication': 1,
        'dfs.permissions.enabled': false,
        'dfs.journalnode.edits.dir': '/data/journal',
        'dfs.nameservices': 'ns',
        'dfs.ha.namenodes.ns': 'a,b',
        'dfs.namenode.rpc-address.ns.a': 'm1:9000',
        'dfs.namenode.rpc-address.ns.b': 'm2:9000',
        'dfs.namenode.shared.edits.dir': 'qjournal://m1:8485/ns',
      },
    },
  };
  const writer = '(seq 1 100000; sleep 10; seq 1 100000; sleep 99) | hdfs dfs -put -d - /log';
  const timeline = [
    { host: 'm1', run: `${writer} & sleep 8; chown -R root /data; chmod -R go-w /data` },
    { host: 'm1', run: 'sleep 8; hdfs dfs -mkdir /a' },
    { host: 'm1', run: 'test $(cat $(find /data -name "blk_*[0-9]") | wc -c) -gt 1000000' },
    { host: 'm1', run: '! timeout 60 hdfs dfsadmin -rollEdits' },
  ];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});
