/** ACLs, as administrators and `curl` used them on a cluster of Hadoop 3.3.6. */

import { test } from 'vitest';
import { expectAsRecorded } from '../../recorded.ts';

test('ACLs read and protect as on the real one', async () => {
  const first = {
    host: 'm1',
    run: 'echo hello > a.txt; hdfs dfs -mkdir /tmp; hdfs dfs -chmod 1777 /tmp',
  };
  await expectAsRecorded('acls', [first], {
    core: { 'hadoop.http.staticuser.user': 'bigdata_chef' },
    hdfs: { 'dfs.replication': 3 },
  });
});
