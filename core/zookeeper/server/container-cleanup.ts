/**
 * Deletes expired childless nodes: a container that once had children or was unused for
 * `maxNeverUsedIntervalMs`, and a TTL node whose data is older than its TTL.
 *
 * Scans start at a fixed rate and delete at most `maxPerMinute` nodes a minute. If a node gets a
 * child in the meantime, its deletion fails and it stays.
 */

import type { Timer } from '../../simulator/host/system.ts';
import { JavaStringSet } from '../../stdlib/java/hash-order.ts';
import { mutant } from '../mutants.ts';
import { ownerKind, ttlOfOwner } from '../tree/ephemeral-owner.ts';
import type { ServerContext } from './server-context.ts';

/** @returns a function that stops the clean-up */
export function startContainerCleanup(
  parts: ServerContext,
  remove: (path: string) => void,
): () => void {
  const { sys, config, logger } = parts;
  const { containerCheckIntervalMs: intervalMs, containerMaxPerMinute: perMinute } = config;

  let sweepMs = sys.clock.monotonic();
  let timer: Timer | undefined;
  const deleteNext = (left: string[]): void => {
    const path = perMinute === 0 ? undefined : left.pop();
    if (path === undefined) {
      sweepMs += intervalMs;
      timer = sys.timer(Math.max(0, sweepMs - sys.clock.monotonic()), () =>
        deleteNext(expiredPaths(parts).toReversed()),
      );
      return;
    }

    logger.info('ContainerManager', `Attempting to delete candidate container: ${path}`);
    remove(path);
    timer = sys.timer(Math.max(0, Math.trunc(60_000 / perMinute)), () => deleteNext(left));
  };

  if (intervalMs > 0) deleteNext([]);
  return () => timer?.cancel();
}

/** Returns the expired nodes, in the order in which the real server deletes them. */
function expiredPaths({ sys, config, db: { tree } }: ServerContext): readonly string[] {
  const expired = new JavaStringSet();
  for (const path of [...tree.containers, ...tree.ttls]) {
    const node = tree.get(path);
    if (node?.childCount !== 0) continue;
    const { ephemeralOwner, cversion, mtime } = node.stat;
    const isContainer = ownerKind(ephemeralOwner) === 'container';
    const lifeMs = isContainer
      ? config.containerMaxNeverUsedIntervalMs
      : Number(ttlOfOwner(ephemeralOwner));
    const isOld = lifeMs !== 0 && Math.floor(sys.clock.wall()) - mtime > lifeMs;
    if (isOld || (isContainer && cversion > 0) || mutant(sys, 'clean-up-too-soon'))
      expired.add(path);
  }

  return expired.list();
}
