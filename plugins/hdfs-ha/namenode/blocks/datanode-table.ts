/**
 * A row for each DataNode, for a view that is read after every heartbeat. A row is computed again only when its node
 * has changed, or has been silent long enough to be stale or dead.
 */

import type { DatanodeDescriptor } from './block-info.ts';
import type { DatanodeManager } from './datanode-manager.ts';

export interface TableSource<Row> {
  /** The nodes. They may change only by a registration, or when the lists of hosts are read. */
  nodes(): readonly DatanodeDescriptor[];
  /** Must return `before` if that is still right. */
  rowOf(node: DatanodeDescriptor, before: Row | undefined): Row;
  nowMs(): number;
}

export class DatanodeTable<Row> {
  private nodes: readonly DatanodeDescriptor[] = [];
  private places = new Map<DatanodeDescriptor, number>();
  private current: Row[] = [];
  private copy: readonly Row[] | undefined;
  /** For each row, the time from which it may be out of date. `firstDueMs` is no later than any of them. */
  private dueMs: number[] = [];
  private firstDueMs = 0;
  private listedAt = { registrations: -1, refreshes: -1, expiryMs: -1 };
  private readonly changed = new Set<DatanodeDescriptor>();

  constructor(
    private readonly datanodes: DatanodeManager,
    private readonly source: TableSource<Row>,
  ) {
    datanodes.changedNodes.push(this.changed);
  }

  /** The same list for as long as no row changes. It is never modified. */
  get rows(): readonly Row[] {
    this.listIfChanged();
    if (this.changed.size > 0) {
      for (const node of this.changed) this.update(this.places.get(node));
      this.changed.clear();
    }
    const nowMs = this.source.nowMs();
    if (nowMs >= this.firstDueMs) this.updateDue(nowMs);
    this.copy ??= this.current.slice();
    return this.copy;
  }

  private listIfChanged(): void {
    const { registrations, hosts, expiryMs } = this.datanodes;
    const { listedAt } = this;
    const isSame =
      listedAt.registrations === registrations &&
      listedAt.refreshes === hosts.refreshes &&
      listedAt.expiryMs === expiryMs;
    if (isSame) return;

    this.listedAt = { registrations, refreshes: hosts.refreshes, expiryMs };
    this.nodes = this.source.nodes();
    this.places = new Map(this.nodes.map((node, at) => [node, at]));
    this.current = [];
    this.dueMs = [];
    this.copy = undefined;
    for (const at of this.nodes.keys()) this.update(at);
  }

  private updateDue(nowMs: number): void {
    const { dueMs } = this;
    this.firstDueMs = Number.POSITIVE_INFINITY;
    for (let at = 0; at < dueMs.length; at++) {
      if (dueMs[at]! <= nowMs) this.update(at);
      else this.firstDueMs = Math.min(this.firstDueMs, dueMs[at]!);
    }
  }

  private update(at: number | undefined): void {
    if (at === undefined) return;
    const [node, before] = [this.nodes[at]!, this.current[at]];
    this.current[at] = this.source.rowOf(node, before);
    if (this.current[at] !== before) this.copy = undefined;
    this.dueMs[at] = this.datanodes.unchangedUntilMs(node);
    this.firstDueMs = Math.min(this.firstDueMs, this.dueMs[at]);
  }
}
