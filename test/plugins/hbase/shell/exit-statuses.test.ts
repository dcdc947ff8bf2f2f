/** Exit statuses of HBase's tools that no saved real outcome covers. */

import { test } from 'vitest';
import { play } from '../../../support/play.ts';

const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'];

test('before HBase 2.5, `hbase shell -n` fails on `exit`', async () => {
  const run = await play({
    cluster: { hosts: { m1: { roles } }, software: { hbase: '2.4.17' } },
    start: 'configured',
    timeline: [
      { run: 'echo version | hbase shell -n' },
      { run: 'echo exit | hbase shell' },
      { run: 'echo exit | hbase shell -n', exit: 1, expect: { contains: 'SystemExit' } },
    ].map((step) => ({ host: 'm1', ...step })),
  });
  run.expectPassed();
});

test('hbck fails on a row of hbase:meta that describes no region', async () => {
  const run = await play({
    cluster: { hosts: { m1: { roles } } },
    timeline: [
      { host: 'm1', run: `echo "put 'hbase:meta', 't,,1', 'info:state', 'OPEN'" | hbase shell -n` },
      { host: 'm1', run: 'hbase hbck', exit: 1, expect: { contains: 'rows in hbase:meta: 1' } },
    ],
  });
  run.expectPassed();
});
