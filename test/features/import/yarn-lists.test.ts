/** A ResourceManager needs the lists of hosts that its keys name, so an import assumes them and says so. */

import { expect, test } from 'vitest';
import { haKeys, imported, site } from './support.ts';

test('lists of hosts that YARN names are taken as empty', async () => {
  const { core, hdfs } = haKeys();
  const include = 'yarn.resourcemanager.nodes.include-path';
  const cluster = await imported({
    'core-site.xml': site(core),
    'hdfs-site.xml': site(hdfs),
    'yarn-site.xml': site({
      'yarn.resourcemanager.hostname': 'ash',
      'yarn.resourcemanager.nodes.exclude-path': '/etc/yarn.exclude',
      [include]: 'conf/nodes',
    }),
  });
  expect(cluster.assumptions.join('\n')).toContain('/etc/yarn.exclude is assumed to be empty');
  expect(cluster.plan.hosts[0]?.conf['/etc/yarn.exclude']?.text).toBe('# none\n');
  expect(cluster.key('ash', 'yarn-site.xml', include)).toBe('/etc/no-hosts');
});
