/** `SplitWALManager.SplitWorkerAssigner`: limits how many WALs each RegionServer splits at a time. */

import type { System } from '../../../core/plugin/index.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { ServerManager } from './server-manager.ts';

const RETRY_MS = 1_000;

export class SplitWorkers {
  private readonly busy = new Map<ServerName, number>();
  private readonly waiting: (() => void)[] = [];

  constructor(
    private readonly sys: System,
    private readonly servers: ServerManager,
    private readonly limit: number,
  ) {}

  /** Returns the server that is splitting the fewest WALs. Waits while all servers are at their limit. */
  async acquire(): Promise<ServerName> {
    for (;;) {
      const count = (server: ServerName) => this.busy.get(server) ?? 0;
      const free = this.servers.online().filter((server) => count(server) < this.limit);
      const least = Math.min(...free.map(count));
      const idle = free.filter((server) => count(server) === least);
      if (idle.length > 0) {
        const chosen = this.sys.random('SplitWorkers').pick(idle);
        this.occupy(chosen);
        return chosen;
      }

      // Wait until a server is released, but time out to notice newly joined servers.
      const release = this.sys.promise<void>((resolve) => this.waiting.push(resolve));
      await this.sys.sleep(RETRY_MS, release);
    }
  }

  /** Counts a split against the limit of its server. */
  occupy(server: ServerName): void {
    this.busy.set(server, (this.busy.get(server) ?? 0) + 1);
  }

  release(server: ServerName): void {
    this.busy.set(server, (this.busy.get(server) ?? 1) - 1);
    this.waiting.shift()?.();
  }
}
