/**
 * Draws one fault. A comment that begins with "Real:" marks what is left out because the real software fails there too.
 *
 * A choice that is listed several times is picked more often, and `dice.pick` skips choices that are `false`.
 */

import { zooKeeperPort } from './commands.ts';
import { type Dice, when } from './dice.ts';
import {
  type Cluster,
  hadoopIsAtLeast,
  hostsOf,
  type Kind,
  keyValue,
  type Role,
  type YamlMap,
} from './model.ts';
import { drawHosts, drawProcess, drawProcesses, drawRole } from './selectors.ts';

type ByRole = Partial<Record<Role, readonly string[]>>;

/** The events of each role that can trigger a fault. */
const EVENTS: ByRole = {
  QuorumPeerMain: ['logged', 'delivered', 'proposed', 'epoch-accepted', 'synced', 'elected'].map(
    (name) => `zookeeper/${name}`,
  ),
  NameNode: [
    'hdfs-ha/mutation-acknowledged',
    'hdfs-ha/became-active',
    'hdfs-ha/edits-applied',
    'hdfs-ha/checkpoint',
    'journalnode/edits-sent',
  ],
  JournalNode: ['edit-accepted', 'epoch-promised', 'segment-finalized', 'segment-started'].map(
    (name) => `journalnode/${name}`,
  ),
  DataNode: ['hdfs-ha/replica'],
  DFSZKFailoverController: [
    'hadoop-common/lock-won',
    'hadoop-common/health',
    'hadoop-common/transition-asked',
  ],
  ResourceManager: ['yarn-ha/write-begun', 'yarn-ha/container-allocated', 'yarn-ha/attempt-begun'],
  HMaster: ['hbase/procedures-stored', 'hbase/region-state', 'hbase/report-accepted'],
  HRegionServer: ['hbase/edit-acknowledged', 'hbase/region-opened', 'hbase/flushed'],
  Scheduler: ['scheduler/job-run'],
};

/** The calls that each role makes, rather than serves. */
const CALLS: ByRole = {
  NameNode: ['journal', 'journal', 'startLogSegment', 'finalizeLogSegment', 'getEditLogManifest'],
  DataNode: ['sendHeartbeat', 'blockReceivedAndDeleted'],
  DFSZKFailoverController: [
    'monitorHealth',
    'getServiceStatus',
    'transitionToActive',
    'zookeeper/create',
  ],
  ResourceManager: ['zookeeper/multi'],
  NodeManager: ['nodeHeartbeat'],
  HMaster: ['executeProcedures', 'mutate', 'rename'],
  HRegionServer: ['regionServerReport', 'reportRegionStateTransition', 'addBlock'],
  Scheduler: ['zookeeper/multi'],
};

const CLIENT_CALLS: Readonly<Record<Kind, readonly string[]>> = {
  zookeeper: ['setData', 'getData', 'create'],
  hdfs: ['append', 'complete', 'hadoop/create', 'rename', 'hadoop/delete', 'updatePipeline'],
  yarn: ['submitApplication', 'getNewApplication', 'addBlock', 'getJobReport'],
  hbase: ['mutate', 'get'],
  full: ['mutate', 'submitApplication'],
};

interface Aim {
  readonly dice: Dice;
  readonly cluster: Cluster;
  readonly role: Role;
  /** A selector of hosts. */
  readonly host: string;
  /** `for`, or nothing if the fault lasts until it is healed. */
  readonly duration: YamlMap;
}

export function drawFault(dice: Dice, cluster: Cluster): YamlMap {
  const role = drawRole(dice, cluster);
  const host = drawHosts(dice, cluster, role);
  const duration = dice.chance(65) ? { for: dice.pick(['2s', '8s', '25s', '50s']) } : {};
  const hasSessions = !cluster.hasHdfs || sessionHolders(cluster).length > 0;
  const draw = dice.pick([
    ...[ofProcess, ofProcess, ofProcess, ofPower, partition, slowLink, ofClock],
    ...[ofDisk, ofDisk, atCall, atCall, atEvent, atEvent],
    ...when(hasSessions, ofSession),
    ...when(canMove(cluster) || hadoopIsAtLeast(cluster, '3.3.2'), ofAddress),
  ]);
  // An earlier fault may have taken the target away.
  return { ...draw({ dice, cluster, role, host, duration }), 'if possible': true };
}

function ofProcess({ dice, cluster, role, duration }: Aim): YamlMap {
  const fault = dice.pick(['kill', 'kill', 'pause', 'pause', 'stop', 'restart']);
  return { fault, ...drawProcesses(dice, cluster, role), ...(fault === 'pause' && duration) };
}

function ofPower({ dice, cluster, host, duration }: Aim): YamlMap {
  if (dice.part('reboot').chance(30)) return { fault: 'reboot', host, ...duration };
  // Real: HBase does not sync its log, so a torn write can lose an edit on all replicas.
  const isTorn = !cluster.hasHBase && dice.chance(30);
  const data = isTorn ? { torn: true } : dice.chance(15) && { synced: true };
  const loss = !data && dice.part('drop-unsynced').chance(15) && { 'drop-unsynced': true };
  return { fault: 'power-off', host, ...data, ...loss, ...duration };
}

function drawLink({ dice, host }: Aim): YamlMap {
  const both = { between: [host, 'rest'] };
  return dice.pick<YamlMap>([both, both, { from: host, to: 'rest' }, { from: 'rest', to: host }]);
}

function partition(aim: Aim): YamlMap {
  const { dice, cluster, duration } = aim;
  const onePort = { ports: [dice.pick([zooKeeperPort(cluster), 2888, 3888])] };
  const part = dice.pick<YamlMap>([{}, {}, { 'only-new': true }, cluster.hasZooKeeper && onePort]);
  return { fault: 'partition', ...drawLink(aim), ...part, ...duration };
}

