/** `DatanodeManager` and `HeartbeatManager`: the registered DataNodes and their liveness. */

import type { System } from '../../../../core/plugin/index.ts';
import { DEFAULT_RACK, JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import { deadAfterMs } from '../../keys/blocks.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import type { DatanodeId } from '../../protocols/blocks.ts';
import type { DatanodeReportType } from '../../protocols/client-protocol.ts';
import type { DatanodeRegistration } from '../../protocols/datanode-protocol.ts';
import type { NamesystemLog } from '../namesystem/context.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import type { NamesystemSettings } from '../namesystem/settings.ts';
import { DatanodeDescriptor, type StorageInfo } from './block-info.ts';
import { HostLists } from './host-lists.ts';
import { LivenessReporter } from './liveness-reporter.ts';
import { checkRack } from './rack-placement.ts';
import { BlockReportLeaseManager } from './report-leases.ts';

export const NOT_INCLUDED = 'the host is not in the include-list';

/** More than the rounding errors of times in milliseconds. */
const ROUNDING_MS = 0.001;

const REPORTED: Readonly<
  Record<DatanodeReportType, (node: DatanodeDescriptor, isDead: boolean) => boolean>
> = {
  ALL: () => true,
  LIVE: (_, isDead) => !isDead,
  DEAD: (_, isDead) => isDead,
  DECOMMISSIONING: ({ adminState }) => adminState === 'Decommission in progress',
  ENTERING_MAINTENANCE: ({ adminState }) => adminState === 'Entering maintenance',
  IN_MAINTENANCE: ({ adminState }) => adminState === 'In maintenance',
};

/** Default values for a DataNode that is listed in `dfs.hosts` but has never registered. */
const UNSEEN = {
  uuid: '',
  xferPort: 9866,
  infoPort: 9864,
  ipcPort: 9867,
  softwareVersion: '',
  storage: { layoutVersion: 0, namespaceId: 0, clusterId: '', cTime: 0 },
};

export function disallowedDatanode(why: string, registration: DatanodeRegistration): JavaException {
  const text = `Datanode denied communication with namenode because ${why}: ${describeRegistration(registration)}`;
  return new JavaException(HDFS_EXCEPTION.disallowed, text);
}

export class DatanodeManager {
  readonly leases: BlockReportLeaseManager;
  private readonly liveness: LivenessReporter;
  private readonly nodes = new Map<string, DatanodeDescriptor>();
  /** Whether the cluster has ever had more than one rack. */
  hadRacks = false;
  /** How many DataNodes have been declared dead since the start. */
  expiredHeartbeats = 0;
  readonly hosts: HostLists;
  /** Grows whenever the set of nodes, or the name or address of one of them, changes. */
  registrations = 0;
  /** Each of these sets collects the nodes that may have changed, until its owner empties it. */
  readonly changedNodes: Set<DatanodeDescriptor>[] = [];

  constructor(
    private readonly sys: System,
    private readonly settings: NamesystemSettings,
    private readonly log: NamesystemLog,
  ) {
    this.leases = new BlockReportLeaseManager(
      sys.random('BlockReportLeaseManager'),
      settings.fullBlockReportLeases,
      settings.fullBlockReportLeaseMs,
    );
    this.hosts = new HostLists(sys, settings, log);
    this.liveness = new LivenessReporter(sys, this);
  }

  get(uuid: string): DatanodeDescriptor | undefined {
    return this.nodes.get(uuid);
  }

  /** Returns the storage with the id `storageIds[i]` for each known DataNode `nodes[i]`. */
  storagesOf(nodes: readonly DatanodeId[], storageIds: readonly string[]): StorageInfo[] {
    return nodes.flatMap(({ uuid }, at) => this.get(uuid)?.storage(storageIds[at]!) ?? []);
  }

  /**
   * Finds the DataNode of a registration. If another address has taken its UUID, it is unknown and must register again.
   * So two clones keep replacing each other, and neither exits.
   */
  registered(registration: DatanodeRegistration): DatanodeDescriptor | undefined {
    const node = this.nodes.get(registration.uuid);
    if (!node || isAt(node.registration, registration)) return node;

    this.log.error(
      'hdfs.StateChange',
      `BLOCK* NameSystem.getDatanode: Data node ${describeRegistration(registration)} is attempting to report storage ID ${registration.uuid}. Node ${node.name} is expected to serve this storage.`,
    );
    return undefined;
  }

  get all(): readonly DatanodeDescriptor[] {
    return [...this.nodes.values()];
  }

  get live(): readonly DatanodeDescriptor[] {
    return this.all.filter(({ alive }) => alive);
  }

  get writable(): readonly DatanodeDescriptor[] {
    return this.live.filter(({ inService }) => inService);
  }

  /** The writable nodes. `avoidWriteStale` omits stale nodes, unless most live nodes are stale. */
  get preferred(): readonly DatanodeDescriptor[] {
    const { live, writable } = this;
    if (!this.settings.avoidWriteStale) return writable;
    const stale = live.filter((node) => this.stale(node));
    return 2 * stale.length > live.length
      ? writable
      : writable.filter((node) => !stale.includes(node));
  }

  get considersLoad(): boolean {
    return this.settings.considersLoad;
  }

  stale(node: DatanodeDescriptor): boolean {
    return this.sys.clock.monotonic() - node.lastUpdateMs >= this.settings.staleIntervalMs;
  }

  /** The monotonic time before which a node that sends no heartbeat becomes neither stale nor dead, if it is not yet. */
  unchangedUntilMs(node: DatanodeDescriptor): number {
    if (this.isDead(node)) return Number.POSITIVE_INFINITY;
    const untilStaleMs = this.stale(node) ? this.expiryMs : this.settings.staleIntervalMs;
    return node.lastUpdateMs + Math.min(untilStaleMs, this.expiryMs) - ROUNDING_MS;
  }

  get racks(): number {
    return new Set(this.live.map(({ rack }) => rack)).size;
  }

  /** `verifyBlockPlacement`: how many more racks a block with these replicas needs. */
  missingRacks(replicas: readonly { readonly rack?: string }[], replication: number): number {
    if (!this.hadRacks) return 0;
    const used = new Set(replicas.map(({ rack = DEFAULT_RACK }) => rack)).size;
    return used >= this.racks ? 0 : Math.max(0, Math.min(2, replication) - used);
  }

  /** @throws DisallowedDatanodeException if a DataNode on another host had no name when it connected */
  checkHostName(registration: DatanodeRegistration, { address, hostName }: RpcCall): void {
    const isLocal = address === this.sys.host.address || address.startsWith('127.');
    if (!this.settings.needsHostNames || hostName !== address || isLocal) return;
    const why = `hostname cannot be resolved (ip=${address}, hostname=${hostName})`;
    this.log.warn('blockmanagement.DatanodeManager', `Unresolved datanode registration: ${why}`);
    throw disallowedDatanode(why, registration);
  }

  /**
   * Returns the registered node, the old nodes that it replaces, and whether the cluster just became multi-rack.
   * @throws DisallowedDatanodeException, InvalidTopologyException
   */
  register(
    registration: DatanodeRegistration,
    rack = DEFAULT_RACK,
  ): {
    readonly node: DatanodeDescriptor;
    readonly replaced: readonly DatanodeDescriptor[];
    readonly isFirstOfSecondRack: boolean;
  } {
    if (!this.hosts.allows(registration)) throw disallowedDatanode(NOT_INCLUDED, registration);

    this.log.info(
      'hdfs.StateChange',
      `BLOCK* registerDatanode: from ${describeRegistration(registration)} storage ${registration.uuid}`,
    );

    const name = xferAddress(registration);
    const replaced = this.all.filter(
      (node) => isAt(node.registration, registration) && node.uuid !== registration.uuid,
    );

    for (const old of replaced) {
      this.log.info('hdfs.StateChange', `BLOCK* registerDatanode: ${old.name}`);
      this.nodes.delete(old.uuid);
      this.liveness.remove(old);
      this.registrations++;
    }
    checkRack(rack, name, this.live, this.log);

    const known = this.nodes.get(registration.uuid);
    if (known?.name !== name || known.registration.hostName !== registration.hostName)
      this.registrations++;

    const node = known ?? new DatanodeDescriptor(registration);
    node.onChange ??= () => {
      for (const changed of this.changedNodes) changed.add(node);
      if (this.nodes.get(node.uuid) === node) this.liveness.update(node);
    };
    this.nodes.set(registration.uuid, node);
    if (!node.alive) this.log.info('net.NetworkTopology', `Adding a new node: ${rack}/${name}`);

    if (!known) {
      const text = `Registered DN ${node.uuid} (${name}).`;
      this.log.info('blockmanagement.BlockReportLeaseManager', text);
    }

    node.rack = rack;
    node.registration = registration;
    node.alive = true;
    node.disallowed = false;
    node.lastUpdateMs = this.sys.clock.monotonic();
    node.lastUpdateWall = this.sys.clock.wall();
    node.markStale();
    for (const storage of node.storages.values()) storage.reports = 0;
    node.onChange?.();

    const isFirstOfSecondRack = !this.hadRacks && this.racks > 1;
    this.hadRacks ||= isFirstOfSecondRack;
    return { node, replaced, isFirstOfSecondRack };
  }

  get expiryMs(): number {
    return deadAfterMs(this.settings.heartbeatRecheckMs, this.settings.heartbeatIntervalMs);
  }

  /** Reports go by the last heartbeat, and do not wait for the periodic check that removes the node. */
  isDead({ alive, lastUpdateMs }: DatanodeDescriptor): boolean {
    return !alive || lastUpdateMs < this.sys.clock.monotonic() - this.expiryMs;
  }

  /** Marks nodes without recent heartbeats as dead and returns them. */
  takeDead(): readonly DatanodeDescriptor[] {
    const dead = this.live.filter((node) => this.isDead(node));
    this.expiredHeartbeats += dead.length;
    for (const node of dead) {
      this.sys.ranOut('dfs.namenode.heartbeat.recheck-interval', this.settings.heartbeatRecheckMs);
      this.log.info(
        'hdfs.StateChange',
        `BLOCK* removeDeadDatanode: lost heartbeat from ${node.name}, removeBlocksFromBlockMap ${!node.isMaintained}`,
      );
      this.retire(node);
    }
    return dead;
  }

  /** Marks a node as dead. It must register again before its reports are accepted. */
  retire(node: DatanodeDescriptor): void {
    node.alive = false;
    node.clearQueues();
    this.leases.release(node);
    this.log.info('net.NetworkTopology', `Removing a node: ${node.path}`);
  }

  /** Marks all storages as stale after a failover, as the old active may have ordered deletions not yet reported. */
  markAllStale(): void {
    this.log.info('blockmanagement.DatanodeManager', 'Marking all datanodes as stale');
    for (const node of this.nodes.values()) node.markStale();
  }

  clearQueues(): void {
    for (const node of this.nodes.values()) node.clearQueues();
  }

  /** Lists the DataNodes that `dfs.hosts` allows. A listed host that never registered counts as dead. */
  report(type: DatanodeReportType): readonly DatanodeDescriptor[] {
    const { all, hosts } = this;
    const absent = hosts.absentFrom(all.map(({ registration }) => registration)).map((entry) => {
      const { name: hostName, address, port: xferPort = UNSEEN.xferPort } = entry;
      const node = new DatanodeDescriptor({ ...UNSEEN, hostName, address, xferPort });
      if (hosts.excludes(node.registration)) node.adminState = 'Decommissioned';
      return node;
    });
    const listed = all.filter(({ registration }) => hosts.allows(registration));
    return [...listed, ...absent].filter((node) => REPORTED[type](node, this.isDead(node)));
  }
}

function isAt(node: DatanodeId, { address, xferPort }: DatanodeId): boolean {
  return node.address === address && node.xferPort === xferPort;
}

/** `DatanodeRegistration.toString` */
export function describeRegistration(registration: DatanodeRegistration): string {
  const { address, xferPort, uuid, infoPort, ipcPort, storage } = registration;
  const { layoutVersion, clusterId, namespaceId, cTime } = storage;
  return `DatanodeRegistration(${address}:${xferPort}, datanodeUuid=${uuid}, infoPort=${infoPort}, infoSecurePort=0, ipcPort=${ipcPort}, storageInfo=lv=${layoutVersion};cid=${clusterId};nsid=${namespaceId};c=${cTime})`;
}
