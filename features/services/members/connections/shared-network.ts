/** `network: { isolated: false }`: all real processes share this machine's loopback interface, and one keeper. */

import { connectString } from '../../../live/gateway/endpoints.ts';
import type { IsolatedDisks } from '../../../machine/disk/isolated-disks.ts';
import type { KeeperSpawner } from '../../../machine/keeper/link.ts';
import { asOwnUser, withLoaderVariables } from '../../../machine/namespaces/host-namespaces.ts';
import { spawnDetached } from '../../../machine/namespaces/isolated-network.ts';
import { LOOPBACK } from '../../../machine/network/loopback.ts';
import type { NetworkContext, ProcessNetwork } from './process-network.ts';

export function openSharedNetwork({ gateway, keepers, disks }: NetworkContext): ProcessNetwork {
  const keeper = keepers.start(disks && spawnerWith(disks));

  return {
    directory: keeper.directory,
    delayDrops: 0,
    keeperOf: () => keeper,
    async connectToServers({ name }, servers) {
      const gate = gateway.standIns.get(name)!;
      return connectString(await gate.listen(servers.map((server) => ({ ...server, at: 0 }))));
    },
    expose({ name }, port, realPort) {
      gateway.standIns.get(name)!.routes = [{ port, at: realPort, address: LOOPBACK }];
    },
    addContainer() {},
    stop: () => keeper.stop(),
    close: () => keeper.close(),
  };
}

function spawnerWith({ pid, mountNamespace }: IsolatedDisks): KeeperSpawner {
  const namespaces = [`--user=/proc/${pid}/ns/user`, '--preserve-credentials', mountNamespace];
  return (command, stdio) =>
    spawnDetached(
      'nsenter',
      [...namespaces, ...withLoaderVariables(), ...asOwnUser(), ...command],
      stdio,
    );
}
