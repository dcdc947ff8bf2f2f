/** Pairs each built-in check and option with the commands that answer the same question. */

import { zkCli } from '../../draw/commands.ts';
import { type Dice, when } from '../../draw/dice.ts';
import { type Cluster, hostsOf, type Role, type YamlMap } from '../../draw/model.ts';
import { drawRole } from '../../draw/selectors.ts';
import { JOB, KEPT, TABLE } from './actions.ts';
import {
  type Complaint,
  type Complaints,
  notLed,
  notReady,
  notRedundant,
  notServing,
  notWhole,
} from './health.ts';
import * as read from './readings.ts';

export interface Question {
  /** The name under which its comparisons are counted: the check, and the option or value that it tries. */
  readonly pair: string;
  readonly check: YamlMap;
  readonly answer: read.Reading<boolean>;
  /** For a question of health: why the answer is no. */
  readonly complaints?: Complaints;
}

/** The checks, options and values that no command shows. */
export const UNPAIRED: Readonly<Record<string, string>> = {
  event: "Events exist only in the simulator's trace.",
  measure: 'A metric is computed from the activity of clients and daemons over a period.',
  'cluster except': 'It states an intention, which no command shows.',
  'file synced': 'Only a power failure shows what was synced.',
  'datanode is: stale': 'The report shows only the time of the last contact.',
};

export function drawQuestions(dice: Dice, cluster: Cluster): Question[] {
  const some = (count: number, draw: (dice: Dice, cluster: Cluster) => Question) =>
    Array.from({ length: count }, () => draw(dice, cluster));

  return [
    ofHealth('cluster led', { cluster: 'led' }, notLed(cluster)),
    ofHealth('cluster whole', { cluster: 'whole' }, notWhole(cluster)),
    // These two cost the most.
    dice.chance(50)
      ? ofHealth('cluster redundant', { cluster: 'redundant' }, notRedundant(cluster))
      : ofServing(cluster),
    ...some(2, ofReadiness),
    ...some(2, ofRole),
    ...some(2, ofProcess),
    ...some(1, ofCount),
    ...when(dice.chance(30), ofFile).map((draw) => draw(dice, cluster)),
    ...some(Number(cluster.hasZooKeeper && dice.chance(30)), ofLog),
    ...some(cluster.hasZooKeeper && !cluster.hasHdfs ? 3 : 0, ofZnode),
    ...some(Number(cluster.hasZooKeeper && cluster.hasHdfs && dice.chance(30)), ofZnode),
    ...some(cluster.hasHdfs ? 2 : 0, ofDataNode),
    ...some(cluster.hasHdfs ? 2 : 0, ofHdfsFile),
    ...some(cluster.hasYarn ? 3 : 0, ofApplication),
    ...some(cluster.hasHBase ? 2 : 0, ofRow),
    ...some(cluster.hasHBase ? 1 : 0, ofRegions),
  ];
}

function question<T>(
  pair: string,
  check: YamlMap,
  source: read.Reading<T>,
  holds: (value: T) => boolean | undefined,
): Question {
  return { pair, check, answer: read.mapped(source, holds) };
}

function ofHealth(pair: string, check: YamlMap, complaints: Complaints): Question {
  return { ...question(pair, check, complaints, ({ length }) => length === 0), complaints };
}

/** True without complaints, and no answer if all of them are of this kind. */
function noneBut(undecided: Complaint['what']) {
  return (complaints: readonly Complaint[]) => {
    if (complaints.length === 0) return true;
    return complaints.every(({ what }) => what === undecided) ? undefined : false;
  };
}

/** A write that hangs may yet succeed. The law of `serving` in ../draw.ts waits for it. */
function ofServing(cluster: Cluster): Question {
  const complaints = notServing(cluster);
  const check = { cluster: 'serving' };
  return { ...question('cluster serving', check, complaints, noneBut('hangs')), complaints };
}

