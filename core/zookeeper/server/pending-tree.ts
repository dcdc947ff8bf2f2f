/**
 * The tree as it will be once all prepared transactions are applied. Writes are validated against
 * it, so that many can be in flight. Each transaction edits its own draft, which is kept if the
 * transaction succeeds and dropped once the transaction is applied to the `DataTree`.
 */

import { assert } from '../../simulator/kernel/assert.ts';
import type { JavaStringSet } from '../../stdlib/java/hash-order.ts';
import type { ServerMetrics } from '../metrics/server-metrics.ts';
import type { Acl, StatPersisted } from '../protocol/records.ts';
import type { DataTree } from '../tree/data-tree.ts';
import { nodeKey, parentOf } from '../tree/path.ts';

interface Content {
  readonly stat: StatPersisted;
  readonly childCount: number;
  readonly acl: readonly Acl[];
  readonly data: Uint8Array | null;
}

export interface PendingNode extends Content {
  readonly digest: number;
}

type Change = Partial<Omit<Content, 'stat'>> & { readonly stat: Partial<StatPersisted> };

export class PendingTree {
  /** The drafts of unapplied transactions, keyed by zxid, oldest first. */
  private readonly drafts = new Map<bigint, Draft>();
  /** Maps each edited path to the newest draft that edited it. */
  private readonly latestDrafts = new Map<string, Draft>();
  private newest: Draft | undefined;

  constructor(
    readonly tree: () => DataTree,
    readonly metrics: ServerMetrics,
  ) {}

  get digest(): number {
    return this.newest?.digest ?? this.tree().digest;
  }

  find(key: string): PendingNode | undefined {
    const editor = this.latestDrafts.get(key);
    return editor ? editor.nodes.get(key) : this.tree().get(key);
  }

  ephemeralsOf(session: bigint): JavaStringSet {
    const paths = this.tree().ephemeralsOf(session);
    for (const { nodes } of this.drafts.values()) {
      for (const [path, node] of nodes) {
        if (node === undefined) paths.delete(path);
        else if (node.stat.ephemeralOwner === session) paths.add(path);
      }
    }
    return paths;
  }

  keep(draft: Draft): void {
    if (draft.edits === 0) return;
    this.drafts.set(draft.zxid, draft);
    this.newest = draft;
    for (const key of draft.nodes.keys()) this.latestDrafts.set(key, draft);
  }

  /** Drops the draft of a transaction that was applied. Must be called in zxid order. */
  applied(zxid: bigint): void {
    const draft = this.drafts.get(zxid);
    if (draft === undefined) return;
    assert(this.drafts.keys().next().value === zxid, 'transactions are applied in zxid order');
    this.drafts.delete(zxid);
    if (this.newest === draft) this.newest = undefined;
    for (const key of draft.nodes.keys())
      if (this.latestDrafts.get(key) === draft) this.latestDrafts.delete(key);
    this.metrics.outstanding_changes_removed.add(draft.edits);
  }
}

export class Draft {
  /** The edited nodes by path. The value is undefined for a deleted node. */
  readonly nodes = new Map<string, PendingNode | undefined>();
  edits = 0;
  /** The digest of the whole tree with these edits. */
  digest: number;

  constructor(
    private readonly base: PendingTree,
    readonly zxid: bigint,
  ) {
    this.digest = base.digest;
  }

  find(path: string): PendingNode | undefined {
    const key = nodeKey(path);
    return this.nodes.has(key) ? this.nodes.get(key) : this.base.find(key);
  }

  /** Does nothing if the node does not exist. */
  change(path: string, change: Change): void {
    const node = this.find(path);
    if (node === undefined) return;
    const { childCount = node.childCount, acl = node.acl, data = node.data } = change;
    this.put(path, { childCount, acl, data, stat: changedStat(node.stat, change.stat) });
  }

  /** @returns the new `cversion` of the parent, which must exist */
  create(path: string, content: Omit<Content, 'childCount'>): number {
    const { stat, childCount } = this.find(parentOf(path)) as PendingNode;
    const cversion = (stat.cversion + 1) | 0;
    this.change(parentOf(path), {
      stat: { cversion, pzxid: this.zxid },
      childCount: childCount + 1,
    });
    this.put(path, { ...content, childCount: 0 });
    return cversion;
  }

  delete(path: string): void {
    const childCount = (this.find(parentOf(path))?.childCount ?? 1) - 1;
    this.change(parentOf(path), { stat: { pzxid: this.zxid }, childCount });
    this.put(path, undefined);
  }

  /** Undoes all edits. */
  clear(): void {
    this.nodes.clear();
    this.edits = 0;
    this.digest = this.base.digest;
  }

  private put(path: string, content: Content | undefined): void {
    const key = nodeKey(path);
    const { calculator } = this.base.tree();
    const node = content && {
      stat: content.stat,
      childCount: content.childCount,
      acl: content.acl,
      data: content.data,
      digest: calculator.nodeDigest(key, content.data, content.stat),
    };
    this.digest += (node?.digest ?? 0) - (this.find(key)?.digest ?? 0);
    this.nodes.set(key, node);
    this.edits++;
    this.base.metrics.outstanding_changes_queued.add();
  }
}

/** Names each field, since spreads are slow for something that every write does. */
function changedStat(stat: StatPersisted, change: Partial<StatPersisted>): StatPersisted {
  return {
    czxid: change.czxid ?? stat.czxid,
    mzxid: change.mzxid ?? stat.mzxid,
    ctime: change.ctime ?? stat.ctime,
    mtime: change.mtime ?? stat.mtime,
    version: change.version ?? stat.version,
    cversion: change.cversion ?? stat.cversion,
    aversion: change.aversion ?? stat.aversion,
    ephemeralOwner: change.ephemeralOwner ?? stat.ephemeralOwner,
    pzxid: change.pzxid ?? stat.pzxid,
  };
}
