/** Adds to a number in a znode, but only while another znode, the guard, exists. */
import { is, KeeperException } from './keeper-exception.ts';
import { isOutcomeUnknown } from './loss.ts';
import type { NodeData } from './operations.ts';
import type { ZooKeeper } from './zookeeper.ts';

/** The condition for a guarded write: the node exists and has this czxid. */
export interface Guard {
  /** The path of the znode. */
  readonly held: string;
  /** The zxid that created it, which distinguishes it from a later znode at the same path. */
  readonly czxid: bigint;
}

/** Adds `delta` and returns the sum. Returns undefined if the guard is gone or the outcome is unknown. */
export async function guardedAdd(
  zk: ZooKeeper & { tryGet(path: string): Promise<NodeData | undefined> },
  path: string,
  delta: number,
  guard: Guard | undefined,
): Promise<number | undefined> {
  for (;;) {
    try {
      // Read the counter before checking the guard. If a later holder writes in between, our version check fails.
      const counter = await zk.tryGet(path);
      const held = guard && (await zk.exists(guard.held));
      if (guard && held?.czxid !== guard.czxid) return undefined;

      const value = Number(counter?.text ?? 0) + delta;
      const data = String(value);
      const check = guard && held ? [{ check: guard.held, version: held.version }] : [];
      const write = counter
        ? { set: path, data, version: counter.stat.version }
        : { create: path, data };
      await zk.multi([...check, write]);
      return value;
    } catch (error) {
      if (isOutcomeUnknown(error)) return undefined;
      const raced = is(error, 'badVersion') || is(error, 'nodeExists');
      if (raced && error.path === path) continue;
      if (guard && error instanceof KeeperException && error.path === guard.held) return undefined;
      throw error;
    }
  }
}
