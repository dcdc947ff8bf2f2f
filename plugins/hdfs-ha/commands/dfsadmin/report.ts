/** `hdfs dfsadmin -report`: capacity, blocks and one paragraph per DataNode. */

import type { System } from '../../../../core/plugin/index.ts';
import { javaDate } from '../../../../core/stdlib/java/index.ts';
import { isHadoop2, printsLaterValue } from '../../../hadoop-common/api.ts';
import type { DatanodeInfo } from '../../protocols/blocks.ts';
import type { DatanodeReportType, FsStats } from '../../protocols/client-protocol.ts';
import { binaryPrefix, percent } from '../fs/format.ts';
import type { AdminCommand } from './admin.ts';

const RULE = '-'.repeat(49);

const LISTS: readonly [flag: string, type: DatanodeReportType | undefined, title: string][] = [
  ['-live', 'LIVE', 'Live'],
  ['-dead', 'DEAD', 'Dead'],
  ['-decommissioning', 'DECOMMISSIONING', 'Decommissioning'],
  ['-enteringmaintenance', 'ENTERING_MAINTENANCE', 'Entering maintenance'],
  ['-inmaintenance', 'IN_MAINTENANCE', 'In maintenance'],
  // This list is always empty, because slow node detection is not modelled.
  ['-slownodes', undefined, 'Slow'],
];

export const report: AdminCommand = {
  arity: [0, Infinity],
  async run({ sys, client: { namenode } }, args) {
    const stats = await namenode.getStats({});
    if (await namenode.setSafeMode({ action: 'SAFEMODE_GET', isChecked: false })) {
      sys.print('Safe mode is ON');
      sys.reportTransient?.('progress');
      if (stats.bytesInFuture) sys.print(newerBlocksWarning(stats.bytesInFuture));
    }
    for (const line of summary(sys, stats)) sys.print(line);
    if (stats.lowRedundancyBlocks + stats.missingBlocks > 0) sys.reportTransient?.('progress');

    const chosen = LISTS.filter(([flag]) => args.includes(flag));
    for (const [, type, title] of chosen.length > 0 ? chosen : LISTS) {
      const nodes = type ? await namenode.getDatanodeReport({ type }) : [];
      if (nodes.length > 0 || chosen.length > 0)
        sys.print(`${title} datanodes (${nodes.length}):\n`);
      for (const node of nodes) sys.print(`${paragraph(sys, node).join('\n')}\n\n`);
      if (nodes.some(isLeaving)) sys.reportTransient?.('progress');
    }
  },
};

function isLeaving({ adminState }: DatanodeInfo): boolean {
  return adminState === 'Decommission in progress' || adminState === 'Entering maintenance';
}

function newerBlocksWarning(bytes: number): string {
  return [
    '',
    'WARNING: ',
    'Name node has detected blocks with generation stamps in future.',
    `Forcing exit from safemode will cause ${bytes} byte(s) to be deleted.`,
    "If you are sure that the NameNode was started with the correct metadata files then you may proceed with '-safemode forceExit'",
    '',
  ].join('\n');
}

function summary(sys: System, stats: FsStats): string[] {
  const { capacity, used, remaining } = stats;
  const present = used + remaining;

  return [
    `Configured Capacity: ${size(capacity)}`,
    `Present Capacity: ${size(present)}`,
    `DFS Remaining: ${size(remaining)}`,
    `DFS Used: ${size(used)}`,
    `DFS Used%: ${percent(present > 0 ? used / present : 0, 2)}`,
    ...blockCounts(sys, stats),
    '',
    RULE,
  ];
}

function blockCounts(sys: System, stats: FsStats): string[] {
  const urgent = (count: number) =>
    laterLine(sys, '3.1', `Low redundancy blocks with highest priority to recover: ${count}`);
  const replicated = [
    `Under replicated blocks: ${stats.lowRedundancyBlocks}`,
    `Blocks with corrupt replicas: ${stats.corruptBlocks}`,
    `Missing blocks: ${stats.missingBlocks}`,
    `Missing blocks (with replication factor 1): ${stats.missingReplicationOneBlocks}`,
    ...urgent(stats.highestPriorityLowRedundancyBlocks),
    ...laterLine(sys, '2.8', `Pending deletion blocks: ${stats.pendingDeletionBlocks}`),
  ];
  if (isHadoop2(sys)) return replicated;

  const { lowRedundancy = 0, corrupt = 0, missing = 0, highestPriority = 0 } = stats.groups ?? {};
  const striped = [
    `Low redundancy block groups: ${lowRedundancy}`,
    `Block groups with corrupt internal blocks: ${corrupt}`,
    `Missing block groups: ${missing}`,
    ...urgent(highestPriority),
    'Pending deletion blocks: 0',
  ];

  const indent = (line: string) => `\t${line}`;
  return [
    'Replicated Blocks:',
    ...replicated.map(indent),
    'Erasure Coded Block Groups: ',
    ...striped.map(indent),
  ];
}

/** The lines about one DataNode. */
function paragraph(sys: System, node: DatanodeInfo): string[] {
  const { capacity, dfsUsed, remaining } = node;
  const lastReport = node.lastBlockReport === 0 ? 'Never' : javaDate(node.lastBlockReport);

  return [
    `Name: ${node.address}:${node.xferPort} (${node.hostName})`,
    `Hostname: ${node.hostName}`,
    ...(node.rack === undefined ? [] : [`Rack: ${node.rack}`]),
    ...(node.upgradeDomain === undefined ? [] : [`Upgrade domain: ${node.upgradeDomain}`]),
    `Decommission Status : ${node.adminState}`,
    `Configured Capacity: ${size(capacity)}`,
    `DFS Used: ${size(dfsUsed)}`,
    `Non DFS Used: ${size(node.nonDfsUsed)}`,
    `DFS Remaining: ${size(remaining)}`,
    `DFS Used%: ${percent(capacity > 0 ? dfsUsed / capacity : 1, 2)}`,
    `DFS Remaining%: ${percent(capacity > 0 ? remaining / capacity : 0, 2)}`,
    'Configured Cache Capacity: 0 (0 B)',
    'Cache Used: 0 (0 B)',
    'Cache Remaining: 0 (0 B)',
    'Cache Used%: 100.00%',
    'Cache Remaining%: 0.00%',
    `Xceivers: ${node.xceivers}`,
    `Last contact: ${javaDate(node.lastUpdate)}`,
    ...laterLine(sys, '2.9', `Last Block Report: ${lastReport}`),
    ...laterLine(sys, '3.1', `Num of Blocks: ${node.blocks}`),
  ];
}

function laterLine(sys: System, since: string, line: string): string[] {
  return printsLaterValue(sys, since, 'dfsadmin -report') ? [line] : [];
}

/** `270553174016 (251.97 GB)` */
function size(bytes: number): string {
  return `${bytes} (${binaryPrefix(bytes, 'B', 2)})`;
}
