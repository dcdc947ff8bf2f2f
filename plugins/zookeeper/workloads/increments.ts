/**
 * Tracks one client's increments of one counter. The outcome of an increment without a reply is resolved by
 * the next successful write, whose version check proves that the value it read was current.
 */

import type { Operation } from '../../../core/plugin/index.ts';

export interface IncrementCounts {
  /** Increments that were acknowledged but are missing from the counter. */
  lost: number;
  /** Increments that got no reply but were applied. */
  tookPlace: number;
  /** Increments that are in the counter but were never requested. */
  unexplained: number;
}

export class Increments {
  /** Number of increments that are known to have taken place. */
  private known = 0;
  /** Number of later increments without a reply. */
  private open = 0;
  /** How to attribute each acknowledged increment to a measure, indexed by the client's count before it. */
  private readonly attributions: (Operation['countsAs'] | undefined)[] = [];

  constructor(private readonly findings: IncrementCounts) {}

  /** Records an acknowledged increment. `share` is this client's count in the counter before the increment. */
  acknowledged(share: number, operation?: Operation): void {
    this.settle(share);
    this.attributions[share] = operation?.countsAs;
    this.known = share + 1;
  }

  unanswered(): void {
    this.open++;
  }

  /** Whether `share`, this client's count in the counter, is missing acknowledged increments. */
  lacks(share: number): boolean {
    return share < this.known;
  }

  /** Resolves the increments without a reply, given `share`, this client's confirmed count in the counter. */
  settle(share: number): void {
    const more = share - this.known;
    if (more < 0) {
      this.findings.lost -= more;
      for (const countsAs of this.attributions.splice(share)) countsAs?.('lost');
    } else {
      const tookPlace = Math.min(more, this.open);
      this.findings.tookPlace += tookPlace;
      this.findings.unexplained += more - tookPlace;
    }
    this.known = share;
    this.open = 0;
  }
}
