/** What a report says about gaps of an imported cluster. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { listFailureModes } from '../../../features/trials/failure-modes.ts';
import { readUserCluster, type UserCluster } from '../../../features/trials/target.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import { folderWith, haKeys, imported, site } from './support.ts';

test('the name of a missing Secret is not taken for a secret', async () => {
  const env = [{ name: 'PIN', valueFrom: { secretKeyRef: { name: 'zk-auth', key: 'pin' } } }];
  const spec = { containers: [{ image: 'zookeeper', env }] };
  const { assumptions } = await imported({
    'pod.yaml': stringify({ kind: 'Pod', metadata: { name: 'zk' }, spec }),
  });
  expect(assumptions.map((text) => new Secrets().inMessage(text)).join()).toContain('zk-auth');
});

test('manual failover is a cause also without ZooKeeper, where no key helps', async () => {
  const folder = folderWith({
    'core-site.xml': site({ 'fs.defaultFS': 'hdfs://lake' }),
    'hdfs-site.xml': site({ ...haKeys().hdfs, 'dfs.ha.automatic-failover.enabled': 'false' }),
  });
  const { registry, model } = ((await readUserCluster(folder)) as UserCluster).cluster;
  expect(listFailureModes(registry, model)).toContainEqual(
    expect.objectContaining({ id: 'hdfs-ha/manual-failover', set: undefined }),
  );
});
