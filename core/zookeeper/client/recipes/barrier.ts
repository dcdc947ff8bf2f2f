/** The barrier and double barrier recipes. */
import { EventType } from '../../protocol/opcodes.ts';
import type { Client } from '../client.ts';
import {
  AwaitableWatcher,
  Deadline,
  deleteIfExists,
  deleteOwnEphemeral,
  retrying,
} from '../loss.ts';
import type { Data } from '../operations.ts';
import type { Held } from './held.ts';
import {
  createProtected,
  listNodes,
  type ProtectedNode,
  type SequentialNode,
} from './protected-node.ts';

/** Blocks callers while its znode exists. The znode outlives its creator's session. All operations are idempotent. */
export class Barrier {
  readonly #zk: Client;
  readonly #path: string;

  constructor(zk: Client, path: string) {
    this.#zk = zk;
    this.#path = path;
  }

  /** Creates the znode, so that callers of `pass` wait. */
  async raise(): Promise<void> {
    await this.#zk.ensure(this.#path);
  }

  /** Deletes the znode, which releases the waiting callers. */
  async lower(): Promise<void> {
    await deleteIfExists(this.#zk, this.#path);
  }

  /** Waits until the barrier's znode is deleted. Returns false if it still exists after `waitMs`. */
  async pass(waitMs?: number): Promise<boolean> {
    return this.#zk.untilDeleted(this.#path, waitMs);
  }
}

/** A participant of a {@link DoubleBarrier}. Use {@link leave}, not `release`, to leave. */
export interface Inside {
  /** Settles when the other participants may consider this one gone. */
  readonly lost: Held['lost'];
  /** Leaves, and waits until all other participants have left. Returns false if some remain after `waitMs`. */
  leave(waitMs?: number): Promise<boolean>;
}

/**
 * Synchronizes the start and end of a shared task: `enter` waits for `parties` participants, and `leave` waits until
 * all have left.
 * Limitations: a participant that loses its session counts as gone, and the others do not wait for it. The barrier can
 * be reused with the same number of participants. An additional participant enters immediately and disturbs the next
 * round.
 */
export class DoubleBarrier {
  readonly #zk: Client;
  readonly #path: string;
  readonly #ready: string;
  readonly #parties: number;

  constructor(zk: Client, path: string, parties: number) {
    this.#zk = zk;
    this.#path = path;
    this.#ready = `${path}/ready`;
    this.#parties = parties;
  }

  /** Waits until enough participants have entered. Returns undefined if that takes longer than `waitMs`. */
  async enter(data: Data = null, waitMs?: number): Promise<Inside | undefined> {
    const deadline = new Deadline(this.#zk.sys, waitMs);
    for (;;) {
      const ownNode = await createProtected(this.#zk, this.#path, 'member', data);
      const lost = this.#zk.lost(ownNode.path);
      const opened = await this.#waitUntilReady(ownNode, deadline);
      if (opened === 'open') {
        return { lost, leave: (limitMs) => this.#leave(ownNode, limitMs) };
      }

      lost.settle('it never came inside');
      if (opened === 'late') {
        await deleteOwnEphemeral(this.#zk, ownNode.path, ownNode.session);
        return undefined;
      }
    }
  }

  async #waitUntilReady(
    ownNode: ProtectedNode,
    deadline: Deadline,
  ): Promise<'open' | 'late' | 'gone'> {
    for (;;) {
      const ready = new AwaitableWatcher(this.#zk.sys);
      if (await retrying(this.#zk, () => this.#zk.exists(this.#ready, ready.watcher)))
        return 'open';

      const inside = await listNodes(this.#zk, this.#path);
      if (!this.#has(inside, ownNode)) return 'gone';
      if (inside.length >= this.#parties) {
        await this.#zk.tryCreate(this.#ready, null, { mode: 'ephemeral' });
        return 'open';
      }
      if (deadline.isOver) return 'late';

      // Trust the watch event instead of reading the ready znode, which may already have been deleted.
      const event = await deadline.wait(ready);
      if (event?.type === EventType.nodeCreated) return 'open';
    }
  }

  async #leave(ownNode: ProtectedNode, waitMs: number | undefined): Promise<boolean> {
    const deadline = new Deadline(this.#zk.sys, waitMs);

    // Members that enter later belong to the next round.
    const round = new Set((await listNodes(this.#zk, this.#path)).map(({ name }) => name));
    for (;;) {
      const inside = (await listNodes(this.#zk, this.#path)).filter(({ name }) => round.has(name));
      const [first, last] = [inside[0], inside.at(-1)];
      const isLast = inside.length === 1 && this.#has(inside, ownNode);
      if (isLast) await deleteOwnEphemeral(this.#zk, ownNode.path, ownNode.session);

      if (!first || !last || isLast) {
        await deleteIfExists(this.#zk, this.#ready);
        return true;
      }
      if (deadline.isOver) return false;

      // The first participant leaves last. It watches the last participant, and everyone else watches the first.
      const isFirst = ownNode.path === `${this.#path}/${first.name}`;
      if (!isFirst) await deleteOwnEphemeral(this.#zk, ownNode.path, ownNode.session);
      await this.#wait(isFirst ? last : first, deadline);
    }
  }

  async #wait({ name }: SequentialNode, deadline: Deadline): Promise<void> {
    const gone = new AwaitableWatcher(this.#zk.sys);
    const path = `${this.#path}/${name}`;
    if (await retrying(this.#zk, () => this.#zk.exists(path, gone.watcher)))
      await deadline.wait(gone);
  }

  #has(members: readonly SequentialNode[], ownNode: ProtectedNode): boolean {
    return members.some(({ name }) => ownNode.path === `${this.#path}/${name}`);
  }
}
