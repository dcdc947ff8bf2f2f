/** An ApplicationMaster needs the address of every ResourceManager. `test/real/partial/round-1/yarn-01.yaml` is the real run. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const JOB =
  'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 10';

test('a job survives an unresolvable standby if tokens carry host names', async () => {
  const run = await play({
    cluster: {
      hosts: {
        n1: { roles: ['NameNode', 'DataNode', 'QuorumPeerMain', 'NodeManager'] },
        'r[1:2]': { roles: ['ResourceManager'] },
      },
      conf: { 'core-site.xml': { 'hadoop.security.token.service.use_ip': false } },
    },
    timeline: [
      { fault: 'unresolvable', host: 'standby ResourceManager' },
      { host: 'n1', run: JOB },
    ],
  });
  run.expectPassed();
});
