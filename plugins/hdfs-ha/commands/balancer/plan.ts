/** `Balancer.init` and `chooseStorageGroups`: which DataNodes give how many bytes to which others. */

import { doubleText } from '../../../../core/java/index.ts';
import type { Configuration, Logger } from '../../../hadoop-common/door.ts';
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

type Groups = readonly StorageGroup[];

/** The storages of one type on a DataNode. */
interface Usage {
  readonly datanode: DatanodeInfo;
  readonly type: StorageType;
  readonly capacity: number;
  readonly used: number;
  /** On storages with room for a block. */
  readonly free: number;
}

export class MovePlan {
  /** All DataNodes that take part, by {@link groupKey}. */
  readonly groups = new Map<string, StorageGroup>();
  readonly sources = new Set<StorageGroup>();
  readonly targets = new Set<StorageGroup>();
  /** What must move until the cluster is balanced. */
  readonly bytesLeftToMove: number;
  private readonly overUtilized: StorageGroup[] = [];
  private readonly aboveAverage: StorageGroup[] = [];
  private readonly belowAverage: StorageGroup[] = [];
  private readonly underUtilized: StorageGroup[] = [];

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
    let [overloaded, underloaded] = [0, 0];
    for (const node of nodes) {
      const { type } = node;
      const average = averages.get(type)!;
      const own = utilization([node]);
      if (own >= average && sources.size > 0 && !isAmong(sources, node.datanode)) {
        const name = `DDatanode:${xferAddress(node.datanode)}[${type}]`;
        const level = `utilization=${doubleText(own)} >= average=${doubleText(average)}`;
        this.say(`${name} has ${level} but it is not specified as a source; skipping it.`);
        continue;
      }
      const apart = Math.abs(own - average);
      const bytesOf = (percent: number) => Math.trunc((percent * node.capacity) / 100);
      const isSource = own > average;
      const room = isSource ? maxBytes : Math.min(maxBytes, node.free);
      const group = new StorageGroup(node.datanode, Math.min(room, bytesOf(apart)), type);
      this.groups.set(groupKey(node.datanode.uuid, type), group);
      if (apart <= threshold) (isSource ? this.aboveAverage : this.belowAverage).push(group);
      else {
        (isSource ? this.overUtilized : this.underUtilized).push(group);
        if (isSource) overloaded += bytesOf(apart - threshold);
        else underloaded += bytesOf(apart - threshold);
      }
    }
    this.bytesLeftToMove = Math.max(overloaded, underloaded);
    this.say(`${this.overUtilized.length} over-utilized: [${this.overUtilized.join(', ')}]`);
    this.say(`${this.underUtilized.length} underutilized: [${this.underUtilized.join(', ')}]`);
  }

  /** `chooseStorageGroups`: pairs in the same rack come first. @returns the bytes to move */
  choose(): number {
    this.pairAll('SAME_RACK', (one, other) => one.rack === other.rack);
    this.pairAll('ANY_OTHER', (one, other) => one !== other);
    return sum([...this.sources].map(({ scheduledBytes }) => scheduledBytes));
  }

  private pairAll(name: string, matches: (a: StorageGroup, b: StorageGroup) => boolean): void {
    const pair = (what: string, groups: Groups, candidates: Groups) => {
      this.say(`chooseStorageGroups for ${name}: ${what}`);
      for (const group of groups) {
        for (const other of candidates) {
          if (group.availableBytes <= 0) break;
          const isFit = other.type === group.type && matches(other, group);
          if (other.availableBytes > 0 && isFit) this.schedule(group, other);
        }
      }
    };
    pair('overUtilized => underUtilized', this.overUtilized, this.underUtilized);
    pair('overUtilized => belowAvgUtilized', this.overUtilized, this.belowAverage);
    pair('underUtilized => aboveAvgUtilized', this.underUtilized, this.aboveAverage);
  }

  /** `matchSourceWithTargetToMove` */
  private schedule(group: StorageGroup, other: StorageGroup): void {
    const isSource = this.overUtilized.includes(group);
    const [source, target] = isSource ? [group, other] : [other, group];
    const bytes = Math.min(source.availableBytes, target.availableBytes);
    source.tasks.push({ target, bytes });
    source.scheduledBytes += bytes;
    target.scheduledBytes += bytes;
    this.sources.add(source);
    this.targets.add(target);
    this.say(`Decided to move ${byteDesc(bytes)} bytes from ${source} to ${target}`);
  }

  private say(text: string): void {
    this.log.info(BALANCER_LOG, text);
  }
}

/** `Util.isIn`: hosts are given by name or address, with or without the port for data transfer. */
export function isAmong(
  hosts: ReadonlySet<string>,
  { hostName, address, xferPort }: DatanodeInfo,
): boolean {
  return [hostName, address].some((host) => hosts.has(host) || hosts.has(`${host}:${xferPort}`));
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

/** In percent. */
function utilization(usages: readonly Usage[]): number {
  return (sum(usages.map(({ used }) => used)) * 100) / sum(usages.map(({ capacity }) => capacity));
}
