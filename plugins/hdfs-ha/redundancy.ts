/** HDFS's part of `cluster: redundant`: what the runbooks of `procedures/` wait for between two restarts. */

import type {
  CheckWorld,
  EventPlace,
  ProcessView,
  RedundancyDefinition,
} from '../../core/plugin/index.ts';
import type { Peer } from '../../core/plugin/internal.ts';
import { hostPlan, msg, render, type Text, withEvidence } from '../../core/plugin/internal.ts';
import { briefList } from '../hadoop-common/api.ts';
import { acceptsEdits, hasJournal, journalPeers, journalsInReach } from '../journalnode/api.ts';
import { indispensableMember, isMajority, redundantUnless } from '../zookeeper/api.ts';
import { askAboutDamage, damageProblem } from './damage.ts';
import { NAMENODE } from './expectations/namenodes.ts';
import type { RedundancyView } from './namenode/namesystem/redundancy-view.ts';

export const redundancy: RedundancyDefinition = {
  asks: { role: NAMENODE, view: 'redundancy' },
  asksFurther: askAboutDamage,
  check(world, answerOf, furtherAnswerOf = () => null, except = []) {
    for (const nameNode of world.processes(NAMENODE)) {
      const view = answerOf(nameNode) as RedundancyView | null;
      if (!view) {
        const saw = msg`[hdfs-no-answer] the NameNode on ${nameNode.host} has not responded`;
        return render({ holds: 'unknown' as const, saw });
      }

      const missing =
        journalProblem(nameNode, view, world) ??
        tailingProblem(nameNode, view, world) ??
        blockProblem(nameNode, view, world) ??
        singleCopyProblem(view, except);
      if (missing)
        return withEvidence(redundantUnless(missing), () => lostJournals(nameNode, world));
    }

    return redundantUnless(standbyProblem(world) ?? damageProblem(world, furtherAnswerOf));
  },
};

/** The last changes of the JournalNodes that have restarted since the last edit log roll. */
function lostJournals(nameNode: ProcessView, world: CheckWorld): EventPlace[] {
  const lost = journalsInReach.lostMembers?.(nameNode, world) ?? [];
  return lost.flatMap(({ role, host }) => world.lastChange(role, host) ?? []);
}

/** An observer takes no part in failover. */
function standbyProblem(world: CheckWorld): Text | undefined {
  const standbys = world.processes(NAMENODE).filter(({ state }) => state === 'standby');
  const exposed = world
    .groupsOf(NAMENODE)
    .find(({ hosts }) => hosts.length > 1 && !standbys.some(({ host }) => hosts.includes(host)));
  return exposed && msg`[hdfs-no-standby] no NameNode on ${exposed.hosts.join(', ')} is a standby`;
}

function journalProblem(
  nameNode: ProcessView,
  view: RedundancyView,
  world: CheckWorld,
): Text | undefined {
  if (nameNode.state !== 'active') return undefined;

  const stale = nameNode.published.peers?.find((peer) => !acceptsEdits(peer, nameNode, world));
  if (stale)
    return msg`[hdfs-journal-out-of-sync] the JournalNode on ${stale.host} accepts no edits until the next edit log roll`;

  const [lagging] = view.laggingJournals ?? [];
  if (!lagging) return indispensableMember('JournalNode', nameNode.published.peers);

  const [address = '', port] = lagging.split(':');
  const peer = `${hostAt(address, world)}:${port}`;
  return msg`[hdfs-journal-lags] the JournalNode at ${peer} lags behind the NameNode`;
}

function tailingProblem(
  standby: ProcessView,
  view: RedundancyView,
  world: CheckWorld,
): Text | undefined {
  const { host, state, published } = standby;
  if (state !== 'standby') return undefined;

  const peers = view.sharedEdits ? journalPeers(view.sharedEdits) : (published.peers ?? []);
  const isFound = (peer: Peer) => hasJournal(peer, standby, world);
  if (peers.length > 0 && !isMajority(peers, isFound)) {
    const missing = peers
      .filter((peer) => !isFound(peer))
      .map((peer) => `${peer.host}:${peer.port}`);
    return msg`[hdfs-standby-finds-no-journal] the standby NameNode on ${host} is not reading edits: it cannot find its journal at ${missing.join(', ')}`;
  }

  return (
    view.readsNoEdits &&
    msg`[hdfs-standby-reads-no-edits] the standby NameNode on ${host} is not reading edits; see its log`
  );
}

function blockProblem(
  nameNode: ProcessView,
  view: RedundancyView,
  world: CheckWorld,
): Text | undefined {
  const { host } = nameNode;
  if (view.isInSafeMode) return msg`[hdfs-in-safe-mode] the NameNode on ${host} is in safe mode`;

  const reported = new Set(view.reported);
  const silent = dataNodesOf(nameNode, world).find(
    (node) => !reported.has(world.addressOf(node.host)),
  );
  if (silent)
    return msg`[hdfs-no-block-report] the NameNode on ${host} has no block report from ${silent.host}`;
  if (view.neededNode)
    return msg`[hdfs-no-spare-datanode] HDFS cannot lose a DataNode while ${hostAt(view.neededNode, world)} is in maintenance or decommissioned`;
  if (view.exposedFile)
    return msg`[hdfs-open-file-exposed] the open file ${view.exposedFile} has no spare replica of its last block until it is closed or its lease is recovered`;
  if (!view.lacksReplicas) return undefined;
  return msg`[hdfs-lacks-replicas] the NameNode on ${host} has missing or under-replicated blocks; see \`hdfs fsck /\`. If a DataNode logs ReplicaAlreadyExistsException, run \`hdfs dfsadmin -triggerBlockReport\` for it`;
}

function singleCopyProblem(
  { singleCopies = [] }: RedundancyView,
  except: readonly string[],
): Text | undefined {
  const isExcepted = (path: string) =>
    except.some((top) => `${path}/`.startsWith(top.replace(/\/*$/, '/')));
  const paths = singleCopies.filter((path) => !isExcepted(path));
  if (paths.length === 0) return undefined;
  return msg`[hdfs-single-copy] HDFS keeps only one replica of ${briefList(paths)}. Raise that with \`hdfs dfs -setrep\`, or list what needs no spare under \`except\``;
}

function hostAt(address: string, world: CheckWorld): string {
  return world.cluster.hosts.find(({ name }) => world.addressOf(name) === address)?.name ?? address;
}

/** The DataNodes of its nameservice, except for decommissioned ones. */
function dataNodesOf({ published: { group } }: ProcessView, world: CheckWorld): ProcessView[] {
  const isOnly = world.groupsOf(NAMENODE).length === 1;
  return world
    .processes('DataNode')
    .filter(
      ({ published: { leaders } }) =>
        isOnly || (leaders?.some((one) => one.group === group) ?? true),
    )
    .filter(({ host, program }) =>
      world.daemonsOn(hostPlan(world.cluster, host)).includes(program),
    );
}
