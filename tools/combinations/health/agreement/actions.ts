/** Draws what happens between two rounds of questions: faults, repairs, configuration mistakes and changes of data. */

import { hbaseShell, zkCli } from '../../draw/commands.ts';
import { type Dice, when } from '../../draw/dice.ts';
import { type Cluster, hostsOf, type Role, type YamlMap } from '../../draw/model.ts';
import { drawProcess, drawProcesses, drawRole } from '../../draw/selectors.ts';
import { HOST_LISTS, jsonHostList, type SmallCluster } from './cluster.ts';

/** The name of the znode, the HDFS file, the local file and (without the slash) the table that questions ask about. */
export const KEPT = '/kept';
export const TABLE = 'kept';
export const JOB = 'word count';

export interface Action {
  readonly steps: readonly YamlMap[];
  /** The host on which it makes daemons listen on a loopback address: those of one role, or else all. */
  readonly loopback?: { readonly host: string; readonly role?: Role };
  /** The worker that it asks a master to decommission. */
  readonly excluded?: { readonly host: string; readonly role: Role };
}

const HEAL = { heal: 'everything' };
const HOST_NAME_FILE = '/etc/hostname';
const EXAMPLES = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar';
const START_JOB = `yarn jar ${EXAMPLES} wordcount ${KEPT} /out-$RANDOM >/dev/null 2>&1 &`;

/** The file and the property with which a role is bound to one address. */
const BIND_PROPERTIES: Partial<Record<Role, readonly [file: string, key: string]>> = {
  QuorumPeerMain: ['zoo.cfg', 'clientPortAddress'],
  NameNode: ['hdfs-site.xml', 'dfs.namenode.rpc-bind-host'],
  JournalNode: ['hdfs-site.xml', 'dfs.journalnode.rpc-bind-host'],
  ResourceManager: ['yarn-site.xml', 'yarn.resourcemanager.bind-host'],
  NodeManager: ['yarn-site.xml', 'yarn.nodemanager.bind-host'],
  HMaster: ['hbase-site.xml', 'hbase.master.ipc.address'],
  HRegionServer: ['hbase-site.xml', 'hbase.regionserver.ipc.address'],
};

export function storeData(dice: Dice, cluster: Cluster): YamlMap[] {
  const lines = [
    ...when(cluster.hasZooKeeper, `${zkCli(cluster)} create ${KEPT} tea`),
    ...when(cluster.hasHdfs, `printf tea | hdfs dfs -put - ${KEPT}`),
    ...when(
      cluster.hasHBase,
      hbaseShell(`create '${TABLE}', 'f'`, `put '${TABLE}', 'ann', 'f:drink', 'tea'`),
    ),
    ...when(cluster.hasYarn && dice.chance(60), START_JOB),
  ];
  return [
    { write: KEPT, host: dice.pick(cluster.hosts).name, content: 'tea' },
    ...lines.map((run) => ({ host: cluster.client, run })),
  ];
}

export function drawAction(dice: Dice, cluster: SmallCluster, isFirst: boolean): Action {
  const draw = dice.pick([
    ...[processFault, processFault, restart, restart, powerFault, partition, partition],
    ...[wrongAddress, changeOfData, changeOfData],
    ...when(cluster.hasHdfs, changeOfHostList, changeOfHostList, lossOfDataNode),
    ...when(!isFirst, heal, heal, heal, heal),
  ]);
  return draw(dice, cluster);
}

/** An earlier fault may have taken the target away. */
function fault(options: YamlMap): YamlMap {
  return { ...options, 'if possible': true };
}

/** Types a command that may fail or hang, as things may be broken. */
function attempt({ client }: Cluster, run: string): YamlMap {
  return { host: client, run, exit: 'any' };
}

/** Writes through `ssh`, because a `write` step fails on a host without power. */
function onHost(cluster: Cluster, host: string, script: string): YamlMap {
  return { ...attempt(cluster, `timeout 3 ssh ${host} bash`), stdin: `${script}\n` };
}

function drawDuration(dice: Dice): YamlMap {
  return dice.chance(40) ? { for: dice.pick(['2s', '8s', '25s']) } : {};
}

function processFault(dice: Dice, cluster: Cluster): Action {
  const name = dice.pick(['kill', 'stop', 'pause']);
  const target = drawProcesses(dice, cluster, drawRole(dice, cluster));
  const duration = name === 'pause' && drawDuration(dice);
  return { steps: [fault({ fault: name, ...target, ...duration })] };
}

function restart(dice: Dice, cluster: Cluster): Action {
  const target = drawProcess(dice, cluster, drawRole(dice, cluster));
  return { steps: [fault({ fault: 'restart', ...target })] };
}

/** Waits until shortly before the NameNode reports the DataNode as dead, which other faults rarely last for. */
function lossOfDataNode(): Action {
  return { steps: [fault({ fault: 'kill', process: 'any DataNode' }), { wait: '19s' }] };
}

function powerFault(dice: Dice, cluster: Cluster): Action {
  const host = dice.pick(hostsOf(cluster, drawRole(dice, cluster)));
  return { steps: [fault({ fault: 'power-off', host, ...drawDuration(dice) })] };
}

/** The operator's host is on neither side, so that commands can still see both. */
function partition(dice: Dice, cluster: Cluster): Action {
  const host = dice.pick(hostsOf(cluster, drawRole(dice, cluster)));
  const others = cluster.hosts
    .filter(({ name, roles }) => name !== host && roles.length > 0)
    .map(({ name }) => name);
  if (others.length === 0) return restart(dice, cluster);

  const cut = { fault: 'partition', between: [host, others], ...drawDuration(dice) };
  return { steps: [fault(cut)] };
}

