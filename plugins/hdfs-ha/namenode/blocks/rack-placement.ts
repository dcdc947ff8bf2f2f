/**
 * `BlockPlacementPolicyDefault` for several racks: the first replica is on the writer's own DataNode, the
 * second in another rack, and the third in the same rack as the second.
 */

import type { Random } from '../../../../core/plugin/index.ts';
import { illegalArgument } from '../../../../core/stdlib/java/index.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import type { NamesystemLog } from '../namesystem/context.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import type { DatanodeDescriptor } from './block-info.ts';
import type { WantedStorages } from './wanted-storages.ts';

export interface RackRequest {
  readonly wanted: WantedStorages;
  /** DataNodes that have a replica already. Empty for a new block. */
  readonly chosen: readonly DatanodeDescriptor[];
  /** The DataNode on the host of the writer. */
  readonly local: DatanodeDescriptor | undefined;
  readonly all: readonly DatanodeDescriptor[];
}

type Scope = (node: DatanodeDescriptor) => boolean;

/** Chooses targets among the `good` DataNodes, and returns them in pipeline order. */
export function chooseInRacks(
  good: readonly DatanodeDescriptor[],
  random: Random,
  { wanted, chosen, local, all }: RackRequest,
): DatanodeDescriptor[] {
  const total = Math.min(all.length, chosen.length + wanted.types.length);
  const rackLimit = maxPerRack(total, new Set(all.map(({ rack }) => rack)).size);
  const results = [...chosen];

  const free = (scope: Scope) =>
    good.filter(
      (node) =>
        scope(node) &&
        wanted.has(node) &&
        !results.includes(node) &&
        results.filter(({ rack }) => rack === node.rack).length < rackLimit,
    );

  while (results.length < total) {
    const scopes = scopesFor(results, chosen.length === 0, local);
    const nodes = scopes.map(free).find(({ length }) => length > 0);
    if (!nodes) break;
    const node = random.pick(nodes);
    wanted.take(node);
    results.push(node);
  }

  return pipeline(results.slice(chosen.length), local);
}

/** `BlockPlacementPolicyRackFaultTolerant`: spreads a block group evenly, so that a rack failure loses the least. */
export function spreadOverRacks(
  good: readonly DatanodeDescriptor[],
  random: Random,
  { wanted, chosen, local }: Omit<RackRequest, 'all'>,
): void {
  const results = [...chosen];
  const load = ({ rack }: DatanodeDescriptor) =>
    results.filter((result) => result.rack === rack).length;
  for (;;) {
    const free = good.filter((node) => wanted.has(node) && !results.includes(node));
    if (free.length === 0) return;
    const least = Math.min(...free.map(load));
    const nodes = free.filter((node) => load(node) === least);
    const node = nodes.find((descriptor) => descriptor === local) ?? random.pick(nodes);
    wanted.take(node);
    results.push(node);
  }
}

/** How many replicas of a block one rack may have. */
function maxPerRack(replicas: number, racks: number): number {
  if (replicas <= 1) return 1;
  const rackLimit = Math.floor((replicas - 1) / racks) + 2;
  return rackLimit === replicas ? rackLimit - 1 : rackLimit;
}

/** `chooseTargetInOrder`: returns node filters for placing the next replica, in order of preference. */
function scopesFor(
  results: readonly DatanodeDescriptor[],
  isNew: boolean,
  local: DatanodeDescriptor | undefined,
): readonly Scope[] {
  const anywhere: Scope = () => true;

  const beside =
    (descriptor: DatanodeDescriptor | undefined): Scope =>
    ({ rack }) =>
      rack === descriptor?.rack;

  const [first, second] = results;
  if (!first) return [(node) => node === local, beside(local), anywhere];

  const elsewhere: readonly Scope[] = [({ rack }) => rack !== first.rack, beside(first)];
  if (!second) return elsewhere;
  if (results.length > 2) return [anywhere];
  if (first.rack === second.rack) return elsewhere;

  const mate = isNew ? second : (local ?? first);
  return [beside(mate), beside(results.find((node) => node !== mate)), anywhere];
}

/** Orders the nodes so that each sends to the nearest remaining one. */
function pipeline(nodes: readonly DatanodeDescriptor[], sender = nodes[0]): DatanodeDescriptor[] {
  const [next] = nodes.toSorted((a, b) => distance(sender, a) - distance(sender, b));
  if (!next) return [];
  const rest = nodes.filter((node) => node !== next);
  return [next, ...pipeline(rest, next)];
}

function distance(a: DatanodeDescriptor | undefined, b: DatanodeDescriptor): number {
  if (a === b) return 0;
  return a?.rack === b.rack ? 2 : 4;
}

/** `NetworkTopology.add`: checks that all rack names have the same depth. */
export function checkRack(
  rack: string,
  name: string,
  live: readonly DatanodeDescriptor[],
  log: NamesystemLog,
): void {
  if (!rack.startsWith('/')) {
    throw illegalArgument(`Network Location path does not start with /: ${rack}`);
  }

  const depth = rack.split('/').length;
  // All live nodes have passed this check, so the first stands for the others.
  if (!live[0] || live[0].rack.split('/').length === depth) return;

  const racks = new Set(live.map((node) => node.rack)).size;
  const leaves = live.map(({ path }) => `${path}\n`).join('');
  log.error(
    'net.NetworkTopology',
    `Error: can't add leaf node ${rack}/${name} at depth ${depth} to topology:Number of racks: ${racks}\nExpected number of leaves:${live.length}\n${leaves}\n`,
  );

  throw new JavaException(
    HDFS_EXCEPTION.invalidTopology,
    `Failed to add ${rack}/${name}: You cannot have a rack and a non-rack node at the same level of the network topology.`,
  );
}
