/** Records where the processes of a host write, just before a signal or a power failure ends them. */

import type { UsedPaths } from '../../machine/keeper/protocol.ts';
import type { ProcessNetwork } from './connections/process-network.ts';
import type { ProcessTable } from './process-table.ts';

export class UsedPathLog {
  readonly byHost = new Map<string, UsedPaths[]>();

  constructor(
    private readonly table: ProcessTable,
    private readonly network: ProcessNetwork,
  ) {}

  async inspect(host: string): Promise<void> {
    const ids = this.table.onHost(host).map(({ id }) => id);
    const used = await this.network.keeperOf(host)?.request({ kind: 'inspect', ids });
    if (used) this.byHost.getOrInsert(host, []).push(used);
  }
}
