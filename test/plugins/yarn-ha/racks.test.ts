/** HDFS and YARN read the same table of racks. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test('a table names the rack of a DataNode and of a NodeManager', async () => {
  const played = await play({
    cluster: {
      extends: 'clusters/yarn-ha/one-host.yaml',
      conf: {
        '/root/racks.txt': '# address and rack\n192.168.0.2\t /rack7 \nm2\n',
        'core-site.xml': {
          'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.net.TableMapping',
          'net.topology.table.file.name': '/root/racks.txt',
        },
        'yarn-site.xml': { 'yarn.nodemanager.address': 'm1:8041' },
      },
    },
    start: 'running',
    timeline: [
      {
        host: 'm1',
        run: 'hdfs dfsadmin -printTopology',
        expect: { stdout: { contains: 'Rack: /rack7\n   192.168.0.2:9866 (m1) In Service' } },
      },
      {
        host: 'm1',
        run: 'yarn node -status m1:8041',
        expect: { stdout: { contains: '\tRack : /rack7' } },
      },
    ],
  });
  played.expectPassed();
});
