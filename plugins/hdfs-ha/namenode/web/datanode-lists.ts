/** The lists of DataNodes and the `NodeUsage` of `NameNodeInfo`, each a string of JSON. */

import { json } from '../../../../core/stdlib/java/index.ts';
import { ADMIN_STATES } from '../../protocols/blocks.ts';
import type { DatanodeDescriptor } from '../blocks/block-info.ts';
import type { NameNodeParts } from '../server/parts.ts';
import { percentOf } from './percent.ts';

const MINUTE_MS = 60_000;

export function liveNodes(parts: NameNodeParts): string {
  const { core, namesystem } = parts;
  return byName(namesystem.blocks.datanodes.report('LIVE'), (node) => {
    const { address, infoPort, softwareVersion } = node.registration;
    const { capacity, dfsUsed, nonDfsUsed, remaining, blockPoolUsed, lastBlockReport, blocks } =
      node.info();

    return {
      infoAddr: `${address}:${infoPort}`,
      infoSecureAddr: `${address}:0`,
      xferaddr: node.name,
      location: node.rack,
      lastContact: secondsSinceContact(parts, node),
      usedSpace: dfsUsed,
      adminState: ADMIN_STATES[node.adminState],
      nonDfsUsedSpace: nonDfsUsed,
      capacity,
      numBlocks: blocks,
      version: softwareVersion,
      used: dfsUsed,
      remaining,
      blockPoolUsed,
      blockPoolUsedPercent: percentOf(blockPoolUsed, capacity, 100),
      volfails: node.failedVolumes,
      lastBlockReport: Math.floor((core.sys.clock.wall() - lastBlockReport) / MINUTE_MS),
    };
  });
}

export function deadNodes(parts: NameNodeParts): string {
  return byName(parts.namesystem.blocks.datanodes.report('DEAD'), (node) => ({
    lastContact: secondsSinceContact(parts, node),
    decommissioned: node.adminState === 'Decommissioned',
    adminState: ADMIN_STATES[node.adminState],
    xferaddr: node.name,
    location: node.rack,
  }));
}

export function decommissioningNodes({ namesystem }: NameNodeParts): string {
  const { blocks } = namesystem;
  return byName(blocks.datanodes.report('DECOMMISSIONING'), (node) => {
    const waiting = blocks.admin.blockersOf(node);
    return {
      xferaddr: node.name,
      location: node.rack,
      underReplicatedBlocks: waiting.length,
      decommissionOnlyReplicas: waiting.filter((block) => blocks.count(block).live === 0).length,
      underReplicateInOpenFiles: waiting.filter(({ file }) => file?.writer).length,
    };
  });
}

export function enteringMaintenanceNodes({ namesystem }: NameNodeParts): string {
  const { blocks } = namesystem;
  return byName(blocks.datanodes.report('ENTERING_MAINTENANCE'), (node) => {
    const waiting = blocks.admin.blockersOf(node);
    return {
      xferaddr: node.name,
      location: node.rack,
      underReplicatedBlocks: waiting.length,
      maintenanceOnlyReplicas: waiting.filter((block) => blocks.count(block).live === 0).length,
      underReplicateInOpenFiles: waiting.filter(({ file }) => file?.writer).length,
    };
  });
}

/** The `NodeUsage` attribute: statistics of the disk usage of live, in-service DataNodes. */
export function nodeUsage({ namesystem }: NameNodeParts): string {
  const nodes = namesystem.blocks.datanodes.live.filter(({ inService }) => inService);
  const shares = nodes.map((node) => (100 * node.info().dfsUsed) / node.capacity);
  const usages = shares.sort((a, b) => a - b);
  const mean = usages.reduce((sum, usage) => sum + usage, 0) / usages.length;
  const variance = usages.reduce((sum, usage) => sum + (usage - mean) ** 2, 0) / usages.length;
  const text = (share: number | undefined) => `${(share || 0).toFixed(2)}%`;

  return json({
    nodeUsage: {
      min: text(usages[0]),
      median: text(usages[Math.floor(usages.length / 2)]),
      max: text(usages.at(-1)),
      stdDev: text(Math.sqrt(variance)),
    },
  });
}

export function secondsSinceContact({ core }: NameNodeParts, node: DatanodeDescriptor): number {
  return Math.floor((core.sys.clock.monotonic() - node.lastUpdateMs) / 1000);
}

function byName(
  nodes: readonly DatanodeDescriptor[],
  describe: (node: DatanodeDescriptor) => object,
): string {
  const named = nodes.map((node) => {
    const { hostName, xferPort } = node.registration;
    return [`${hostName}:${xferPort}`, describe(node)] as const;
  });
  return json(Object.fromEntries(named));
}
