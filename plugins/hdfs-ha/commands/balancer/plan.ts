/**
 * Plans how many bytes move from which DataNode to which. A DataNode is over- or underutilized if it
 * differs from the average by more than the threshold. Each source-target pair needs at least one such
 * DataNode. Pairs within a rack come first, and among those, pairs in which both are beyond the threshold.
 */

import { doubleText } from '../../../../core/stdlib/java/index.ts';
import type { Configuration, Logger } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import type { DatanodeInfo, StorageReport } from '../../protocols/blocks.ts';
import { STORAGE_TYPES, type StorageType } from '../../protocols/storage-policy.ts';
import { BALANCER_LOG, byteDesc } from './format.ts';
import type { BalancerParameters } from './parameters.ts';
import { groupKey, StorageGroup } from './storage-group.ts';

/** `DatanodeStorageReport` */
export interface DatanodeReport {
  readonly datanode: DatanodeInfo;
  readonly storages: readonly StorageReport[];
}

interface RatedGroup {
  readonly group: StorageGroup;
  /** The utilization class, named as in the balancer's log. */
  readonly level: 'overUtilized' | 'aboveAvgUtilized' | 'belowAvgUtilized' | 'underUtilized';
  /** The bytes by which the storage group is beyond the threshold. */
  readonly excessBytes: number;
}

const PAIRS = [
  ['overUtilized', 'underUtilized'],
  ['overUtilized', 'belowAvgUtilized'],
  ['underUtilized', 'aboveAvgUtilized'],
] as const;

/** The storages of one type on a DataNode. */
interface Usage {
  readonly datanode: DatanodeInfo;
  readonly type: StorageType;
  readonly capacity: number;
  readonly used: number;
  /** The free bytes of those storages that have room for a block. */
  readonly free: number;
}

export class MovePlan {
  /** All DataNodes that take part, by {@link groupKey}. */
  readonly groups = new Map<string, StorageGroup>();
  readonly sources = new Set<StorageGroup>();
  readonly targets = new Set<StorageGroup>();
  /** The bytes that must move until the cluster is balanced. */
  readonly bytesLeftToMove: number;
  private readonly rated: RatedGroup[] = [];

  constructor(
    private readonly log: Logger,
    conf: Configuration,
    parameters: BalancerParameters,
    reports: readonly DatanodeReport[],
  ) {
    const { threshold, sources } = parameters;
    const maxBytes = conf.read(hdfsKeys['dfs.balancer.max-size-to-move']);
    const nodes = usageByType(reports, parameters, conf.read(hdfsKeys['dfs.blocksize']));
    const averages = new Map(
      STORAGE_TYPES.map((type) => [type, utilization(nodes.filter((node) => node.type === type))]),
    );

    for (const node of nodes) {
      const average = averages.get(node.type)!;
      const mayBeSource = sources.size === 0 || isDataNodeListed(sources, node.datanode);
      if (!mayBeSource && utilization([node]) >= average) {
        this.logSkipped(node, average);
        continue;
      }

      const rated = rate(node, average, threshold, maxBytes);
      this.groups.set(groupKey(node.datanode.uuid, node.type), rated.group);
      this.rated.push(rated);
    }

    this.logGroups('over-utilized', 'overUtilized');
    this.logGroups('underutilized', 'underUtilized');
    this.bytesLeftToMove = Math.max(
      this.excessBytesAt('overUtilized'),
      this.excessBytesAt('underUtilized'),
    );
  }

  /** Pairs sources with targets, and returns the total number of bytes to move. */
  choose(): number {
    for (const scope of ['SAME_RACK', 'ANY_OTHER']) {
      for (const [seeker, partner] of PAIRS) {
        this.say(`chooseStorageGroups for ${scope}: ${seeker} => ${partner}`);
        const pairs = this.at(seeker).flatMap((standing) =>
          this.at(partner).map((other) => [standing.group, other.group] as const),
        );
        for (const [group, other] of pairs) {
          if (group.type !== other.type || (scope === 'SAME_RACK' && group.rack !== other.rack))
            continue;
          if (seeker === 'overUtilized') this.schedule(group, other);
          else this.schedule(other, group);
        }
      }
    }

    return sum([...this.sources].map(({ scheduledBytes }) => scheduledBytes));
  }

