/** A real DataNode reserves a whole block for each replica that is being written. This one only notes when that matters. */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import type { Volume } from './data-storage.ts';
import type { Replica } from './replica.ts';

export class UnreservedSpace {
  /** The size to which each replica may grow. */
  private readonly blockBytes = new Map<Replica, number>();

  constructor(
    private readonly sys: System,
    private readonly isStored: (replica: Replica) => boolean,
  ) {}

  add(replica: Replica, blockBytes: number): void {
    this.blockBytes.set(replica, blockBytes);
  }

  /** @param spareBytes what each volume would have left after taking the new block */
  noteShortage(volumes: readonly Volume[], spareBytes: readonly number[]): void {
    for (const replica of this.blockBytes.keys())
      if (replica.state === 'FINALIZED' || !this.isStored(replica)) this.blockBytes.delete(replica);

    if (volumes.some((volume, index) => this.bytesOn(volume) <= spareBytes[index]!)) return;

    this.sys.caveat({
      notModelled: msg`[open-block-space] the space that open blocks reserve`,
      what: msg`[no-room-beside-open-blocks] the real DataNode has no room for another block`,
      isLenient: true,
    });
  }

  private bytesOn(volume: Volume): number {
    let bytes = 0;
    for (const [replica, blockBytes] of this.blockBytes)
      if (replica.volume === volume) bytes += Math.max(0, blockBytes - replica.bytesOnDisk);
    return bytes;
  }
}
