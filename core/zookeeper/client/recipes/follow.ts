/**
 * Follows a znode or its children: reads now, and again after each change (kazoo's `DataWatch` and
 * `ChildrenWatch`). Intermediate values between two reads may be missed, but the latest value is always
 * delivered. Both functions keep working across lost connections and sessions.
 */
import type { Client } from '../client.ts';
import { is } from '../keeper-exception.ts';
import { AwaitableWatcher, retrying } from '../loss.ts';
import type { NodeData } from '../operations.ts';

/** Calls `onChange` now and after each change, with undefined while the znode does not exist. */
export async function followData(
  zk: Client,
  path: string,
  onChange: (node: NodeData | undefined) => Promise<void> | void,
): Promise<never> {
  for (;;) {
    const changed = new AwaitableWatcher(zk.sys);
    await onChange(
      await retrying(zk, async () => {
        const stat = await zk.exists(path, changed.watcher);
        return stat && zk.tryGet(path);
      }),
    );
    await changed.fired;
  }
}

/** Calls `onChange` now and after each change with the sorted child names, or `[]` while the znode is missing. */
export async function followChildren(
  zk: Client,
  path: string,
  onChange: (names: readonly string[]) => Promise<void> | void,
): Promise<never> {
  for (;;) {
    const changed = new AwaitableWatcher(zk.sys);
    await onChange(await retrying(zk, () => childrenOf(zk, path, changed)));
    await changed.fired;
  }
}

async function childrenOf(
  zk: Client,
  path: string,
  changed: AwaitableWatcher,
): Promise<readonly string[]> {
  for (;;) {
    try {
      return (await zk.getChildren(path, changed.watcher)).children.toSorted();
    } catch (error) {
      if (!is(error, 'noNode')) throw error;
    }
    if (!(await zk.exists(path, changed.watcher))) return [];
  }
}
