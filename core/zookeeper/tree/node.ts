/** A znode in a server (`DataNode`): data, ACL, persisted stat and child names. */

import { JavaStringSet } from '../../stdlib/java/index.ts';
import type { Acl, Stat, StatPersisted } from '../protocol/records.ts';
import { ownerKind } from './ephemeral-owner.ts';

const NO_CHILDREN: readonly string[] = [];

export class ZNode {
  digest = 0;
  private names: JavaStringSet | undefined;

  constructor(
    public data: Uint8Array | null,
    public acl: readonly Acl[],
    public stat: StatPersisted,
  ) {}

  get childCount(): number {
    return this.names?.size ?? 0;
  }

  /** Returns the child names in Java's `HashSet` order. Do not modify the array. */
  children(): readonly string[] {
    return this.names?.list() ?? NO_CHILDREN;
  }

  hasChild(name: string): boolean {
    return this.names?.has(name) ?? false;
  }

  addChild(name: string): void {
    this.names ??= new JavaStringSet(8);
    this.names.add(name);
  }

  removeChild(name: string): void {
    this.names?.delete(name);
  }

  /** The Stat as clients see it: cversion includes deletions, and only ephemerals have an owner. */
  clientStat(): Stat {
    const { stat } = this;
    const owner = stat.ephemeralOwner;

    return {
      czxid: stat.czxid,
      mzxid: stat.mzxid,
      ctime: stat.ctime,
      mtime: stat.mtime,
      version: stat.version,
      cversion: (stat.cversion * 2 - this.childCount) | 0,
      aversion: stat.aversion,
      ephemeralOwner: ownerKind(owner) === 'session' ? owner : 0n,
      dataLength: this.data?.length ?? 0,
      numChildren: this.childCount,
      pzxid: stat.pzxid,
    };
  }
}

export function newStat(zxid: bigint, time: number, ephemeralOwner: bigint): StatPersisted {
  return {
    czxid: zxid,
    mzxid: zxid,
    ctime: time,
    mtime: time,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner,
    pzxid: zxid,
  };
}
