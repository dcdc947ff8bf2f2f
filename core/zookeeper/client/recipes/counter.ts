/** A shared counter (Curator's `DistributedAtomicLong`), updated by compare-and-set. */
import type { Client } from '../client.ts';
import { type Guard, guardedAdd } from '../guarded-addition.ts';
import { is } from '../keeper-exception.ts';
import { isOutcomeUnknown, retrying } from '../loss.ts';

/**
 * A number in a znode, as decimal text. A missing znode counts as 0.
 * Limitations: if the reply to an addition is lost, its outcome is unknown and the addition is not retried.
 * To get a unique number in this case, add again, which leaves a gap.
 */
export class Counter {
  readonly #zk: Client;
  readonly #path: string;

  constructor(zk: Client, path: string) {
    this.#zk = zk;
    this.#path = path;
  }

  /** Reads the value from the connected server, which may lag. Call `zk.sync(path)` first to get the latest value. */
  async value(): Promise<number> {
    const node = await retrying(this.#zk, () => this.#zk.tryGet(this.#path));
    return Number(node?.text ?? 0);
  }

  /**
   * Adds `delta` and returns the sum. With a guard (e.g. a {@link Held}), adds only while the guard is held.
   * Returns undefined if the guard is lost or the outcome is unknown.
   */
  add(delta = 1, guard?: Guard): Promise<number | undefined> {
    return guardedAdd(this.#zk, this.#path, delta, guard);
  }

  /** Sets the value to `next` if it equals `expected`. Returns whether it did, or undefined if that is unknown. */
  async compareAndSet(expected: number, next: number): Promise<boolean | undefined> {
    for (;;) {
      const node = await retrying(this.#zk, () => this.#zk.tryGet(this.#path));
      if (Number(node?.text ?? 0) !== expected) return false;
      try {
        if (node) await this.#zk.setData(this.#path, String(next), node.stat.version);
        else await this.#zk.create(this.#path, String(next));
        return true;
      } catch (error) {
        if (isOutcomeUnknown(error)) return undefined;
        if (!is(error, 'badVersion') && !is(error, 'nodeExists')) throw error;
      }
    }
  }
}
