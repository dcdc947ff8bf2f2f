/** `fault: restart`. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

test('a daemon ends and is started again, at once or at a trigger', async () => {
  const { result } = await play(`cluster: quorate/zookeeper
let: { old: leader QuorumPeerMain }
timeline:
  - { fault: restart, process: QuorumPeerMain, host: old }
  - { expect: [{ count: QuorumPeerMain, is: 3 }, { event: process/exited, program: QuorumPeerMain, times: 1 }] }
  - { expect: { role: QuorumPeerMain, host: old, is: follower }, within: 10s }
  - { fault: restart, process: QuorumPeerMain, host: old, before: { call: fsync } }
  - { host: leader QuorumPeerMain, run: zkCli.sh create /a }
  - { expect: [{ cluster: whole }, { event: process/exited, program: QuorumPeerMain, times: 2 }], within: 10s }`);
  expect(result.passed).toBe(true);
});
