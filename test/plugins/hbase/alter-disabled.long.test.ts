/** As on real HBase 2.5.13, the master counts no regions of a disabled table. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test('`alter` has no region to update in a disabled table', async () => {
  const stdin = "create 't', 'f'\ndisable 't'\nalter 't', {NAME => 'f', TTL => 60}\n";
  const timeline = [
    { host: 'c1', run: 'hbase shell -n', stdin, expect: { contains: 'All regions updated.' } },
  ];
  (await play({ cluster: 'quorate/hbase-tuned', timeline }, { executor: 'inline' })).expectPassed();
});
