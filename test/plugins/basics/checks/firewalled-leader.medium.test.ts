/** `cluster: led` behind a partition that blocks only new connections. */

import { expect, test } from 'vitest';
import { failureText } from '../../../support/failure-text.ts';

test('a leader of ZooKeeper keeps its connections, and so its lead', async () => {
  const text = `cluster: quorate/zookeeper
timeline:
  - { fault: partition, between: [leader QuorumPeerMain, rest], only-new: true }
  - { expect: { cluster: led }, for: 30s }`;
  expect(await failureText(text)).toBeUndefined();
});

test.each([
  ['j1', /^$/],
  ['[j1, j2]', /cannot open new connections to its quorum/],
])('an idle NameNode that cannot connect to %s', async (hosts, failure) => {
  const text = `cluster:
  hosts:
    n1: { roles: [NameNode, DFSZKFailoverController] }
    n2: { roles: [NameNode, DFSZKFailoverController] }
    j1: { roles: [JournalNode, QuorumPeerMain] }
    j2: { roles: [JournalNode, DataNode] }
    j3: { roles: [JournalNode] }
timeline:
  - { fault: partition, from: active NameNode, to: ${hosts}, only-new: true }
  - wait: 20s
  - expect: { cluster: led }`;
  expect((await failureText(text)) ?? '').toMatch(failure);
});
