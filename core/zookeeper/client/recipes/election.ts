/** Leader election (Curator's `LeaderLatch`): the earliest candidate leads until it withdraws or loses its session. */
import type { Client } from '../client.ts';
import type { Data, NodeData } from '../operations.ts';
import type { Held } from './held.ts';
import { WaitQueue } from './wait-queue.ts';

export interface Leader extends NodeData {
  /** The znode of the leader. */
  readonly path: string;
  /** The term number, which is higher than that of any earlier leader. */
  readonly token: bigint;
}

/**
 * An election: `const term = await new Election(zk, '/scheduler/election').lead(sys.host.name)`.
 * Limitations: an old leader may not know yet that there is a new one. Stop when `term.lost`
 * settles, and protect writes with `term.check` and `term.token`. After a lost connection,
 * leadership is uncertain and `lost` settles, even if the session survives: release the term and
 * call `lead` again.
 */
export class Election {
  readonly #line: WaitQueue;

  constructor(zk: Client, path: string) {
    this.#line = new WaitQueue(zk, path, 'candidate');
  }

  /** Waits until this session is the leader. `data` identifies the leader to other clients. */
  async lead(data: Data = null): Promise<Held> {
    // The cast is safe: without a time limit, `acquire` never returns undefined.
    return (await this.#line.acquire(data)) as Held;
  }

  /** Returns the leader known to the client's server. `zk.untilDeleted(leader.path)` waits for its term to end. */
  async leader(): Promise<Leader | undefined> {
    const head = await this.#line.first();
    return head && { ...head, token: head.stat.czxid };
  }

  /** Returns the number of candidates, including the leader. */
  async candidates(): Promise<number> {
    return (await this.#line.waiting()).length;
  }
}
