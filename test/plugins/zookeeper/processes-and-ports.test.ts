/** What an operator sees of ZooKeeper's processes, and of ports that they cannot bind. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const servers = Object.fromEntries([1, 2, 3].map((id) => [`server.${id}`, `m${id}:2888:3888`]));
const cluster = {
  plugins: ['zookeeper'],
  hosts: ['m1', 'm2', 'm3'],
  conf: { 'zoo.cfg': { dataDir: '/data/zk', ...servers } },
};

test('pgrep -f finds a tool by its class, and a failed bind is logged with its reason', async () => {
  const logs = (host: string, contains: string) => ({
    expect: { log: 'QuorumPeerMain', host, contains },
    within: '1m',
  });
  const timeline = [
    { host: 'm1', run: 'pgrep -f ZooKeeperMain', exit: 1 },
    { host: 'm1', terminal: 'a', type: 'zkCli.sh' },
    { host: 'm1', run: 'pgrep -f zookeeper.ZooKeeperMain && pgrep -f zkCli.sh' },
    { host: 'm3', run: 'sed -i /m3/d /etc/hosts; sleep 40' },
    { fault: 'kill', process: 'QuorumPeerMain', host: 'm2' },
    logs('m3', "Couldn't bind to m3:2888\njava.net.SocketException: Unresolved address"),
    { configure: 'zoo.cfg', host: 'm2', set: { clientPort: 22 } },
    { host: 'm2', run: 'zkServer.sh start', exit: 'any' },
    logs('m2', 'exiting abnormally\njava.net.BindException: Address already in use'),
  ];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});
