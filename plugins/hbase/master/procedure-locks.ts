/**
 * `MasterProcedureScheduler`: procedures on the same table, region or server wait for each other. A
 * procedure on a table locks it exclusively, and a procedure on one of its regions takes a shared lock.
 */

import type { System } from '../../../core/plugin/index.ts';
import type { ProcedureRecord } from './procedure-record.ts';

export interface Lock {
  owner: number | undefined;
  readonly sharers: Set<number>;
  readonly waiting: { readonly id: number; readonly isShared: boolean; readonly go: () => void }[];
}

export class ProcedureLocks {
  /** The held locks, keyed by resource, such as `TABLE t1`. */
  readonly held = new Map<string, Lock>();

  constructor(
    private readonly sys: System,
    private readonly find: (id: number) => ProcedureRecord | undefined,
  ) {}

  async acquire(key: string, record: ProcedureRecord, isShared = false): Promise<void> {
    const lock = this.held.get(key) ?? { owner: undefined, sharers: new Set(), waiting: [] };
    this.held.set(key, lock);
    if (this.isOwnedBy(lock, record)) return;
    const granted = this.sys.promise<void>((resolve) =>
      lock.waiting.push({ id: record.id, isShared, go: resolve }),
    );
    this.grant(key, lock);
    await granted;
  }

  release(key: string, id: number): void {
    const lock = this.held.get(key);
    if (!lock) return;
    if (lock.owner === id) lock.owner = undefined;
    lock.sharers.delete(id);
    this.grant(key, lock);
  }

  /** Grants the lock to waiting procedures, first come first served. */
  private grant(key: string, lock: Lock): void {
    for (let next = lock.waiting[0]; next && lock.owner === undefined; next = lock.waiting[0]) {
      if (!next.isShared && lock.sharers.size > 0) break;
      if (next.isShared) lock.sharers.add(next.id);
      else lock.owner = next.id;
      lock.waiting.shift();
      next.go();
    }
    const isFree = lock.owner === undefined && lock.sharers.size === 0;
    if (isFree && lock.waiting.length === 0) this.held.delete(key);
  }

  /** Whether the procedure or one of its ancestors holds the lock. */
  private isOwnedBy(lock: Lock, { id, parent }: ProcedureRecord): boolean {
    if (id === lock.owner) return true;
    const record = parent === undefined ? undefined : this.find(parent);
    return record !== undefined && this.isOwnedBy(lock, record);
  }
}
