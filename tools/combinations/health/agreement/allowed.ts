/**
 * The differences between a check and its commands that are no defect. A difference has one or more causes, and each
 * of them must be allowed here.
 */

import type { Message } from '../../../../core/base/errors/message.ts';
import type { Truth } from '../../../../core/base/util/truth.ts';
import type { Violation } from '../../../../core/plugin/matchers/world.ts';
import { type Cluster, hostsOf } from '../../draw/model.ts';
import type { Action } from './actions.ts';
import { type Complaint, MASTERS } from './health.ts';
import { type Question, REGION_REPORT_S } from './pairs.ts';
import {
  dataNodes,
  fromActive,
  hbaseStatus,
  NEW_FILES,
  type OutputOf,
  processState,
  roleState,
  weakBlocks,
} from './readings.ts';
import type { Sample } from './record.ts';

export interface Difference {
  readonly question: Question;
  readonly cluster: Cluster;
  readonly checkSays: Truth;
  readonly commandsSay: boolean;
  readonly samples: readonly Sample[];
  readonly complaints: readonly Complaint[];
  readonly outputOf: OutputOf;
  readonly isPartitioned: boolean;
  /** All that has happened so far. */
  readonly actions: readonly Action[];
}

/** Why one side says no while the other says yes, or why the check is unknown. */
interface Cause {
  /** Set if the operator objects to a check that holds. */
  readonly complaint?: Complaint;
  /** Set if the check objects, and names a daemon or a role. */
  readonly violation?: Violation;
  /** What the check has said. Empty if there is a `complaint`. */
  readonly messages: readonly Message[];
}

interface AllowedDifference {
  readonly name: string;
  readonly why: string;
  applies(cause: Cause, difference: Difference): boolean;
}

/** A worker in one of these has not joined yet, or is leaving. */
const STATES_BETWEEN_LIVES = ['starting', 'registered', 'connecting', 'stopping'];
const ROLES_WITH_HIDDEN_START = ['JournalNode', 'HMaster', 'DFSZKFailoverController'];

function says({ messages }: Cause, ...codes: string[]): boolean {
  return messages.some(({ code }) => codes.includes(code));
}

function saysOf({ messages }: Cause, wanted: string, subject: string): boolean {
  return messages.some(({ code, facts }) => code === wanted && facts[1] === subject);
}

/** The check is false, although the commands show nothing wrong. These can fail a scenario, but never pass one. */
const STRICTER_CHECK: readonly AllowedDifference[] = [
  {
    name: 'leader behind a partition',
    why: 'A leader that is cut off from its quorum, or from all other servers, goes on calling itself the leader.',
    applies: (cause, { isPartitioned }) =>
      isPartitioned && cause.violation?.kind === 'no-leader' && says(cause, 'deposed-leader'),
  },
  {
    name: 'NameNode about to abort',
    why: 'A NameNode whose JournalNodes are out of sync calls itself active until its next edit.',
    applies: (cause) =>
      cause.violation?.kind === 'no-leader' &&
      cause.violation.role === 'NameNode' &&
      says(cause, 'journals-out-of-sync'),
  },
  {
    name: 'failover controller',
    why: 'No command asks a failover controller whether it takes part in the election.',
    applies: ({ violation }) =>
      violation !== undefined &&
      'state' in violation &&
      violation.role === 'DFSZKFailoverController' &&
      ['initializing', 'withdrawn', 'active'].includes(violation.state),
  },
  {
    name: 'worker still listed',
    why: 'A master lists a worker that restarts or stops until its old registration expires.',
    applies: (cause) =>
      daemonStates(cause).some(
        ({ role, state }) => role in MASTERS && STATES_BETWEEN_LIVES.includes(state),
      ),
  },
  {
    name: 'daemon still starting',
    why: 'No command asks a JournalNode for its state, and an HMaster that is starting looks like a backup.',
    applies: (cause) =>
      daemonStates(cause).some(
        ({ role, state }) => state === 'starting' && ROLES_WITH_HIDDEN_START.includes(role),
      ),
  },
  {
    name: 'excluded without a refresh',
    why: 'A new ResourceManager lists an excluded host as DECOMMISSIONED. `whole` accepts only a node that it saw leave.',
    applies: ({ violation }, difference) =>
      violation?.kind === 'daemon' &&
      violation.role === 'NodeManager' &&
      wasExcluded(violation, difference),
  },
  {
    name: 'journal out of sync',
    why: 'Only logs and metrics show that a JournalNode misses edits, or that a standby cannot read them.',
    applies: (cause) =>
      says(
        cause,
        'hdfs-journal-out-of-sync',
        'hdfs-journal-lags',
        'hdfs-standby-finds-no-journal',
        'hdfs-standby-reads-no-edits',
      ),
  },
  {
    name: 'block report missing',
    why: '`redundant` also needs each NameNode, even a standby, to know the blocks of each live DataNode.',
    applies: (cause) => says(cause, 'hdfs-no-block-report'),
  },
  {
    name: 'no spare replica',
    why: '`fsck` skips open files, and accepts a replica on a DataNode that is out of service.',
    applies: (cause, difference) =>
      says(cause, 'hdfs-open-file-exposed') ||
      (says(cause, 'hdfs-no-spare-datanode') && hasNodeOutOfService(difference)),
  },
  {
    name: 'unnoticed fault',
    why: 'Daemons notice a cut link or an expired session only later, and `redundant` does not wait for that.',
    applies: (cause, { isPartitioned }) =>
      (isPartitioned && says(cause, 'link-has-fault')) ||
      says(cause, 'zookeeper-daemon-session-expired'),
  },
  {
    name: 'node list instead of a job',
    why: 'A ResourceManager lists a node as RUNNING until it expires, even if the node is gone or no job could be stored.',
    applies: (cause, { isPartitioned, question }) =>
      question.pair === 'cluster serving' &&
      (says(cause, 'yarn-no-node') ||
        (isPartitioned && saysOf(cause, 'no-leader', 'ResourceManager'))),
  },
  {
    name: 'open write-ahead log',
    why: 'A RegionServer that is cut off from the NameNode can append to its log, until it needs a new block.',
    applies: (cause, { isPartitioned }) => isPartitioned && says(cause, 'hbase-region-unserved'),
  },
  {
    name: 'another table',
    why: '`serving` needs every table, and the command writes to one.',
    applies: (cause) => saysOf(cause, 'hbase-region-unserved', 'hbase:namespace'),
  },
];

