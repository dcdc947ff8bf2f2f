/** The simplest ZooKeeper lock, which has the herd effect. For comparison with {@link Mutex}. */
import type { Client } from '../client.ts';
import { AwaitableWatcher, retrying } from '../loss.ts';
import type { Data } from '../operations.ts';
import { Held } from './held.ts';

/**
 * The session that creates the ephemeral znode `lock` holds the lock; all others watch its parent.
 * Limitations: it is not fair, and each release wakes all waiting sessions (herd effect). The next
 * holder's znode has the same path, so guard writes with `zk.increment(path, held)`, not with
 * `held.check`.
 */
export class NaiveMutex {
  readonly #zk: Client;
  readonly #path: string;

  constructor(zk: Client, path: string) {
    this.#zk = zk;
    this.#path = path;
  }

  async acquire(data: Data = null): Promise<Held> {
    const zk = this.#zk;
    const path = `${this.#path}/lock`;
    await zk.ensure(this.#path);

    for (;;) {
      const created = await zk.tryCreate(path, data, { mode: 'ephemeral' });
      if (created) {
        const node = { path, czxid: created.czxid, session: created.ephemeralOwner };
        return new Held(zk, node, zk.lost(path));
      }
      const changed = new AwaitableWatcher(zk.sys);
      const { children } = await retrying(zk, () => zk.getChildren(this.#path, changed.watcher));
      if (children.length > 0) await changed.fired;
    }
  }
}