function heal(): Action {
  return { steps: [HEAL] };
}

/** Restarts a daemon on a loopback address, through its bind property or Debian's line in `/etc/hosts`. */
function wrongAddress(dice: Dice, cluster: Cluster): Action {
  const process = drawRole(dice, cluster);
  const host = dice.pick(hostsOf(cluster, process));
  const [file, key] = BIND_PROPERTIES[process] ?? [];

  const restarted = fault({ fault: 'restart', process, host });

  if (key && dice.chance(55)) {
    // `configure` needs a host that has power.
    const edit = [HEAL, { configure: file, host, set: { [key]: '127.0.0.1' } }];
    return { steps: [...edit, restarted], loopback: { host, role: process } };
  }

  const edit = onHost(cluster, host, `sed -i '1i 127.0.1.1 ${host}' /etc/hosts`);
  return { steps: [edit, restarted], loopback: { host } };
}

/** Excludes a worker, drops it from the include file, or takes it back: on all masters, or by mistake on one. */
function changeOfHostList(dice: Dice, cluster: SmallCluster): Action {
  const role = dice.pick(['DataNode', cluster.hasYarn && 'NodeManager']);
  const masters = hostsOf(cluster, role === 'DataNode' ? 'NameNode' : 'ResourceManager');
  const edited = dice.chance(75) ? masters : [dice.pick(masters)];
  const worker = dice.pick(hostsOf(cluster, role));
  const script = drawListEdit(dice, cluster, role, worker);
  const tool = role === 'DataNode' ? 'hdfs dfsadmin' : 'yarn rmadmin';

  const edits = edited.map((host) => onHost(cluster, host, script));
  const refresh = when(dice.chance(85), attempt(cluster, `timeout 8 ${tool} -refreshNodes`));
  const isExcluded = script === exclusionOf(role, worker);
  return { steps: [...edits, ...refresh], ...(isExcluded && { excluded: { host: worker, role } }) };
}

type ListedRole = keyof typeof HOST_LISTS;

function exclusionOf(role: ListedRole, worker: string): string {
  return `echo ${worker} > ${HOST_LISTS[role].exclude}`;
}

function drawListEdit(dice: Dice, cluster: SmallCluster, role: ListedRole, worker: string): string {
  const { include, exclude } = HOST_LISTS[role];
  if (role === 'DataNode' && cluster.hasJsonHostList) {
    const state = dice.pick(['IN_MAINTENANCE', 'IN_MAINTENANCE', 'DECOMMISSIONED', 'NORMAL']);
    return `echo '${jsonHostList(cluster, { [worker]: state }).trim()}' > ${include}`;
  }

  const others = hostsOf(cluster, role).filter((host) => host !== worker);
  return dice.pick([
    exclusionOf(role, worker),
    exclusionOf(role, worker),
    `printf '%s\\n' ${[...others, cluster.client].join(' ')} > ${include}`,
    `: > ${exclude}; : > ${include}`,
  ]);
}

function changeOfData(dice: Dice, cluster: Cluster): Action {
  const lines = dice.pick([
    cluster.hasZooKeeper && !cluster.hasHBase && !cluster.hasYarn && zooKeeperChanges(cluster),
    cluster.hasHdfs && hdfsChanges(cluster),
    cluster.hasYarn && YARN_CHANGES,
    cluster.hasYarn && YARN_CHANGES,
    cluster.hasHBase && HBASE_CHANGES,
    cluster.hasHBase && HBASE_CHANGES,
  ]);
  return { steps: [attempt(cluster, dice.pick(lines))] };
}

function zooKeeperChanges(cluster: Cluster): string[] {
  return [
    `set ${KEPT} milk`,
    `create ${KEPT}/child x`,
    `create -e ${KEPT}/child x`,
    `deleteall ${KEPT}`,
    `setAcl ${KEPT} world:anyone:cdrwa`,
  ].map((command) => `timeout 8 ${zkCli(cluster)} ${command}`);
}

function hdfsChanges({ isHa }: Cluster): string[] {
  return [
    `dfs -appendToFile ${HOST_NAME_FILE} ${KEPT}`,
    `dfs -setrep 1 ${KEPT}`,
    `dfs -setrep 3 ${KEPT}`,
    `dfs -chmod 600 ${KEPT}`,
    `dfs -chown ann:staff ${KEPT}`,
    `dfs -rm ${KEPT}`,
    'dfsadmin -safemode enter',
    ...when(isHa, 'haadmin -failover nn1 nn2', 'haadmin -failover nn2 nn1'),
  ].map((command) => `timeout 8 hdfs ${command}`);
}

const YARN_CHANGES = [
  START_JOB,
  "timeout 8 yarn application -kill $(timeout 8 yarn application -list | grep -o 'application_[0-9_]*' | head -1)",
];

/** Gives `hbase shell` a time limit, and one command. */
export function limitedShell(seconds: number, command: string): string {
  return hbaseShell(command).replace('| hbase', `| timeout ${seconds} hbase`);
}

const HBASE_CHANGES = [
  `put '${TABLE}', 'ann', 'f:drink', 'milk'`,
  `deleteall '${TABLE}', 'ann'`,
  `split '${TABLE}', 'm'`,
  `disable '${TABLE}'`,
  `flush '${TABLE}'`,
].map((command) => limitedShell(8, command));
