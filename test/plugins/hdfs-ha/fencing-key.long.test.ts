/** The installation supplies a fencing key, but not in place of a file that cannot be one. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test.each([
  ['/root/.ssh/id_rsa.pub', 'invalid privatekey'],
  ['/etc/keys/fence.pub', 'invalid privatekey'],
  ['/home/yarn/.ssh/id_rsa', 'Permission denied'],
  ['/etc/keys/fence', 'Verified that the service is down'],
])('sshfence with %s logs "%s"', async (path, contains) => {
  const site = {
    'dfs.ha.fencing.methods': 'sshfence',
    'dfs.ha.fencing.ssh.private-key-files': path,
  };
  const env = 'export JAVA_HOME=/usr/lib/jvm/java-11\nHDFS_ZKFC_USER=hdfs\n';
  const cluster = {
    extends: 'quorate/hdfs-ha-tuned',
    conf: { 'hdfs-site.xml': site, 'hadoop-env.sh': env },
  };
  const timeline = [
    { let: { next: 'standby NameNode' } },
    { fault: 'kill', process: 'active NameNode' },
    { expect: { log: 'DFSZKFailoverController', host: 'next', contains }, within: '30s' },
  ];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});
