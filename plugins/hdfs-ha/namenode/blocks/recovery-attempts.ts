/** `PendingRecoveryBlocks`: prevents a new recovery of a block while an earlier one may still run. */

import { blockName } from '../../protocols/block-names.ts';
import type { BlockInfo } from './block-info.ts';
import type { BlockManagerHost } from './block-manager-context.ts';

const HEARTBEATS_PER_ATTEMPT = 30;

export class RecoveryAttempts {
  private readonly endsMs = new Map<number, number>();

  constructor(private readonly host: BlockManagerHost) {}

  /** Registers a recovery attempt. Returns false if an earlier attempt has not timed out yet. */
  begin(block: BlockInfo): boolean {
    const { sys, settings, log } = this.host;
    const now = sys.clock.monotonic();
    const end = this.endsMs.get(block.id) ?? Number.NEGATIVE_INFINITY;
    if (now <= end) {
      log.info(
        'blockmanagement.BlockManager',
        `Block recovery attempt for ${blockName(block)} rejected, as the previous attempt times out in ${Math.floor((end - now) / 1_000)} seconds.`,
      );
      return false;
    }
    this.endsMs.set(block.id, now + HEARTBEATS_PER_ATTEMPT * settings.heartbeatIntervalMs);
    return true;
  }

  succeeded(block: BlockInfo): void {
    this.endsMs.delete(block.id);
  }
}