  private at(level: RatedGroup['level']): readonly RatedGroup[] {
    return this.rated.filter((standing) => standing.level === level);
  }

  private schedule(source: StorageGroup, target: StorageGroup): void {
    const bytes = Math.min(source.availableBytes, target.availableBytes);
    if (bytes <= 0) return;
    source.tasks.push({ target, bytes });
    source.scheduledBytes += bytes;
    target.scheduledBytes += bytes;
    this.sources.add(source);
    this.targets.add(target);
    this.say(`Decided to move ${byteDesc(bytes)} bytes from ${source} to ${target}`);
  }

  private excessBytesAt(level: RatedGroup['level']): number {
    return sum(this.at(level).map(({ excessBytes }) => excessBytes));
  }

  private logSkipped(node: Usage, average: number): void {
    const name = `DDatanode:${xferAddress(node.datanode)}[${node.type}]`;
    const level = `utilization=${doubleText(utilization([node]))} >= average=${doubleText(average)}`;
    this.say(`${name} has ${level} but it is not specified as a source; skipping it.`);
  }

  private logGroups(title: string, level: RatedGroup['level']): void {
    const groups = this.at(level).map(({ group }) => group);
    this.say(`${groups.length} ${title}: [${groups.join(', ')}]`);
  }

  private say(text: string): void {
    this.log.info(BALANCER_LOG, text);
  }
}

/** `Util.isIn`: whether `hosts` lists the DataNode by name or address, with or without its data transfer port. */
export function isDataNodeListed(
  hosts: ReadonlySet<string>,
  { hostName, address, xferPort }: DatanodeInfo,
): boolean {
  return [hostName, address].some((host) => hosts.has(host) || hosts.has(`${host}:${xferPort}`));
}

/** `average` and `threshold` are in percent. A node gives or takes what brings it to the average, up to `maxBytes`. */
function rate(node: Usage, average: number, threshold: number, maxBytes: number): RatedGroup {
  const deviation = utilization([node]) - average;
  const distance = Math.abs(deviation);
  const limitBytes = deviation > 0 ? maxBytes : Math.min(maxBytes, node.free);
  const bytesOf = (percent: number) => Math.trunc((percent * node.capacity) / 100);

  return {
    group: new StorageGroup(node.datanode, Math.min(limitBytes, bytesOf(distance)), node.type),
    level: levelOf(deviation, threshold),
    excessBytes: bytesOf(distance - threshold),
  };
}

function levelOf(deviation: number, threshold: number): RatedGroup['level'] {
  if (deviation > threshold) return 'overUtilized';
  if (deviation > 0) return 'aboveAvgUtilized';
  if (deviation < -threshold) return 'underUtilized';
  return 'belowAvgUtilized';
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function usageByType(
  reports: readonly DatanodeReport[],
  { policy }: BalancerParameters,
  blockSize: number,
): readonly Usage[] {
  const usedIn = ({ dfsUsed, blockPoolUsed }: StorageReport) =>
    policy === 'Pool' ? blockPoolUsed : dfsUsed;

  return reports.flatMap(({ datanode, storages }) =>
    STORAGE_TYPES.flatMap((type) => {
      const own = storages.filter((storage) => (storage.type ?? 'DISK') === type);
      const capacity = sum(own.map((storage) => storage.capacity));
      const free = own.map(({ remaining }) => (remaining >= blockSize ? remaining : 0));
      return capacity === 0
        ? []
        : { datanode, type, capacity, used: sum(own.map(usedIn)), free: sum(free) };
    }),
  );
}

/** The used space as a percentage of the capacity. */
function utilization(usages: readonly Usage[]): number {
  return (sum(usages.map(({ used }) => used)) * 100) / sum(usages.map(({ capacity }) => capacity));
}
