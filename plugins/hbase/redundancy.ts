/**
 * HBase's part of `cluster: redundant`: no region is in transition, a second RegionServer can take regions, and the files
 * from which it would recover them exist. HDFS's part covers the blocks of those files.
 */

import type { CheckWorld, RedundancyDefinition } from '../../core/plugin/index.ts';
import { msg, type Text } from '../../core/plugin/internal.ts';
import {
  describeFlaw,
  type FurtherAnswerOf,
  lastWorker,
  redundantUnless,
  touchesFolder,
} from '../zookeeper/api.ts';
import { OpenRegions } from './measures/open-regions.ts';
import type { NeededFile } from './regionserver/files-view.ts';

const SERVER = 'HRegionServer';
/** The events beside which a command's deletions are recorded. */
const DELETION_KINDS = ['process/exited', 'terminal/waits'];

export const redundancy: RedundancyDefinition = {
  kinds: [...OpenRegions.kinds, ...DELETION_KINDS],
  asksFurther(world) {
    const roots = rootsInDoubt(world);
    if (roots.length === 0) return [];

    const argument = JSON.stringify({ roots, user: accountOf(world) });
    return [
      ...world.processes(SERVER).map((daemon) => ({ daemon, view: 'files', argument: '' })),
      ...activeNameNodes(world).map((daemon) => ({ daemon, view: 'file-lengths', argument })),
    ];
  },
  check(world, _answerOf, furtherAnswerOf = () => null) {
    const regions = OpenRegions.of(world);
    const [table] = regions.tablesNotServedBy(world.processes(SERVER));
    if (!table)
      return redundantUnless(lastWorker(SERVER, world) ?? fileProblem(world, furtherAnswerOf));

    const why = msg`[hbase-region-in-transition] a region of ${table} is in transition`;
    return { ...redundantUnless(why), isRoutine: regions.isMoving('all', world) };
  },
};

/** Undefined if HBase has no account of its own. */
function accountOf({ cluster, roles }: CheckWorld): string | undefined {
  return cluster.hosts[0]?.hasServiceAccounts && roles.get(SERVER)?.account;
}

/**
 * The paths of the root directories in which a command has removed, moved or replaced something. A change of permissions
 * leaves no such record, so all are in doubt if HBase has an account that can be locked out. The same holds after a
 * change through WebHDFS.
 */
function rootsInDoubt(world: CheckWorld): string[] {
  const openings = world.eventsOfRun('hbase/region-opened');
  // Formatting HDFS deletes everything too, but before HBase has any files.
  const sinceUs = openings[0]?.time ?? Number.POSITIVE_INFINITY;
  const deletions = DELETION_KINDS.flatMap((kind) => world.eventsOfRun(kind)).flatMap(
    ({ host, time, deletion }) => (deletion && time > sinceUs ? { ...deletion, host } : []),
  );
  const areAllInDoubt =
    accountOf(world) !== undefined ||
    world.processes('NameNode').some(({ published }) => published.hasUnreportedDeletions);

  const roots = openings.flatMap(({ data }) => data.root ?? []);
  return [...new Set(roots.map(String))].filter(
    (root) => areAllInDoubt || deletions.some((one) => touchesFolder(one, root)),
  );
}

function activeNameNodes(world: CheckWorld) {
  return world.processes('NameNode').filter(({ state }) => state === 'active');
}

/** A server names a file only after creating it, and drops it before archiving it, so its own work leaves no gap. */
function fileProblem(world: CheckWorld, answerOf: FurtherAnswerOf): Text | undefined {
  const listings = activeNameNodes(world).flatMap(
    (nameNode) => answerOf(nameNode, 'file-lengths') ?? [],
  );
  if (listings.length === 0) return undefined;

  const stored: Record<string, number> = Object.assign({}, ...listings);
  const roots = rootsInDoubt(world);
  const isLost = ({ paths, bytes }: NeededFile) =>
    roots.some((root) => paths[0]!.startsWith(`${root}/`)) &&
    paths.every((path) => (stored[path] ?? -1) < bytes);

  for (const server of world.processes(SERVER)) {
    const needed = (answerOf(server, 'files') ?? []) as readonly NeededFile[];
    const [path] = needed.find(isLost)?.paths ?? [];
    if (path === undefined) continue;

    const flaw = describeFlaw({ path, flaw: path in stored ? 'unreadable' : 'missing' });
    return msg`[hbase-file-lost] the RegionServer on ${server.host} serves its regions, but no other could recover them: ${flaw}`;
  }
  return undefined;
}
