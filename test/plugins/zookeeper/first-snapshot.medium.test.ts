/** ZooKeeper does not sync the snapshot of a new database. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const SERVERS = ['m1', 'm2', 'm3'];
const REFUSAL = 'No snapshot found, but there are log entries';

async function cutPowerAfterFirstStart(wait: string, ...checks: object[]) {
  const timeline = [
    { fault: 'stop', process: 'QuorumPeerMain', host: SERVERS },
    { host: SERVERS, run: 'rm -r $(find / -type d -name version-2)' },
    { heal: 'everything' },
    { expect: { cluster: 'whole' }, within: '20s' },
    { host: 'm1', run: 'zkCli.sh create /a 1' },
    { wait },
    { fault: 'power-off', host: SERVERS },
    { heal: 'all' },
    { wait: '1s' },
    { heal: 'daemons' },
    ...checks,
  ];
  const run = await play({ cluster: 'quorate/zookeeper', timeline }, { executor: 'inline' });
  run.expectPassed();
}

test('the followers cannot start after a power cut soon after their first start', async () => {
  const refuses = { log: 'QuorumPeerMain', 'any-host': SERVERS, contains: REFUSAL };

  await cutPowerAfterFirstStart('1s', { expect: refuses, within: '30s' });
});

test('they can once the snapshot has been written back', async () => {
  await cutPowerAfterFirstStart('40s', { expect: { cluster: 'whole' }, within: '30s' });
});