/** Asks about one host, all of several, or any of several. */
function overHosts(
  dice: Dice,
  pair: string,
  check: YamlMap,
  hosts: readonly string[],
  holdsOn: (host: string) => read.Reading<boolean>,
): Question {
  const option = dice.pick(['host', 'host', 'any-host']);
  const asked = option === 'host' && dice.chance(70) ? [dice.pick(hosts)] : hosts;
  const decisive = option === 'any-host';

  return question(pair, { ...check, [option]: asked }, read.ofEach(asked.map(holdsOn)), (found) => {
    if (found.includes(decisive)) return decisive;
    return found.includes(undefined) ? undefined : !decisive;
  });
}

const STATES: Partial<Record<Role, readonly string[]>> = {
  QuorumPeerMain: ['leader', 'follower', 'follower', 'looking', 'observer', 'standalone'],
  NameNode: ['active', 'standby'],
  ResourceManager: ['active', 'standby'],
  HMaster: ['active', 'backup'],
};

function drawRoleWithState(dice: Dice, { roles }: Cluster): [Role, string] {
  const role = dice.pick(roles.filter((candidate) => candidate in STATES));
  return [role, dice.pick(STATES[role]!)];
}

/** A daemon that `jps` does not list is in no state. */
function isInState(cluster: Cluster, role: Role, host: string, is: string): read.Reading<boolean> {
  const [process, state] = [read.processState(host, role), read.roleState(cluster, role, host)!];
  return read.combined([process, state], (outputOf) => {
    const answer = state.from(outputOf);
    if (answer !== undefined) return answer === is;
    return process.from(outputOf) === 'gone' ? false : undefined;
  });
}

function ofRole(dice: Dice, cluster: Cluster): Question {
  const [role, is] = drawRoleWithState(dice, cluster);
  return overHosts(dice, 'role is', { role, is }, hostsOf(cluster, role), (host) =>
    isInState(cluster, role, host, is),
  );
}

function ofReadiness(dice: Dice, cluster: Cluster): Question {
  const states: Partial<Record<Role, unknown>> = {
    QuorumPeerMain: { matches: '^(leader|follower|observer|standalone)$' },
    DataNode: 'serving',
    NodeManager: 'registered',
    HRegionServer: 'online',
  };
  const role = dice.pick(cluster.roles.filter((candidate) => candidate in states));
  const host = dice.pick(hostsOf(cluster, role));
  const complaints = notReady(cluster, role, host);

  const check = { role, host, is: states[role], ready: true };
  return { ...question('role ready', check, complaints, noneBut('silent')), complaints };
}

function ofProcess(dice: Dice, cluster: Cluster): Question {
  const process = drawRole(dice, cluster);
  const is = dice.pick(['running', 'running', 'gone', 'paused', 'paused']);

  return overHosts(dice, 'process is', { process, is }, hostsOf(cluster, process), (host) =>
    read.mapped(read.processState(host, process), (state) => state === is),
  );
}

function ofCount(dice: Dice, cluster: Cluster): Question {
  const [role, state] = dice.chance(50)
    ? drawRoleWithState(dice, cluster)
    : [drawRole(dice, cluster), undefined];
  const hosts = hostsOf(cluster, role);
  const picked = dice.pick(hosts);
  const [filter, counted] = dice.pick<[YamlMap, string[]]>([
    [{}, hosts],
    [{ host: picked }, [picked]],
    [{ except: picked }, hosts.filter((host) => host !== picked)],
  ]);
  const is = state ? dice.int(0, 1) : Math.max(0, counted.length - dice.int(0, 1));

  const matchesOn = (host: string) =>
    state
      ? isInState(cluster, role, host, state)
      : read.mapped(read.processState(host, role), (seen) => seen !== 'gone');
  const check = { count: state ? `${state} ${role}` : role, ...filter, is };
  return question('count is', check, read.ofEach(counted.map(matchesOn)), (found) =>
    found.includes(undefined) ? undefined : found.filter(Boolean).length === is,
  );
}

