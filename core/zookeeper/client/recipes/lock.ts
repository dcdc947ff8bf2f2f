/** Fair locks: a mutex, and a lock for many readers or one writer. */
import type { Client } from '../client.ts';
import type { Data, NodeData } from '../operations.ts';
import type { Held } from './held.ts';
import { WaitQueue } from './wait-queue.ts';

/**
 * A lock with one holder at a time: `new Mutex(zk, '/locks/report')`. The lock is fair, and releasing it wakes only one
 * waiting session.
 * Limitations: after a pause or partition, a holder may learn late that its session expired, when another session
 * already holds the lock. Check `held.lost` before each piece of work, and protect writes with `held.check` (in
 * ZooKeeper) or `held.token` (elsewhere). Lost replies leave no znode behind. A session that expires while waiting
 * moves to the back of the queue.
 */
export class Mutex {
  readonly #line: WaitQueue;

  constructor(zk: Client, path: string) {
    this.#line = new WaitQueue(zk, path, 'lock');
  }

  /** Acquires the lock, waiting indefinitely. `data` identifies the holder to other clients. */
  async acquire(data: Data = null): Promise<Held> {
    return acquired(this.#line, data);
  }

  /** Waits at most `waitMs` (0: does not wait). Returns undefined if the lock was not acquired. */
  async tryAcquire(waitMs: number, data: Data = null): Promise<Held | undefined> {
    return this.#line.acquire(data, waitMs);
  }

  /** Returns the holder's data, or undefined. The result may already be outdated. */
  async holder(): Promise<NodeData | undefined> {
    return this.#line.first();
  }
}

export interface SideOfLock {
  acquire(data?: Data): Promise<Held>;
  tryAcquire(waitMs: number, data?: Data): Promise<Held | undefined>;
}

/**
 * A lock for any number of readers or one writer. It is granted in request order, so neither side starves. A
 * reader must release before it can write. The limitations of {@link Mutex} apply.
 */
export class ReadWriteLock {
  /** Held by any number of readers at once. */
  readonly read: SideOfLock;
  /** Held by one writer, to the exclusion of all readers. */
  readonly write: SideOfLock;

  constructor(zk: Client, path: string) {
    this.read = side(new WaitQueue(zk, path, 'read', (ahead) => ahead === 'write'));
    this.write = side(new WaitQueue(zk, path, 'write'));
  }
}

function side(line: WaitQueue): SideOfLock {
  return {
    acquire: (data = null) => acquired(line, data),
    tryAcquire: (waitMs, data = null) => line.acquire(data, waitMs),
  };
}

async function acquired(line: WaitQueue, data: Data): Promise<Held> {
  // The cast is safe: without a time limit, `acquire` never returns undefined.
  return (await line.acquire(data)) as Held;
}
