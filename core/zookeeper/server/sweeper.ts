/**
 * Deletes childless nodes whose time is over: a container that has had children, or has had none for
 * `maxNeverUsedIntervalMs`, and a node whose data is older than its time to live.
 *
 * Sweeps begin at a fixed rate. Their deletions are spread, `maxPerMinute` at most. A node that has
 * a child again by its turn is kept, because the deletion fails.
 */

import { JavaStringSet } from '../../java/hash-order.ts';
import type { Timer } from '../../machine/system.ts';
import { mutant } from '../mutants.ts';
import { ownerKind, ttlOf } from '../tree/ephemeral-owner.ts';
import type { ServerParts } from './server-parts.ts';

/** @returns a function that stops it */
export function startSweeping(parts: ServerParts, remove: (path: string) => void): () => void {
  const { sys, config, logger } = parts;
  const { containerCheckIntervalMs: intervalMs, containerMaxPerMinute: perMinute } = config;
  let sweepMs = sys.clock.monotonic();
  let timer: Timer | undefined;
  const work = (left: string[]): void => {
    const path = perMinute === 0 ? undefined : left.pop();
    if (path === undefined) {
      sweepMs += intervalMs;
      timer = sys.timer(Math.max(0, sweepMs - sys.clock.monotonic()), () =>
        work(spentPaths(parts).toReversed()),
      );
      return;
    }
    logger.info('ContainerManager', `Attempting to delete candidate container: ${path}`);
    remove(path);
    timer = sys.timer(Math.max(0, Math.trunc(60_000 / perMinute)), () => work(left));
  };
  if (intervalMs > 0) work([]);
  return () => timer?.cancel();
}

/** In the order in which the real server deletes them. */
function spentPaths({ sys, config, db: { tree } }: ServerParts): readonly string[] {
  const spent = new JavaStringSet();
  for (const path of [...tree.containers, ...tree.ttls]) {
    const node = tree.get(path);
    if (node?.childCount !== 0) continue;
    const { ephemeralOwner, cversion, mtime } = node.stat;
    const isContainer = ownerKind(ephemeralOwner) === 'container';
    const lifeMs = isContainer
      ? config.containerMaxNeverUsedIntervalMs
      : Number(ttlOf(ephemeralOwner));
    const isOld = lifeMs !== 0 && Math.floor(sys.clock.wall()) - mtime > lifeMs;
    if (isOld || (isContainer && cversion > 0) || mutant(sys, 'clean-up-too-soon')) spent.add(path);
  }
  return spent.list();
}
