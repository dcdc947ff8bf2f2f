/** The default network of real processes: they all share this machine's loopback interface, and one keeper. */

import { connectString } from '../../serve/endpoints.ts';
import { LOOPBACK } from '../../serve/listen.ts';
import type { NetworkContext, ProcessNetwork } from './process-network.ts';

export function openSharedNetwork({ gateway, startKeeper }: NetworkContext): ProcessNetwork {
  const keeper = startKeeper();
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
    close: (beforeRemoval) => keeper.close(beforeRemoval),
  };
}
