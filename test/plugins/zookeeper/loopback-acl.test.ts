/** A client that connects to `localhost` has the ID `ip:127.0.0.1`, as on real ZooKeeper 3.8.4. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test("an ACL tells the loopback address from the host's own", async () => {
  const cluster = { hosts: { m1: { ip: '10.0.0.1', roles: 'QuorumPeerMain' } } };
  const timeline = [
    { run: 'zkCli.sh create /own a ip:10.0.0.1:r' },
    { run: 'zkCli.sh create /local a ip:127.0.0.1:r' },
    { run: 'zkCli.sh get /local' },
    { run: 'zkCli.sh get /own', exit: 1 },
    { run: 'zkCli.sh -server m1 get /own' },
    { run: 'zkCli.sh -server m1 get /local', exit: 1 },
  ].map((step) => ({ host: 'm1', ...step }));
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});
