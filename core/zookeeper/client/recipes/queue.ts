/** A work queue: items stay in it until they are done (kazoo's `LockingQueue`). */
import type { Client } from '../client.ts';
import { is } from '../keeper-exception.ts';
import {
  AwaitableWatcher,
  Deadline,
  deleteOwnEphemeral,
  isOutcomeUnknown,
  retrying,
  statAfterSync,
} from '../loss.ts';
import type { Lost } from '../lost.ts';
import type { Data, NodeData } from '../operations.ts';
import { createProtected, parseSequentialNodes } from './protected-node.ts';

const PRIORITY_DIGITS = 3;
const PRIORITY_MAX = 10 ** PRIORITY_DIGITS - 1;

/**
 * A queue for many producers and consumers: `new Queue(zk, '/jobs')`.
 * Limitations: items are delivered at least once. If a session is lost before {@link Taken.done}, another consumer gets
 * the item, which may be partly processed; `done` then returns false. As long as the producer's process is running,
 * items are added exactly once, even if a reply is lost. Each new item wakes all waiting consumers, so the queue suits
 * tens of consumers, not thousands.
 */
export class Queue {
  readonly #zk: Client;
  readonly #items: string;
  readonly #claims: string;

  constructor(zk: Client, path: string) {
    this.#zk = zk;
    this.#items = `${path}/items`;
    this.#claims = `${path}/claims`;
  }

  /** Enqueues an item behind those of the same priority. Priorities are 0 to 999, and lower values come first. */
  async put(data: Data, priority = 500): Promise<void> {
    if (!(Number.isInteger(priority) && priority >= 0 && priority <= PRIORITY_MAX)) {
      throw new RangeError(`a priority is a whole number from 0 to ${PRIORITY_MAX}`);
    }
    const kind = String(priority).padStart(PRIORITY_DIGITS, '0');
    await createProtected(this.#zk, this.#items, kind, data, 'persistentSequential');
  }

  /** Claims the first unclaimed item, waiting for one if necessary. Returns undefined if `waitMs` passes first. */
  async take(waitMs?: number): Promise<Taken | undefined> {
    await this.#zk.ensure(this.#items);
    await this.#zk.ensure(this.#claims);
    const deadline = new Deadline(this.#zk.sys, waitMs);
    for (;;) {
      const changed = new AwaitableWatcher(this.#zk.sys);
      for (const name of await this.#unclaimedItems(changed)) {
        const taken = await this.#claim(name);
        if (taken) return taken;
      }
      if (deadline.isOver) return undefined;
      await deadline.wait(changed);
    }
  }

  /** Returns the number of items, including claimed ones. */
  async size(): Promise<number> {
    try {
      return (await retrying(this.#zk, () => this.#zk.getChildren(this.#items))).children.length;
    } catch (error) {
      if (is(error, 'noNode')) return 0;
      throw error;
    }
  }

  async #unclaimedItems(changed: AwaitableWatcher): Promise<readonly string[]> {
    const [items, claims] = await retrying(
      this.#zk,
      async () =>
        [
          await this.#zk.getChildren(this.#items, changed.watcher),
          await this.#zk.getChildren(this.#claims, changed.watcher),
        ] as const,
    );

    const claimed = new Set(claims.children);
    return parseSequentialNodes(items.children)
      .toSorted((a, b) => Number(a.kind) - Number(b.kind))
      .map(({ name }) => name)
      .filter((name) => !claimed.has(name));
  }

  async #claim(name: string): Promise<Taken | undefined> {
    const claim = `${this.#claims}/${name}`;
    const item = `${this.#items}/${name}`;
    if (!(await this.#zk.tryCreate(claim, null, { mode: 'ephemeral' }))) return undefined;
    const session = this.#zk.sessionId;
    const lost = this.#zk.lost(claim);
    // Check that the item still exists, since the previous consumer may have finished it in the meantime.
    const node = await retrying(this.#zk, () => this.#zk.tryGet(item));
    if (node && !lost.settled) return new Taken(this.#zk, { item, claim, session }, node, lost);
    lost.settle('it was not taken');
    await deleteOwnEphemeral(this.#zk, claim, session);
    return undefined;
  }
}

interface Claim {
  readonly item: string;
  readonly claim: string;
  readonly session: bigint;
}

export class Taken {
  /** The item, as it was enqueued. */
  readonly data: Uint8Array | null;
  /** The item as UTF-8. */
  readonly text: string;
  readonly #zk: Client;
  readonly #claim: Claim;

  constructor(
    zk: Client,
    claim: Claim,
    node: NodeData,
    /** Settles as soon as the claim may have been lost, in which case another consumer can take the item. */
    readonly lost: Lost,
  ) {
    this.#zk = zk;
    this.#claim = claim;
    this.data = node.data;
    this.text = node.text;
  }

  /**
   * Removes the item from the queue. Returns true for exactly one consumer, false if the session was lost
   * (another consumer repeats the work), and undefined if the outcome is unknown.
   */
  async done(): Promise<boolean | undefined> {
    this.lost.settle('it is done');
    const { item, claim, session } = this.#claim;

    let isInDoubt = false;
    // Retry only within the session that made the claim, since the claim expires with that session.
    while (this.#zk.isAlive && this.#zk.sessionId === session) {
      try {
        await this.#zk.multi([{ delete: claim }, { delete: item }]);
        return true;
      } catch (error) {
        // If an earlier attempt lost its reply, that attempt deleted the item.
        if (is(error, 'noNode')) return isInDoubt;
        if (!isOutcomeUnknown(error)) throw error;
        isInDoubt = true;
      }
      await this.#zk.connected();
    }

    return isInDoubt && !(await statAfterSync(this.#zk, item)) ? undefined : false;
  }

  /** Gives up the claim, so that another consumer can take the item. */
  async putBack(): Promise<void> {
    this.lost.settle('it was given back');
    await deleteOwnEphemeral(this.#zk, this.#claim.claim, this.#claim.session);
  }
}
