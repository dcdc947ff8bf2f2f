/** The state that the tables and the admin of one connection share: region locations, RPC clients and retries. */

import type { System } from '../../../core/plugin/index.ts';
import type { Configuration } from '../../hadoop-common/api.ts';
import { MasterCalls } from './master-calls.ts';
import { RegionLocator } from './region-locator.ts';
import { ZooKeeperRegistry } from './registry.ts';
import { RetryingCaller } from './retrying-caller.ts';
import { Servers } from './servers.ts';

export class Cluster {
  readonly registry: ZooKeeperRegistry;
  readonly servers: Servers;
  readonly caller: RetryingCaller;
  readonly locator: RegionLocator;
  readonly master: MasterCalls;
  private nonces = 0;

  constructor(
    readonly sys: System,
    readonly conf: Configuration,
  ) {
    this.registry = new ZooKeeperRegistry(sys, conf);
    this.servers = new Servers(sys, conf);
    this.caller = new RetryingCaller(sys, conf);
    this.locator = new RegionLocator(this.servers, this.registry, this.caller);
    this.master = new MasterCalls(sys, this.servers, this.registry, this.caller);
  }

  /** `NonceGenerator`: returns an id that is unique among all clients. */
  nextNonce(): string {
    return `${this.servers.clientId}-${this.nonces++}`;
  }

  async close(): Promise<void> {
    this.servers.close();
    await this.registry.close();
  }
}