/** The options that checks of a text share, each with its meaning. The text is null if its holder does not exist. */
function drawTextOption(dice: Dice): [string, YamlMap, (text: string | null) => boolean] {
  const word = dice.pick(['tea', 'tea', 'milk']);
  const exists = dice.chance(50);
  return dice.pick<ReturnType<typeof drawTextOption>>([
    ['exists', { exists }, (text) => (text !== null) === exists],
    ['is', { is: word }, (text) => text?.trimEnd() === word],
    ['contains', { contains: word }, (text) => text?.includes(word) ?? false],
  ]);
}

function ofFile(dice: Dice, cluster: Cluster): Question {
  const [name, option, holds] = drawTextOption(dice);
  const hosts = cluster.hosts.map((host) => host.name);
  return overHosts(dice, `file ${name}`, { file: KEPT, ...option }, hosts, (host) =>
    read.mapped(read.localFile(host), holds),
  );
}

function ofLog(dice: Dice, cluster: Cluster): Question {
  const log = 'QuorumPeerMain';
  const word = dice.pick(['LEADING', 'FOLLOWING']);
  const [name, option] = dice.pick<[string, YamlMap]>([
    ['contains', { contains: word }],
    ['is', { is: { contains: word } }],
  ]);
  return overHosts(dice, `log ${name}`, { log, ...option }, hostsOf(cluster, log), (host) =>
    read.zooKeeperLogHas(host, word),
  );
}

function ofZnode(dice: Dice, cluster: Cluster): Question {
  const server = dice.chance(30) && dice.pick(hostsOf(cluster, 'QuorumPeerMain'));
  const client = server ? `zkCli.sh -server ${server}:2181` : zkCli(cluster);
  const subject = { znode: KEPT, ...(server && { 'seen-from': server }) };
  const znode = read.znode(client);

  const ofText = () => {
    const [name, option, holds] = drawTextOption(dice);
    const check = { ...subject, ...option };
    return question(`znode ${name}`, check, znode, (found) => holds(found?.data ?? null));
  };
  const ofNumber = () => {
    const name = dice.pick(['dataVersion', 'cversion', 'aclVersion', 'numChildren', 'dataLength']);
    const value = dice.pick([0, 0, 1]) + (name === 'dataLength' ? 3 : 0);
    const check = { ...subject, [name]: value };
    return question(`znode ${name}`, check, znode, (found) => found?.stat[name] === `${value}`);
  };
  const ofOwner = () => {
    const owner = dice.pick(['0x0', '0x0', '0x1']);
    const check = { ...subject, owner };
    return question('znode owner', check, znode, (found) => found?.stat.ephemeralOwner === owner);
  };
  const ofChildren = () => {
    const children = dice.pick<string[]>([[], ['child']]);
    const listed = read.znodeChildren(client);
    const check = { ...subject, children };
    return question('znode children', check, listed, (names) => names === children.join(', '));
  };
  return dice.pick([ofText, ofText, ofNumber, ofNumber, ofOwner, ofChildren])();
}

const DATANODE_STATES: Record<string, (node: read.ReportedNode | undefined) => boolean> = {
  live: (node) => node?.isLive === true,
  dead: (node) => node?.isLive === false,
  unlisted: (node) => node === undefined,
  'in-service': (node) => node?.adminState === 'Normal',
  decommissioning: (node) => node?.adminState === 'Decommission in progress',
  decommissioned: (node) => node?.adminState === 'Decommissioned',
  'entering-maintenance': (node) => node?.adminState === 'Entering maintenance',
  'in-maintenance': (node) => node?.adminState === 'In maintenance',
};

function ofDataNode(dice: Dice, cluster: Cluster): Question {
  const datanode = dice.pick(hostsOf(cluster, 'DataNode'));
  const is = dice.pick(['live', 'dead', 'dead', 'unlisted', ...Object.keys(DATANODE_STATES)]);
  const report = read.fromActive(cluster, 'NameNode', read.dataNodes);

  return question(`datanode ${is}`, { datanode, is }, report, (nodes) =>
    DATANODE_STATES[is]!(nodes.find(({ host }) => host === datanode)),
  );
}

