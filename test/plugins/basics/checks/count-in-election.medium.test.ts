/** A count of no leaders, taken during an election. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

test.each([
  ['', 'pass'],
  ['except: old,', 'fail'],
  ['host: heir,', 'fail'],
])('`count: leader, %s is: 0` gets the verdict %s', async (hosts, verdict) => {
  const scenario = `cluster: quorate/zookeeper
let: { old: leader QuorumPeerMain, heir: m3 }
timeline:
  - { fault: kill, process: QuorumPeerMain, host: old }
  - { wait: 50ms }
  - { expect: { count: leader QuorumPeerMain, ${hosts} is: 0 } }`;
  expect((await play(scenario, { strict: true })).verdict).toBe(verdict);
});
