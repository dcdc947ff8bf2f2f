/** `dfshealth.html`: the state of a NameNode and of its DataNodes, with the same labels as Hadoop's page. */

import { javaDate } from '../../../../core/stdlib/java/index.ts';
import { htmlTable, tableRows } from '../../../hadoop-common/api.ts';
import { binaryPrefix } from '../../commands/fs/format.ts';
import { statistics } from '../namesystem/reads.ts';
import type { NameNodeParts } from '../server/parts.ts';
import { secondsSinceContact } from './datanode-lists.ts';
import { nameNodeInfo } from './name-node-info.ts';

const size = (bytes: number): string => binaryPrefix(bytes, 'B', 2);

export function healthPage(parts: NameNodeParts): string {
  const { core, context } = parts;
  if (context.state === 'initializing') return '<h1>The NameNode is starting</h1>\n';

  const { host, port } = core.node.rpc;
  const info = nameNodeInfo(parts);
  const overview = tableRows([
    ['Started', javaDate(info.NNStartedTimeInMillis)],
    ['Version', info.Version],
    ['Cluster ID', info.ClusterId],
    ['Block Pool ID', info.BlockPoolId],
  ]);

  return [
    `<h1>Overview '${host}:${port}' <small>(${context.state})</small></h1>\n`,
    `<table>\n${overview}</table>\n`,
    summary(parts),
    dataNodes(parts),
    journals(info.NameJournalStatus, info.JournalTransactionInfo),
  ].join('');
}

function summary({ namesystem }: NameNodeParts): string {
  const { blocks, dir, safeMode } = namesystem;
  const { capacity, used, remaining, ...stats } = statistics(namesystem);
  const dead = blocks.datanodes.report('DEAD').length;
  const other = Math.max(0, capacity - used - remaining);
  const share = (bytes: number) =>
    `${size(bytes)} (${((100 * bytes) / Math.max(1, capacity)).toFixed(2)}%)`;
  const rows = tableRows([
    ['Safe mode', safeMode.on ? safeMode.tip : 'off'],
    ['Files and directories', dir.size],
    ['Blocks', blocks.total],
    ['Configured Capacity', size(capacity)],
    ['DFS Used', share(used)],
    ['Non DFS Used', size(other)],
    ['DFS Remaining', share(remaining)],
    ['Live Nodes', blocks.datanodes.report('LIVE').length],
    ['Dead Nodes', dead],
    ['Decommissioning Nodes', blocks.datanodes.report('DECOMMISSIONING').length],
    ['Number of Under-Replicated Blocks', stats.lowRedundancyBlocks],
    ['Number of Missing Blocks', stats.missingBlocks],
    ['Number of Blocks Pending Deletion', stats.pendingDeletionBlocks],
  ]);
  return htmlTable('Summary', rows);
}

function dataNodes(parts: NameNodeParts): string {
  const heads = ['Node', 'State', 'Last contact', 'Capacity', 'Used', 'Blocks', 'Rack'];
  const { datanodes } = parts.namesystem.blocks;
  const rows = datanodes.all.map((node) => {
    const { hostName, infoPort } = node.registration;
    const { capacity, dfsUsed, blocks } = node.info();
    const contact = `${secondsSinceContact(parts, node)}s`;
    const state = datanodes.isDead(node) ? 'Dead' : node.adminState.replace('Normal', 'In service');
    const name = `${hostName}:${infoPort}`;
    return [name, state, contact, size(capacity), size(dfsUsed), blocks, node.rack];
  });
  const cells = rows.map((row) => row.map((text) => `<td>${text}</td>`).join('')).sort();
  const all = [heads.map((head) => `<th>${head}</th>`).join(''), ...cells];
  return htmlTable('Datanode Information', all.map((row) => `<tr>${row}</tr>\n`).join(''));
}

function journals(status: string, transactions: string): string {
  const { LastAppliedOrWrittenTxId } = JSON.parse(transactions);
  const all = JSON.parse(status) as { readonly manager: string; readonly stream: string }[];
  const rows = all.map(({ manager, stream }) => [manager, stream] as const);
  const current = ['Current transaction ID', LastAppliedOrWrittenTxId] as const;
  return htmlTable('NameNode Journal Status', tableRows([current, ...rows]));
}
