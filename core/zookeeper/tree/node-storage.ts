/**
 * Saves memory in the tree: equal ACLs are stored once, and small data is copied into shared pages
 * so that it does not keep its whole packet alive.
 */

import { NO_BYTES } from '../protocol/jute.ts';
import { type Acl, OPEN_ACL } from '../protocol/records.ts';

const PAGE_BYTES = 4096;
/** Data above this size is not copied into a shared page. */
const SMALL_BYTES = 512;

export class NodeStorage {
  private readonly lists = new Map<string, readonly Acl[]>();
  private page = NO_BYTES;
  private used = 0;

  acl(acl: readonly Acl[] | null): readonly Acl[] {
    const [first] = acl ?? OPEN_ACL;
    const isOpen = first?.perms === 31 && first.scheme === 'world' && first.id === 'anyone';
    if (acl === null || (isOpen && acl.length === 1)) return OPEN_ACL;
    const key = JSON.stringify(acl);
    const interned = this.lists.get(key) ?? acl;
    this.lists.set(key, interned);
    return interned;
  }

  data(data: Uint8Array | null): Uint8Array | null {
    if (data === null) return null;
    const { length } = data;
    if (length === 0) return NO_BYTES;
    if (length > SMALL_BYTES) return length === data.buffer.byteLength ? data : data.slice();
    if (this.used + length > this.page.length) {
      this.page = new Uint8Array(PAGE_BYTES);
      this.used = 0;
    }
    const kept = this.page.subarray(this.used, this.used + length);
    this.used += length;
    kept.set(data);
    return kept;
  }
}
