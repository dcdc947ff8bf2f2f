/** The blocks that lack good replicas, and what they hold up. Each condition gives one block as an example. */

import type { Condition } from '../../../../core/plugin/index.ts';
import { concat, groupBy, msg, type Text } from '../../../../core/plugin/internal.ts';
import { briefDuration, briefList } from '../../../hadoop-common/api.ts';
import { type BlockInfo, isComplete } from '../blocks/block-info.ts';
import {
  minInternalBlocks,
  nodesOfSiblings,
  usedInternalBlocks,
} from '../blocks/striped-blocks.ts';
import { pathOf } from '../namesystem/inode.ts';
import type { Namesystem } from '../namesystem/namesystem.ts';
import { hostsOf, lacksRoom } from './datanodes.ts';

export function missingBlocks(ns: Namesystem): Condition | undefined {
  const { missing } = ns.blocks.redundancy.needed;
  if (!missing[0]) return undefined;
  const facts = factsOf(missing);
  const message = msg`[hdfs-missing-blocks] is missing ${countBlocks(facts)}: ${whyMissing(ns, missing[0])}`;
  return { message, facts };
}

export function corruptBlocks({ blocks }: Namesystem): Condition | undefined {
  const missing = new Set(blocks.redundancy.needed.missing);
  const found = [...blocks.all].filter(
    (block) => blocks.corrupt.of(block).length > 0 && !missing.has(block),
  );
  if (!found[0]) return undefined;
  const hosts = hostsOf([...new Set(found.flatMap((block) => blocks.corrupt.of(block)))]);
  const facts = { ...factsOf(found), hosts };
  const message = msg`[hdfs-corrupt-replicas] knows of corrupt replicas on ${briefList(hosts)}, in ${countBlocks(facts)}`;
  return { message, facts, isDegraded: true };
}

export function underReplicatedBlocks(ns: Namesystem): Condition | undefined {
  const { needed, pending } = ns.blocks.redundancy;
  const explained = new Set([...ns.blocks.admin.allBlockers.values(), needed.missing].flat());
  const found = [...needed.choose(Infinity), ...pending.copies].filter(
    (block) => !explained.has(block),
  );
  if (!found[0]) return undefined;
  const facts = factsOf(found);
  const message = msg`[hdfs-under-replicated] needs more replicas of ${countBlocks(facts)}: ${describeReplicas(ns, found[0])}`;
  return { message, facts, isDegraded: true };
}

export function leavingNodes(ns: Namesystem): Condition[] {
  const { admin, datanodes } = ns.blocks;
  const leaving = datanodes.all.filter(({ isLeaving }) => isLeaving);

  return groupBy(leaving, ({ adminState }) => adminState).map((nodes) => {
    const hosts = hostsOf(nodes);
    const doing = nodes[0]!.isMaintained
      ? msg`[hdfs-entering-maintenance] is preparing ${briefList(hosts)} for maintenance`
      : msg`[hdfs-decommissioning] is decommissioning ${briefList(hosts)}`;

    const silent = hostsOf(nodes.filter(({ hasReported }) => !hasReported));
    if (silent.length > 0) {
      const message = msg`[hdfs-leaving-unreported] ${doing}, and waits for the first block report of ${briefList(silent)}`;
      return { message, facts: { hosts } };
    }

    const blockers = nodes.flatMap((node) => admin.blockersOf(node)).filter(({ file }) => file);
    if (!blockers[0]) {
      const message = msg`[hdfs-leaving-check] ${doing}, and checks the progress every ${briefDuration(ns.settings.adminIntervalMs)}`;
      return {
        message,
        facts: { hosts },
        key: 'dfs.namenode.decommission.interval',
        isDegraded: true,
      };
    }

    const facts = { ...factsOf(blockers), hosts };
    const message = msg`[hdfs-leaving-blocked] ${doing}, held up by ${countBlocks(facts)}: ${describeReplicas(ns, blockers[0])}`;
    return { message, facts };
  });
}

type BlockFacts = { readonly blocks: number; readonly path: string };

function factsOf(found: readonly BlockInfo[]): BlockFacts {
  const wholes = found.map((block) => block.group ?? block);
  return { blocks: new Set(wholes).size, path: pathOf(wholes[0]!.file!) };
}

function countBlocks({ blocks, path }: BlockFacts): Text {
  return blocks === 1
    ? msg`[hdfs-one-block] 1 block of ${path}`
    : msg`[hdfs-many-blocks] ${blocks} blocks, such as one of ${path}`;
}

function whyMissing({ blocks }: Namesystem, block: BlockInfo): Text {
  const { group } = block;
  if (group)
    return msg`[hdfs-too-few-units] it has ${blocks.count(group).live} of ${minInternalBlocks(group)} required internal blocks`;
  const corrupt = hostsOf(blocks.corrupt.of(block));
  if (corrupt.length > 0)
    return msg`[hdfs-only-corrupt] it has only corrupt replicas, on ${briefList(corrupt)}`;
  const last = blocks.lastHolders.get(block);
  return last
    ? msg`[hdfs-last-holder] its last replica was on ${last.registration.hostName}`
    : msg`[hdfs-never-reported] no DataNode has reported a good replica`;
}

function describeReplicas(ns: Namesystem, block: BlockInfo): Text {
  const { blocks } = ns;
  const count = blocks.count(block.group ?? block);
  const wanted = block.group
    ? usedInternalBlocks(block.group).length
    : blocks.redundancy.wantedLive(block, count);
  const live = msg`[hdfs-live-of-wanted] ${count.live} of ${wanted} live`;
  if (count.live >= wanted)
    return blocks.redundancy.isSpread(block) ? live : msg`[hdfs-one-rack] ${live}, all in one rack`;
  const why = whyNotCopied(ns, block);
  return why ? concat`${live}; ${why}` : live;
}

/** Undefined if the block only waits for its turn, or if the obstacle is load or a storage policy. */
function whyNotCopied({ blocks, inSafeMode }: Namesystem, block: BlockInfo): Text | undefined {
  const { pending } = blocks.redundancy;
  const targets = hostsOf(pending.targets(block));
  if (targets.length > 0)
    return msg`[hdfs-copy-pending] a copy to ${briefList(targets)} is pending`;
  if (inSafeMode) return msg`[hdfs-no-copies-in-safe-mode] safe mode prevents copying`;
  if (!isComplete(block)) return msg`[hdfs-block-open] the file is open for writing`;

  const holders = [...block.storages]
    .map(({ node }) => node)
    .concat(nodesOfSiblings(block, pending));
  const others = blocks.datanodes.writable.filter((node) => !holders.includes(node));
  if (others.length === 0) return msg`[hdfs-no-other-datanode] no DataNode is left to take a copy`;

  const areFull = others.every((node) => lacksRoom(node, block.bytes));
  return areFull ? msg`[hdfs-others-full] the other DataNodes are full` : undefined;
}
