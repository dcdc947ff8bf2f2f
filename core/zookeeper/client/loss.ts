/** Handling of lost replies, after which the outcome of an operation is unknown. */
import type { System } from '../../simulator/host/system.ts';
import { KeeperState } from '../protocol/opcodes.ts';
import type { Stat } from '../protocol/records.ts';
import type { WatchedEvent } from './events.ts';
import { is } from './keeper-exception.ts';
import type { ZooKeeper } from './zookeeper.ts';

const LOSSES = ['connectionLoss', 'sessionExpired', 'requestTimeout'] as const;

/** True if the outcome of the operation is unknown. */
export function isOutcomeUnknown(error: unknown): boolean {
  return LOSSES.some((loss) => is(error, loss));
}

/**
 * Retries an idempotent operation after a connection or session loss.
 * @throws KeeperException SessionExpired if the client does not renew its session
 */
export async function retrying<T>(zk: ZooKeeper, operation: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await operation();
    } catch (error) {
      if (!isOutcomeUnknown(error) || zk.isClosed) throw error;
    }
    await zk.connected();
  }
}

/** Returns the Stat of a znode, or undefined, after a `sync`. */
export async function statAfterSync(zk: ZooKeeper, path: string): Promise<Stat | undefined> {
  return retrying(zk, async () => {
    await zk.sync(path);
    return zk.exists(path);
  });
}

/** Deletes a znode if it exists. */
export async function deleteIfExists(zk: ZooKeeper, path: string): Promise<void> {
  await retrying(zk, async () => {
    try {
      await zk.delete(path);
    } catch (error) {
      if (!is(error, 'noNode')) throw error;
    }
  });
}

/**
 * Deletes an ephemeral znode created by `session`. Does nothing if the client's session has changed, because
 * the path may then belong to another client.
 */
export async function deleteOwnEphemeral(
  zk: ZooKeeper,
  path: string,
  session: bigint,
): Promise<void> {
  try {
    while (zk.isAlive && zk.sessionId === session) {
      try {
        return await zk.delete(path);
      } catch (error) {
        if (is(error, 'noNode')) return;
        if (!isOutcomeUnknown(error)) throw error;
      }
      await zk.connected();
    }
  } catch (error) {
    if (!is(error, 'sessionExpired')) throw error;
  }
}

/** A watcher that can be awaited once. It fires on a node event, or when the session ends. */
export class AwaitableWatcher {
  readonly watcher: (event: WatchedEvent) => void;
  readonly fired: Promise<WatchedEvent>;

  constructor(sys: System) {
    let fire: (event: WatchedEvent) => void = () => {};
    this.fired = sys.promise((resolve) => {
      fire = resolve;
    });
    this.watcher = (event) => {
      const { path, state } = event;
      const over = state === KeeperState.expired || state === KeeperState.closed;
      if (path !== null || over || state === KeeperState.authFailed) fire(event);
    };
  }
}

/** A deadline that several waits share. */
export class Deadline {
  private readonly endMs: number;

  /** @param waitMs default: no limit */
  constructor(
    private readonly sys: System,
    waitMs = Number.POSITIVE_INFINITY,
  ) {
    this.endMs = sys.clock.monotonic() + waitMs;
  }

  get isOver(): boolean {
    return this.sys.clock.monotonic() >= this.endMs;
  }

  /** Waits until the watcher fires or the deadline passes. Returns the event, or undefined on time-out. */
  async wait(signal: AwaitableWatcher): Promise<WatchedEvent | undefined> {
    if (this.endMs === Number.POSITIVE_INFINITY) return signal.fired;
    let received: WatchedEvent | undefined;
    const fired = signal.fired.then((event) => {
      received = event;
    });
    await this.sys.sleep(Math.max(0, this.endMs - this.sys.clock.monotonic()), fired);
    return received;
  }
}
