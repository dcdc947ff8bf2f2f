/** When a NameNode learns of a corrected rack. Hadoop 3.3.6's `TableMapping` was run for the cases of a table. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const TABLE = {
  'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.net.TableMapping',
  'net.topology.table.file.name': '/root/racks',
};
const SCRIPT = { 'net.topology.script.file.name': '/root/rack.sh' };
const START = 'hdfs --daemon start datanode';

const clusterWith = (keys: object) => ({
  hosts: { nn: { roles: ['NameNode'], ip: '10.0.0.1' }, w: { ip: '10.0.0.2' } },
  conf: {
    'core-site.xml': keys,
    '/root/racks': '10.0.0.2 /r2\n',
    '/root/rack.sh': '#!/bin/bash\ngrep "^$1 " /root/racks | cut -d " " -f 2\n',
  },
});

test.each([
  ['a script is asked again', SCRIPT, 'Live datanodes (2)'],
  ['a table is not read again', TABLE, 'Live datanodes (1)'],
])('after a DataNode was refused for the depth of its rack, %s', async (_, keys, live) => {
  const run = await play({
    cluster: clusterWith(keys),
    timeline: [
      // No rack has been looked up yet, so this line counts in a table too.
      { host: 'nn', run: `echo 10.0.0.1 /east/r1 >> /root/racks; ${START}` },
      {
        expect: { log: 'NameNode', host: 'nn', contains: 'Adding a new node: /east/r1' },
        within: '1m',
      },
      { host: 'w', run: START },
      { expect: { log: 'DataNode', host: 'w', contains: 'non-rack node' }, within: '1m' },
      { host: 'nn', run: 'sed -i "s, /r2, /east/r2," /root/racks' },
      { host: 'w', run: `hdfs --daemon stop datanode; ${START}` },
      { wait: '15s' },
      { host: 'nn', run: 'hdfs dfsadmin -report', expect: { contains: live } },
    ],
  });
  run.expectPassed();
});