const HDFS_PROPERTIES: Record<string, readonly (string | number)[]> = {
  length: [3, 4],
  replication: [1, 2, 3],
  owner: ['root', 'ann'],
  group: ['supergroup', 'staff'],
  permission: ['rw-r--r--', 'rw-------'],
};

function ofHdfsFile(dice: Dice, cluster: Cluster): Question {
  const subject = { hdfs: KEPT, ...(dice.chance(20) && { host: cluster.client }) };
  const ask = <T>(option: YamlMap, source: read.Reading<T>, holds: (value: T) => boolean) =>
    question(`hdfs ${Object.keys(option)[0]}`, { ...subject, ...option }, source, holds);
  const isWanted = dice.chance(60);

  const ofProperty = () => {
    const name = dice.pick(Object.keys(HDFS_PROPERTIES));
    const value = dice.pick(HDFS_PROPERTIES[name]!);
    return ask({ [name]: value }, read.hdfsStatus(), (status) => status?.[name] === `${value}`);
  };
  const ofKind = () =>
    ask({ directory: isWanted }, read.hdfsStatus(), (status) =>
      status ? (status.kind === 'directory') === isWanted : false,
    );
  const ofText = () => {
    const [name, option, holds] = drawTextOption(dice);
    if (name === 'exists') return ask(option, read.hdfsStatus(), (status) => holds(status && ''));
    return ask(option, read.hdfsText(), (text) => text !== false && holds(text));
  };
  const ofReadability = () =>
    ask(
      { readable: isWanted },
      read.hdfsText(),
      (text) => text !== null && (text !== false) === isWanted,
    );
  const ofReplicas = () => {
    const count = dice.pick([1, 2, 2]);
    return ask({ 'live-replicas': count }, read.liveReplicas(), (live) => live === count);
  };
  return dice.pick([ofProperty, ofProperty, ofKind, ofText, ofText, ofReadability, ofReplicas])();
}

function ofApplication(dice: Dice): Question {
  const [option, field, value] = dice.pick([
    ['is', 'state', dice.pick(['ACCEPTED', 'RUNNING', 'FINISHED', 'FINISHED', 'KILLED'])],
    ['status', 'status', dice.pick(['SUCCEEDED', 'SUCCEEDED', 'UNDEFINED', 'KILLED', 'FAILED'])],
    ['attempts', 'attempts', dice.pick([1, 1, 2])],
  ]);
  const check = { application: JOB, [option]: value };
  return question(`application ${option}`, check, read.application(), (found) => {
    return found?.[field] === value;
  });
}

function ofRow(dice: Dice): Question {
  const [name, option, holds] = drawTextOption(dice);
  const check = { row: 'ann', table: TABLE, ...(dice.chance(50) && { column: 'f:drink' }) };
  return question(`row ${name}`, { ...check, ...option }, read.cell(), holds);
}

/** The master shows each server's last report, which may be this old. */
export const REGION_REPORT_S = 4;

function ofRegions(dice: Dice, cluster: Cluster): Question {
  const regions = dice.pick([TABLE, TABLE, 'all']);
  // `all` includes the two system tables.
  const open = dice.pick([0, 1, 1, 2]) + (regions === 'all' ? 2 : 0);

  const status = read.hbaseStatus(REGION_REPORT_S);
  const servers = hostsOf(cluster, 'HRegionServer').map((host) =>
    read.processState(host, 'HRegionServer'),
  );
  const isCounted = (table: string) => regions === 'all' || table === regions;

  // The states of the servers serve only to explain a difference.
  const count = read.combined([status, ...servers], (outputOf) => {
    return status.from(outputOf)?.regions.filter(isCounted).length;
  });
  return question('regions open', { regions, open }, count, (listed) => listed === open);
}
