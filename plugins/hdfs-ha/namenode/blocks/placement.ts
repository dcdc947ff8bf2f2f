/** `BlockPlacementPolicyDefault`: chooses storages for replicas by locality to the writer and by storage type. */

import type { Random } from '../../../../core/plugin/index.ts';
import {
  HOT,
  missingTypes,
  type StoragePolicy,
  type StorageType,
} from '../../protocols/storage-policy.ts';
import type { DatanodeDescriptor, StorageInfo } from './block-info.ts';
import { chooseInRacks, spreadOverRacks } from './rack-placement.ts';
import { WantedStorages } from './wanted-storages.ts';

/** `dfs.namenode.redundancy.considerLoad.factor` */
const LOAD_FACTOR = 2;

export interface PlacementRequest {
  readonly replicas: number;
  /** Address of the writing host in dotted-quad form. */
  readonly writer: string;
  /** Uuids of excluded DataNodes. */
  readonly excluded: ReadonlySet<string>;
  /** Storages that have a replica or take part in writing it. */
  readonly chosen: readonly StorageInfo[];
  readonly blockSize: number;
  /** The storage policy of the file. */
  readonly policy?: StoragePolicy;
  /** False for re-replication, for which storage policies have different fallbacks. */
  readonly isNewBlock?: boolean;
  /** Set for erasure coding only: the DataNodes that have other internal blocks of the group. */
  readonly siblings?: readonly DatanodeDescriptor[];
}

interface Candidates {
  readonly writable: readonly DatanodeDescriptor[];
  readonly preferred: readonly DatanodeDescriptor[];
  /** Default: true. */
  readonly considersLoad?: boolean;
}

/** Chooses storages for new replicas; returns fewer if not enough are available. */
export function chooseTargets(
  { writable, preferred, considersLoad = true }: Candidates,
  random: Random,
  request: PlacementRequest,
): StorageInfo[] {
  // The average load includes stale DataNodes, with the load from their last heartbeat.
  const load = writable.reduce((sum, { xceivers }) => sum + xceivers, 0);
  const maxLoad = considersLoad ? (LOAD_FACTOR * load) / Math.max(1, writable.length) : Infinity;
  const first = chooseAmong(preferred, random, request, maxLoad);
  const replicas = request.replicas - first.length;
  if (replicas <= 0 || preferred.length === writable.length) return first;

  // Falls back to stale DataNodes rather than return too few targets, although the writer may then stall.
  const chosen = [...request.chosen, ...first];
  const rest = chooseAmong(writable, random, { ...request, replicas, chosen }, maxLoad);
  return [...first, ...rest];
}

/** Uses the DataNodes at the `favored` addresses first, in that order and whatever their load. */
export function chooseFavoredTargets(
  candidates: Candidates,
  random: Random,
  request: PlacementRequest,
  favored: readonly string[],
): StorageInfo[] {
  const chosen: StorageInfo[] = [];
  for (const address of favored.slice(0, request.replicas)) {
    const nodes = candidates.preferred.filter((node) => node.registration.address === address);
    chosen.push(...chooseAmong(nodes, random, { ...request, replicas: 1, chosen }, Infinity));
  }

  const replicas = request.replicas - chosen.length;
  if (replicas === 0) return chosen;
  return [...chosen, ...chooseTargets(candidates, random, { ...request, replicas, chosen })];
}

function chooseAmong(
  nodes: readonly DatanodeDescriptor[],
  random: Random,
  request: PlacementRequest,
  maxLoad: number,
): StorageInfo[] {
  const { replicas, policy = HOT, blockSize, chosen, isNewBlock = true } = request;
  const unavailable = new Set<StorageType>();
  const targets: StorageInfo[] = [];
  for (;;) {
    const existing = [...chosen, ...targets].map(({ type }) => type);
    const total = chosen.length + replicas;
    const types = missingTypes(policy, total, existing, unavailable, isNewBlock);
    const wanted = new WantedStorages(types.slice(0, replicas - targets.length), blockSize);
    chooseNodes(nodes, random, { ...request, chosen: [...chosen, ...targets] }, wanted, maxLoad);
    targets.push(...wanted.found);
    if (targets.length >= replicas || wanted.types.every((type) => unavailable.has(type))) {
      return targets;
    }
    for (const type of wanted.types) unavailable.add(type);
  }
}

function chooseNodes(
  nodes: readonly DatanodeDescriptor[],
  random: Random,
  { writer, excluded, chosen, siblings }: PlacementRequest,
  wanted: WantedStorages,
  maxLoad: number,
): void {
  const isChosen = (node: DatanodeDescriptor) => chosen.some((storage) => storage.node === node);
  const isLocal = ({ registration }: DatanodeDescriptor) => registration.address === writer;
  const good = nodes.filter(
    (node) =>
      !excluded.has(node.uuid) &&
      !isChosen(node) &&
      wanted.has(node) &&
      (isLocal(node) || node.xceivers <= maxLoad),
  );
  if (good.length === 0) return;
  if (nodes.some(({ rack }) => rack !== nodes[0]?.rack)) {
    const local = nodes.find(isLocal);
    const already = chosen.map(({ node }) => node);
    if (siblings) {
      spreadOverRacks(good, random, { wanted, chosen: [...siblings, ...already], local });
      return;
    }
    const order = chooseInRacks(good, random, { wanted, chosen: already, local, all: nodes });
    wanted.found.sort((a, b) => order.indexOf(a.node) - order.indexOf(b.node));
    return;
  }

  const local = good.filter(isLocal).slice(0, 1);
  const others = random.shuffle(good.filter((node) => !local.includes(node)));
  for (const node of [...local, ...others]) wanted.take(node);
}

/** `chooseReplicaToDelete`: picks the hinted DataNode or else the fullest, while keeping the block in two racks. */
export function chooseReplicaToDelete(
  candidates: readonly DatanodeDescriptor[],
  hint: DatanodeDescriptor | undefined,
  added?: DatanodeDescriptor,
): DatanodeDescriptor {
  const racks = new Set(candidates.map(({ rack }) => rack));
  const isShared = ({ rack }: DatanodeDescriptor) =>
    candidates.filter((other) => other.rack === rack).length > 1;
  const keepsRacks = (node: DatanodeDescriptor) =>
    isShared(node) || (added !== undefined && !isShared(added));
  if (hint && candidates.includes(hint) && keepsRacks(hint)) return hint;

  const spare = racks.size === 2 ? candidates.filter(isShared) : [];
  return (spare.length > 0 ? spare : candidates).reduce((worst, node) =>
    share(node) < share(worst) ? node : worst,
  );
}

function share(node: DatanodeDescriptor): number {
  return node.capacity === 0 ? 0 : node.remaining / node.capacity;
}
