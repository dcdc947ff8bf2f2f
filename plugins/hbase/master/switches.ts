/** Cluster-wide on/off switches, such as the balancer's. Each is stored in a znode; a missing znode means on. */

import type { HBaseServer } from '../server/hbase-server.ts';
import { encodeSwitchZnode, readSwitch } from '../zookeeper/znode-contents.ts';

export type SwitchName =
  | 'balancer'
  | 'switch/split'
  | 'switch/merge'
  | 'snapshot-cleanup'
  | 'rpc-throttle'
  | 'region_normalizer';

export class Switches {
  private readonly values = new Map<SwitchName, boolean>();

  constructor(private readonly server: HBaseServer) {}

  async load(): Promise<void> {
    const { zk } = this.server;
    for (const name of ['balancer', 'switch/split', 'switch/merge'] as const) {
      this.values.set(name, readSwitch(await zk.read(zk.paths.in(name))));
    }
  }

  isOn(name: SwitchName): boolean {
    return this.values.get(name) ?? true;
  }

  /** Returns whether a switch is on, reading it from ZooKeeper on first use. */
  async read(name: SwitchName): Promise<boolean> {
    const { zk } = this.server;
    const on = this.values.get(name) ?? readSwitch(await zk.read(zk.paths.in(name)));
    this.values.set(name, on);
    return on;
  }

  /** @returns the old value */
  async set(name: SwitchName, on: boolean): Promise<boolean> {
    const { zk } = this.server;
    const old = await this.read(name);
    await zk.set(zk.paths.in(name), encodeSwitchZnode(on));
    this.values.set(name, on);
    return old;
  }
}
