/**
 * `DatanodeAdminManager`: gives each DataNode the state that the lists of hosts ask for, and monitors
 * decommissioning and maintenance. Each NameNode does so on its own, also as a standby, and keeps the states only in memory.
 */

import { ADMIN_STATES } from '../../protocols/blocks.ts';
import { traceOf } from '../../trace.ts';
import type { BlockInfo, DatanodeDescriptor } from './block-info.ts';
import type { BlockManagerContext } from './block-manager-context.ts';
import type { Redundancy } from './redundancy.ts';

const LOGGER = 'blockmanagement.DatanodeAdminManager';
const HEARTBEATS = 'blockmanagement.HeartbeatManager';
const MONITOR = 'blockmanagement.DatanodeAdminDefaultMonitor';
const BLOCK_MANAGER = 'blockmanagement.BlockManager';
const DEAD_BUT_SAFE =
  'there are no low redundancy blocks or blocks pending reconstruction. Safe to decommission or put in maintenance.';
const DEAD_AND_UNSAFE =
  'Cannot be safely decommissioned or be in maintenance since there is risk of reduced data durability or data loss. Either restart the failed node or force decommissioning or maintenance by removing, calling refreshNodes, then re-adding to the excludes or host config files.';

interface Blocks extends BlockManagerContext {
  readonly redundancy: Redundancy;
  removeNode(node: DatanodeDescriptor): void;
}

export class DatanodeAdmin {
  /** The blocks that held up each leaving node at the last check. They still do after the node has died. */
  private readonly blockers = new Map<DatanodeDescriptor, readonly BlockInfo[]>();
  /** Decommissioned nodes that are not in the trace yet, because only the active NameNode's view counts there. */
  private readonly unannounced = new Set<DatanodeDescriptor>();

  constructor(private readonly blocks: Blocks) {}

  onRegistered(node: DatanodeDescriptor): void {
    const { hosts } = this.blocks.datanodes;
    node.upgradeDomain = hosts.upgradeDomainOf(node.registration);
    if (hosts.excludes(node.registration)) this.startDecommission(node);
    else if (this.isWantedInMaintenance(node)) this.startMaintenance(node);
  }

  /** `refreshNodes`: reads the lists again. @throws JavaException */
  refresh(): void {
    const { all, hosts } = this.blocks.datanodes;
    hosts.refresh();
    for (const node of all) {
      node.upgradeDomain = hosts.upgradeDomainOf(node.registration);
      if (!hosts.allows(node.registration)) node.disallow();
      else if (this.isWantedInMaintenance(node)) this.startMaintenance(node);
      else if (hosts.excludes(node.registration)) this.startDecommission(node);
      else if (!node.inService) this.returnToService(node);
    }
  }

  /** `DatanodeAdminDefaultMonitor`: ends expired maintenance, and lets the nodes go whose blocks are safe. */
  check(): void {
    const { datanodes, host } = this.blocks;
    for (const node of datanodes.all) {
      const hasExpired = node.isMaintained && host.sys.clock.wall() >= node.maintenanceEndsMs;
      if (hasExpired) this.returnToService(node);
      else if (node.isLeaving) this.completeIfSafe(node);
    }
    this.announce();
  }

  /** The blocks that held up a leaving node at the last check. */
  blockersOf(node: DatanodeDescriptor): readonly BlockInfo[] {
    return this.blockers.get(node) ?? [];
  }

  get allBlockers(): ReadonlyMap<DatanodeDescriptor, readonly BlockInfo[]> {
    return this.blockers;
  }

  private isWantedInMaintenance({ registration }: DatanodeDescriptor): boolean {
    const { datanodes, host } = this.blocks;
    return host.sys.clock.wall() < datanodes.hosts.maintenanceEndsMs(registration);
  }

  private startDecommission(node: DatanodeDescriptor): void {
    if (!node.inService && !node.isMaintained) return;
    if (node.alive) this.logStart('decommission', node);
    else
      this.blocks.host.log.info(
        HEARTBEATS,
        `Dead node ${node.name} is decommissioned immediately.`,
      );
    this.move(node, node.alive ? 'Decommission in progress' : 'Decommissioned');
  }

  private startMaintenance(node: DatanodeDescriptor): void {
    const { datanodes, host } = this.blocks;
    node.maintenanceEndsMs = datanodes.hosts.maintenanceEndsMs(node.registration);
    if (node.isMaintained) return;
    const subject = this.needsNoCopies(node);
    if (subject) host.log.info(HEARTBEATS, `${subject} is put in maintenance state immediately.`);
    else this.logStart('maintenance', node);
    this.move(node, subject ? 'In maintenance' : 'Entering maintenance');
  }

