/** Clients that take turns at a lock are healthy while they wait. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

function playLock(roles: readonly string[], timeline: readonly object[]) {
  const clients = roles.map((role, at) => [`c${at + 1}`, { roles: [role] }]);
  const hosts = { z1: { roles: ['QuorumPeerMain'] }, ...Object.fromEntries(clients) };
  return play({ cluster: { plugins: ['recipes'], hosts }, timeline }, { executor: 'inline' });
}

const SHARED = ['shared-reader', 'shared-writer', 'shared-writer'];

test.each([[SHARED], [['lock-user', 'lock-user']]])(
  'the cluster stays whole while %s take turns',
  async (roles) => {
    const run = await playLock(roles, [
      { expect: { cluster: 'whole' }, within: '5s', for: '10s' },
      { expect: { cluster: 'led' }, within: '5s' },
    ]);
    run.expectPassed();
  },
);

test('a client that is partitioned from ZooKeeper is not healthy', async () => {
  const run = await playLock(SHARED, [
    { fault: 'partition', between: ['any waiting shared-writer', 'z1'] },
    { wait: '20s' },
    { expect: { cluster: 'whole' }, within: '5s' },
  ]);
  expect(run.expectFailed().actual).toContain('is waiting');
});

test('`led` still needs a holder', async () => {
  const run = await playLock(SHARED, [
    { expect: { count: 'holding shared-writer', is: 1 }, within: '5s' },
    { fault: 'kill', process: 'holding shared-writer' },
    { expect: { cluster: 'led' }, within: '1s' },
  ]);
  expect(run.expectFailed().actual).toContain('no shared-writer is holding');
});