function slowLink(aim: Aim): YamlMap {
  const { dice, duration } = aim;
  const delay = { fault: 'delay', by: dice.pick(['50ms', '500ms', '3s']) };
  const loss = { fault: 'loss', rate: dice.pick(['5%', '30%']) };
  return { ...dice.pick<YamlMap>([delay, loss]), ...drawLink(aim), ...duration };
}

function ofClock({ dice, cluster, host, duration }: Aim): YamlMap {
  // Real: HBase orders the versions of a cell by the wall clock, so a write after a step back stays hidden.
  const change = dice.pick<YamlMap>([
    { rate: dice.pick([50000, -50000]) },
    !cluster.hasHBase && { offset: dice.pick(['20s', '10m', '2h']) },
    !cluster.hasHBase && { behind: dice.pick(['20s', '10m']) },
  ]);
  return { fault: 'clock', host, ...change, ...duration };
}

function ofAddress(aim: Aim): YamlMap {
  const { dice, cluster, role, duration } = aim;
  // Real: an older client of Hadoop never looks up a name again that did not resolve at first.
  const dns = dice.pick(['stale', hadoopIsAtLeast(cluster, '3.3.2') && 'removed']);
  const change = dice.pick<YamlMap>([
    hadoopIsAtLeast(cluster, '3.3.2') && { fault: 'unresolvable' },
    canMove(cluster) && { fault: 'replace', dns },
  ]);
  const host = dice.pick(hostsOf(cluster, role));
  // Real: if a NameNode rejects a DataNode whose name does not resolve, the DataNode never tries that NameNode again.
  const losesName = change.fault === 'unresolvable' || change.dns === 'removed';
  if (losesName && hostsOf(cluster, 'DataNode').includes(host)) return ofProcess(aim);
  return { ...change, host, ...duration };
}

/** Real: without a time-out, a call to an address that is gone waits for a quarter of an hour. */
function canMove(cluster: Cluster): boolean {
  const timeout = keyValue(cluster, 'core-site.xml', 'ipc.client.rpc-timeout.ms');
  return !cluster.hasHdfs || hadoopIsAtLeast(cluster, '3.4') || timeout !== undefined;
}

function sessionHolders({ hasControllers, counts, hasHBase }: Cluster): Role[] {
  return [
    ...when<Role>(hasControllers, 'DFSZKFailoverController'),
    ...when<Role>(counts.ResourceManager > 1, 'ResourceManager'),
    ...when<Role>(hasHBase, 'HMaster', 'HRegionServer'),
  ];
}

function ofSession({ dice, cluster }: Aim): YamlMap {
  const holder = cluster.hasHdfs
    ? drawProcess(dice, cluster, dice.pick(sessionHolders(cluster)))
    : { host: cluster.client };
  return { fault: 'expire-session', ...holder };
}

function ofDisk({ dice, cluster, role, host, duration }: Aim): YamlMap {
  const is = dice.pick(['full', 'slow', 'hung', 'failing']);
  const folder = dice.chance(60) && dataFolderOf(cluster, role);
  // A later `restart` cannot end while the disk hangs, so this fault always has an end.
  const end = is === 'hung' ? { for: '2m', ...duration } : duration;
  const degree = { full: { free: '4KB' }, slow: { factor: 1000 }, hung: {}, failing: {} }[is];
  const options = {
    ...(folder && { dir: folder, host: `any ${role}` }),
    ...(dice.chance(30) && degree),
  };
  return { fault: 'disk', host, is, ...options, ...end };
}

const FOLDER_KEYS: Partial<Record<Role, readonly [file: string, key: string]>> = {
  QuorumPeerMain: ['zoo.cfg', 'dataLogDir'],
  NameNode: ['hdfs-site.xml', 'dfs.namenode.name.dir'],
  JournalNode: ['hdfs-site.xml', 'dfs.journalnode.edits.dir'],
  DataNode: ['hdfs-site.xml', 'dfs.datanode.data.dir'],
  NodeManager: ['yarn-site.xml', 'yarn.nodemanager.local-dirs'],
};

/** The first of the folders that the configuration gives the role. */
function dataFolderOf(cluster: Cluster, role: Role): string | undefined {
  const place = FOLDER_KEYS[role];
  const [first] = String((place && keyValue(cluster, ...place)) ?? '').split(',');
  return first ? first.slice(first.indexOf('/data')) : undefined;
}

function atCall({ dice, cluster, role, duration }: Aim): YamlMap {
  const fault = dice.pick(['fail-call', 'lose-answer', 'hold-call']);
  const calls = CALLS[role];
  const call =
    calls && dice.chance(60)
      ? { ...drawProcess(dice, cluster, role), method: dice.pick(calls) }
      : { host: cluster.client, method: dice.pick(CLIENT_CALLS[cluster.kind]) };
  const path = call.method === 'setData' && dice.chance(50) && { path: '/counters/*' };
  return { fault, ...call, ...path, nth: dice.int(1, 2), ...(fault === 'hold-call' && duration) };
}

function atEvent({ dice, cluster, role, duration }: Aim): YamlMap {
  const events = EVENTS[role];
  const trigger =
    events && dice.chance(60)
      ? { event: dice.pick(events) }
      : { call: dice.pick(['fsync', 'write', 'rename', 'send', 'connect']) };
  const target = drawProcess(dice, cluster, role);
  const fault = dice.pick<YamlMap>([
    { fault: 'kill', ...target },
    { fault: 'pause', ...target, ...duration },
    { fault: 'power-off', host: target.host ?? target.process, ...duration },
  ]);
  return { ...fault, [dice.pick(['before', 'after'])]: { ...trigger, nth: dice.pick([1, 1, 3]) } };
}
