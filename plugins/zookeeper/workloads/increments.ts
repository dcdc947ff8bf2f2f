/**
 * Tracks one client's increments of one counter. An increment without a reply is settled by the
 * next successful write, whose version condition proves that the value read before was the newest.
 */

import type { Operation } from '../../../core/plugin/index.ts';

export interface IncrementCounts {
  /** Acknowledged, but missing. */
  lost: number;
  /** Without a reply, but took place. */
  tookPlace: number;
  /** Present, but never requested. */
  unexplained: number;
}

export class Increments {
  /** Number of increments that are known to have taken place. */
  private known = 0;
  /** Number of later increments without a reply. */
  private open = 0;
  /** Acknowledged increments, by the share before them. */
  private readonly operations: (Operation | undefined)[] = [];

  constructor(private readonly findings: IncrementCounts) {}

  /** An increment was acknowledged. `share` is the client's share as read before it. */
  acknowledged(share: number, operation?: Operation): void {
    this.settle(share);
    this.operations[share] = operation;
    this.known = share + 1;
  }

  unanswered(): void {
    this.open++;
  }

  /** Whether acknowledged increments are missing from this share. */
  lacks(share: number): boolean {
    return share < this.known;
  }

  /** Settles open increments. `share` is the confirmed share of the client. */
  settle(share: number): void {
    const more = share - this.known;
    if (more < 0) {
      this.findings.lost -= more;
      for (const operation of this.operations.splice(share)) operation?.countsAs('lost');
    } else {
      const tookPlace = Math.min(more, this.open);
      this.findings.tookPlace += tookPlace;
      this.findings.unexplained += more - tookPlace;
    }
    this.known = share;
    this.open = 0;
  }
}