  /** If a node skips the state `Entering maintenance`: how the log line about it begins. */
  private needsNoCopies({ alive, adminState, name }: DatanodeDescriptor): string | undefined {
    if (!alive) return `Dead node ${name}`;
    if (adminState === 'Decommissioned') return `Decommissioned node ${name}`;
    if (this.blocks.host.settings.minMaintenanceReplication > 0) return undefined;
    return `MinReplicationToBeInMaintenance is set to zero. ${name}`;
  }

  private logStart(operation: string, { name, storages }: DatanodeDescriptor): void {
    for (const { type, storageId, blocks } of storages.values()) {
      const storage = `[${type}]${storageId}:NORMAL:${name}`;
      const text = `Starting ${operation} of ${name} ${storage} with ${blocks.size} blocks`;
      this.blocks.host.log.info(LOGGER, text);
    }
  }

  private completeIfSafe(node: DatanodeDescriptor): void {
    const { log } = this.blocks.host;
    const { name } = node;
    const state = ADMIN_STATES[node.adminState];
    const waiting = this.updateBlockers(node).length;
    const isHealthy = this.checkHealth(node);

    if (waiting > 0) {
      const text = `Node ${name} still has ${waiting} blocks to replicate before it is a candidate to finish ${state}.`;
      log.info(MONITOR, text);
    } else if (!isHealthy) {
      const text = `Node ${name} isn't healthy. It needs to replicate 0 more blocks. ${state} is still in progress.`;
      log.info(MONITOR, text);
    } else if (node.isMaintained) {
      log.info(LOGGER, `Node ${name} has entered maintenance mode.`);
      this.move(node, 'In maintenance');
    } else {
      log.info(LOGGER, `Decommissioning complete for node ${name}`);
      this.move(node, 'Decommissioned');
    }
  }

  /** Queues the node's blocks for replication. @returns those that have too few replicas elsewhere */
  private updateBlockers(node: DatanodeDescriptor): readonly BlockInfo[] {
    const { redundancy } = this.blocks;
    const held = [...new Set([...this.blockersOf(node), ...node.heldBlocks])];
    for (const block of held) redundancy.updateNeeded(block);
    const isSafe = (block: BlockInfo) =>
      node.isMaintained
        ? redundancy.allowsMaintenance(block)
        : redundancy.allowsDecommission(block);
    const blockers = held.filter((block) => block.file && !isSafe(block));
    this.blockers.set(node, blockers);
    return blockers;
  }

  /** A node must have reported its blocks. A dead one waits until no block of the cluster lacks a replica. */
  private checkHealth({ adminState, alive, name, hasReported }: DatanodeDescriptor): boolean {
    const { needed, pending } = this.blocks.redundancy;
    const { log } = this.blocks.host;
    if (!hasReported) log.info(BLOCK_MANAGER, `Node ${name} hasn't sent its first block report.`);
    if (!hasReported || alive) return hasReported;

    const isSafe = needed.size + pending.size === 0;
    if (isSafe) log.info(BLOCK_MANAGER, `Node ${name} is dead and ${DEAD_BUT_SAFE}`);
    else
      log.warn(
        BLOCK_MANAGER,
        `Node ${name} is dead while in ${ADMIN_STATES[adminState]}. ${DEAD_AND_UNSAFE}`,
      );
    return isSafe;
  }

  /** The replicas of a live node count again, so their copies are in excess. A node that died in maintenance loses them. */
  private returnToService(node: DatanodeDescriptor): void {
    const { host, redundancy } = this.blocks;
    const wasMaintained = node.isMaintained;
    const operation = wasMaintained ? 'maintenance' : 'decommissioning';
    const text = `Stopping ${operation} of ${node.alive ? 'live' : 'dead'} node ${node.name}`;
    host.log.info(HEARTBEATS, text);
    this.move(node, 'Normal');
    if (node.alive) for (const block of node.heldBlocks) redundancy.review(block);
    else if (wasMaintained) this.blocks.removeNode(node);
  }

  private move(node: DatanodeDescriptor, state: DatanodeDescriptor['adminState']): void {
    const endsMaintenance = node.isMaintained && state === 'Normal';
    node.adminState = state;
    this.blockers.delete(node);
    if (node.isMaintained || endsMaintenance)
      traceOf(this.blocks.host.sys).observe('maintenance', {
        node: node.registration.hostName,
        state,
      });
    if (state === 'Decommissioned') this.unannounced.add(node);
    else this.unannounced.delete(node);
    this.announce();
  }

  private announce(): void {
    if (!this.blocks.active) return;
    for (const { registration } of this.unannounced)
      traceOf(this.blocks.host.sys).observe('decommissioned', { node: registration.hostName });
    this.unannounced.clear();
  }
}