/** The check holds, although a command objects. Each of these is a limit of what a pass promises. */
const LAXER_CHECK: readonly AllowedDifference[] = [
  {
    name: 'loopback address',
    why: 'Only `serving` asks whether clients reach a daemon. The other checks hold if its peers and workers do.',
    applies: ({ complaint }, { actions, cluster }) =>
      complaint?.what === 'silent' &&
      actions.some(({ loopback }) => loopback && isAskedOn(loopback, complaint, cluster)),
  },
  {
    name: 'command behind a partition',
    why: 'A command hangs if it needs a daemon that is cut off, which still counts as a member until a timeout.',
    applies: ({ complaint }, { isPartitioned, question }) =>
      complaint?.what === 'silent' && isPartitioned && question.check.cluster !== 'redundant',
  },
  {
    name: 'replicas that cannot be added',
    why: '`redundant` accepts a block that is on every DataNode in service, or whose pipeline has yet to report it.',
    applies: ({ complaint }, difference) =>
      complaint?.what === 'lacks replicas' && hasOnlyHarmlessWeakBlocks(difference),
  },
  {
    name: 'decommissioned and delisted',
    why: 'A decommissioned DataNode stays out of the cluster when it is dropped from the include file, and so from the report.',
    applies: ({ complaint }, difference) =>
      complaint?.role === 'DataNode' &&
      wasExcluded(complaint, difference) &&
      !reportedNodes(difference).some(({ host }) => host === complaint.host),
  },
  {
    name: 'disabled table',
    why: '`serving` ignores a table that was disabled on purpose.',
    applies: ({ complaint }) => complaint?.what === 'disabled',
  },
];

/** The check is unknown, so neither it nor its negation passes. */
const UNKNOWN_CHECK: readonly AllowedDifference[] = [
  {
    name: 'no master to ask',
    why: 'Without an active master, nobody can tell whether a worker has joined.',
    applies: (_, { question, complaints }) =>
      question.pair === 'role ready' && complaints.some(({ what }) => what === 'no leader'),
  },
  {
    name: 'lost replica still counted',
    why: '`fsck` counts a replica until the NameNode notices its loss.',
    applies: (_, { question }) => question.pair === 'hdfs live-replicas',
  },
  {
    name: 'readable from some hosts',
    why: 'The command reads from one host, and the check from all.',
    applies: (_, { question, isPartitioned }) => 'hdfs' in question.check && isPartitioned,
  },
  {
    name: 'paused NameNode',
    why: '`redundant` cannot ask a NameNode that is paused.',
    applies: (cause, { commandsSay }) => says(cause, 'paused-unknown') && !commandsSay,
  },
  {
    name: 'regions on a paused server',
    why: 'They are open, but serve nobody.',
    applies: (cause) => says(cause, 'regions-paused'),
  },
];

