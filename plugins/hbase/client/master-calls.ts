/** `ConnectionImplementation.getMaster` and `MasterCallable`: calls to the active master. */

import { JavaException, type Remote } from '../../hadoop-common/api.ts';
import { HBASE_EXCEPTION } from '../protocols/exceptions.ts';
import type { MasterService } from '../protocols/master-service.ts';
import { ignoreJava } from '../server/remote-error.ts';
import type { ZooKeeperRegistry } from './registry.ts';
import type { RetryingCaller } from './retrying-caller.ts';
import type { Servers } from './servers.ts';

export class MasterCalls {
  private known: Remote<MasterService> | undefined;

  constructor(
    private readonly servers: Servers,
    private readonly registry: ZooKeeperRegistry,
    private readonly caller: RetryingCaller,
  ) {}

  call<T>(send: (master: Remote<MasterService>) => Promise<T>): Promise<T> {
    return this.caller.call(async () => send(await this.master()));
  }

  /** Returns the cached master if it still runs, or else the one that ZooKeeper names. */
  private async master(): Promise<Remote<MasterService>> {
    if (await this.known?.isMasterRunning({}).catch(ignoreJava)) return this.known!;
    this.known = undefined;
    const server = await this.registry.activeMaster();
    if (server === undefined) {
      const message = "Can't get master address from ZooKeeper; znode data == null";
      throw new JavaException(HBASE_EXCEPTION.masterNotRunning, message);
    }
    const master = this.servers.master(server);
    await master.isMasterRunning({});
    this.known = master;
    return master;
  }
}
