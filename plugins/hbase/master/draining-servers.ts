/** `DrainingServerTracker`: a RegionServer with a znode in `/hbase/draining` gets no regions, whoever has created it. */

import { JavaException } from '../../hadoop-common/api.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { javaError } from '../server/remote-error.ts';
import { traceOf } from '../trace.ts';
import type { ZKListener } from '../zookeeper/zk-watcher.ts';

const LOG = 'master.DrainingServerTracker';

export class DrainingServers implements ZKListener {
  readonly name = 'DrainingServerTracker';
  private marked = new Set<ServerName>();

  constructor(
    private readonly server: HBaseServer,
    private readonly isOnline: (name: ServerName) => boolean,
  ) {}

  /** @throws JavaException if a znode is not named like a server, as `r2` in place of `r2,16020,1700000000000` */
  async load(): Promise<void> {
    const { zk } = this.server;
    const names = await zk.children(zk.paths.draining, false);
    const bad = names.find((name) => !isServerName(name));
    if (bad !== undefined) throw badName(bad);
    this.marked = new Set(names);
  }

  /** Follows the changes since {@link load}. In a real master this listener comes after that of live servers. */
  watch(): Promise<void> {
    this.server.zk.register(this);
    return this.nodeChildrenChanged(this.server.zk.paths.draining);
  }

  /** The marked servers that are online. */
  list(): readonly ServerName[] {
    return [...this.marked].filter(this.isOnline);
  }

  async add(name: ServerName): Promise<void> {
    await this.server.zk.ensure(this.pathOf(name));
    this.mark(name);
  }

  async remove(name: ServerName): Promise<void> {
    await this.server.zk.delete(this.pathOf(name));
    this.unmark(name);
  }

  /** Deletes the znode of a dead server. */
  async expired(name: ServerName): Promise<void> {
    if (!this.marked.has(name)) return;
    await this.remove(name).catch((error: unknown) => {
      const text = `Error deleting the draining znode for stopping server ${name}`;
      this.server.log.warn('master.ServerManager', text, javaError(error));
    });
  }

  async nodeChildrenChanged(path: string): Promise<void> {
    const { zk } = this.server;
    if (path !== zk.paths.draining) return;
    const names = await zk.children(path);
    for (const name of this.marked) if (!names.includes(name)) this.unmark(name);
    for (const name of names.filter(isServerName)) this.mark(name);
  }

  private mark(name: ServerName): void {
    if (this.marked.has(name)) return;
    this.marked.add(name);
    this.server.log.info(LOG, `Draining RS node created, adding to list [${name}]`);
    if (this.isOnline(name))
      traceOf(this.server.sys).observe('server-decommissioned', { server: name });
  }

  private unmark(name: ServerName): void {
    if (!this.marked.delete(name)) return;
    this.server.log.info(LOG, `Draining RS node deleted, removing from list [${name}]`);
    if (this.isOnline(name))
      traceOf(this.server.sys).observe('server-recommissioned', { server: name });
  }

  private pathOf(name: ServerName): string {
    return `${this.server.zk.paths.draining}/${name}`;
  }
}

function isServerName(name: string): boolean {
  return /^[^,]*,-?\d+,-?\d+$/.test(name);
}

/** The error of `ServerName.valueOf`, which cuts the name at its first and last comma. */
function badName(name: string): JavaException {
  const parts = name.split(',');
  if (parts.length > 2) {
    const notANumber = [parts.slice(1, -1).join(','), parts.at(-1)].find(
      (part) => !/^-?\d+$/.test(part ?? ''),
    );
    return new JavaException(
      'java.lang.NumberFormatException',
      `For input string: "${notANumber}"`,
    );
  }

  const comma = name.indexOf(',');
  const range = `begin ${comma + 1}, end ${comma}, length ${name.length}`;
  return new JavaException('java.lang.StringIndexOutOfBoundsException', range);
}
