/**
 * Compares the tree's digest with the one in each transaction, and counts mismatches. After a fuzzy
 * snapshot, comparing starts at the zxid of the snapshot's digest.
 */

import type { CounterMetric } from '../metrics/summary.ts';
import type { TxnDigest } from '../protocol/txn.ts';
import type { DataTree } from './data-tree.ts';
import { DIGEST_VERSION } from './digest.ts';

/** The digest in a snapshot file, with the zxid of the last transaction that the digest covers. */
export interface SnapshotDigest extends TxnDigest {
  readonly zxid: bigint;
}

export class DigestCheck {
  private snapshotDigest: SnapshotDigest | undefined;

  constructor(private readonly mismatches: CounterMetric) {}

  /** Called after a snapshot is loaded. `tree.lastProcessedZxid` is the zxid at which the snapshot was started. */
  loaded(tree: DataTree, digest: SnapshotDigest | undefined): void {
    const isUsable = digest !== undefined && digest.zxid >= tree.lastProcessedZxid;
    this.snapshotDigest = isUsable && digest.zxid > 0n ? digest : undefined;
    this.compareSnapshot(tree, tree.lastProcessedZxid);
  }

  applied(tree: DataTree, zxid: bigint, digest: TxnDigest | undefined): void {
    this.compareSnapshot(tree, zxid);
    if (this.snapshotDigest === undefined) this.compare(tree, digest);
  }

  private compareSnapshot(tree: DataTree, zxid: bigint): void {
    if (this.snapshotDigest?.zxid !== zxid) return;
    this.compare(tree, this.snapshotDigest);
    this.snapshotDigest = undefined;
  }

  private compare(tree: DataTree, digest: TxnDigest | undefined): void {
    if (digest === undefined || digest.version !== DIGEST_VERSION) return;
    if (digest.treeDigest !== tree.digest) this.mismatches.add();
  }
}