/** The command shows something else than the check means, in either direction. */
const OTHER_SUBJECT: readonly AllowedDifference[] = [
  {
    name: 'cleanup after a master',
    why: '`jps` also lists `hbase master clear` as HMaster. The start script runs it after the master has exited.',
    applies: (_, { question: { check, answer }, outputOf }) =>
      [check.process, check.count].includes('HMaster') &&
      answer.commands.some((command) => /HMaster clear/.test(outputOf(command).stdout)),
  },
  {
    name: 'deposed NameNode',
    why: 'Of two active NameNodes, a client may still ask the one that is cut off. The check asks its successor.',
    applies: (_, difference) => 'hdfs' in difference.question.check && hasTwoActive(difference),
  },
  {
    name: 'old report of regions',
    why: 'The master shows the last report of a RegionServer that is cut off or has died, until its session expires. A new master has none yet.',
    applies: (_, difference) =>
      difference.question.pair === 'regions open' &&
      (difference.isPartitioned || listsLostRegionServer(difference) || hasNewMaster(difference)),
  },
];

/** Returns the name of what allows the first cause, or undefined unless all causes are allowed. */
export function excuseFor(difference: Difference): string | undefined {
  const { checkSays } = difference;
  const ofDefiniteCheck = checkSays ? LAXER_CHECK : STRICTER_CHECK;
  const candidates = [
    ...(checkSays === 'unknown' ? UNKNOWN_CHECK : ofDefiniteCheck),
    ...OTHER_SUBJECT,
  ];

  const excusesByMoment = causesByMoment(difference).map((causes) =>
    causes.map((cause) => candidates.find(({ applies }) => applies(cause, difference))),
  );
  return excusesByMoment.find((excuses) => !excuses.includes(undefined))?.[0]?.name;
}

/** The check's reasons can change while the commands run, and these may have seen any of those moments. */
function causesByMoment({ checkSays, complaints, samples }: Difference): Cause[][] {
  if (checkSays === true && complaints.length > 0)
    return [complaints.map((complaint) => ({ complaint, messages: [] }))];

  return samples.map(({ violations, messages }) =>
    violations.length > 0
      ? violations.map((violation) => ({ violation, messages }))
      : [{ messages }],
  );
}

/** The daemons that the check objects to. `role` shows the state, and in brackets why the daemon is not ready. */
function daemonStates({ violation, messages }: Cause): { role: string; state: string }[] {
  if (violation) return violation.kind === 'daemon' ? [violation] : [];

  return messages
    .filter(({ code }) => code === 'process-state')
    .map(({ facts }) => ({ role: String(facts[1]), state: defectIn(String(facts[3])) }));
}

function defectIn(shown: string): string {
  return /\((.*)\)$/.exec(shown)?.[1] ?? shown;
}

/** Whether the command behind the complaint asks a daemon that listens on the loopback address. */
function isAskedOn(
  loopback: NonNullable<Action['loopback']>,
  { role, host }: Complaint,
  cluster: Cluster,
): boolean {
  const isAffected = (asked: Complaint['role']) =>
    (loopback.role ?? asked) === asked && hostsOf(cluster, asked).includes(loopback.host);
  const master = MASTERS[role];

  if (master) return isAffected(master);
  return isAffected(role) && (host ?? loopback.host) === loopback.host;
}

function hasTwoActive({ cluster, outputOf }: Difference): boolean {
  const isActive = (host: string) =>
    roleState(cluster, 'NameNode', host)!.from(outputOf) === 'active';
  return hostsOf(cluster, 'NameNode').filter(isActive).length > 1;
}

/** The states are read at once, and the regions some seconds later. */
function hasNewMaster({ cluster, outputOf }: Difference): boolean {
  return hostsOf(cluster, 'HMaster').every(
    (host) => roleState(cluster, 'HMaster', host)!.from(outputOf) !== 'active',
  );
}

function wasExcluded(
  { role, host }: { role: string; host?: string },
  { actions }: Difference,
): boolean {
  return actions.some(({ excluded }) => excluded?.role === role && excluded.host === host);
}

function listsLostRegionServer({ outputOf }: Difference): boolean {
  const { liveServers } = hbaseStatus(REGION_REPORT_S).from(outputOf)!;
  const isLost = (host: string) => processState(host, 'HRegionServer').from(outputOf) !== 'running';
  // A restarted server is listed twice.
  return liveServers.some(isLost) || new Set(liveServers).size < liveServers.length;
}

function reportedNodes({ cluster, outputOf }: Difference) {
  return fromActive(cluster, 'NameNode', dataNodes).from(outputOf) ?? [];
}

function hasNodeOutOfService(difference: Difference): boolean {
  return reportedNodes(difference).some(({ adminState }) => adminState !== 'Normal');
}

function hasOnlyHarmlessWeakBlocks(difference: Difference): boolean {
  const inService = reportedNodes(difference).filter(
    ({ isLive, adminState }) => isLive && adminState === 'Normal',
  );
  const isHarmless = ({ path, liveReplicas }: { path: string; liveReplicas: number }) =>
    liveReplicas > 0 && (liveReplicas >= inService.length || path.startsWith(NEW_FILES));

  return weakBlocks().from(difference.outputOf)!.every(isHarmless);
}
