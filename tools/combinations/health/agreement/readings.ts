/** What an operator types, and how the output is read. Nothing here shares code with the checks. */

import { when } from '../../draw/dice.ts';
import { type Cluster, hostsOf, type Role } from '../../draw/model.ts';
import { JOB, KEPT, limitedShell, TABLE } from './actions.ts';
import { ZOOKEEPER_DATA } from './cluster.ts';

export interface Output {
  readonly exit: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

export type OutputOf = (command: string) => Output;

/** A fact that some commands show. `from` returns undefined if they have given no answer. */
export interface Reading<T> {
  readonly commands: readonly string[];
  from(outputOf: OutputOf): T | undefined;
}

const LIMIT_S = 6;
const TIMED_OUT = 124;

function reading<T>(command: string, parse: (output: Output) => T | undefined): Reading<T> {
  return { commands: [command], from: (outputOf) => parse(outputOf(command)) };
}

function limited<T>(command: string, parse: (output: Output) => T | undefined): Reading<T> {
  return reading(`timeout ${LIMIT_S} ${command}`, parse);
}

export function mapped<T, U>(source: Reading<T>, map: (value: T) => U | undefined): Reading<U> {
  return combined([source], (outputOf) => {
    const value = source.from(outputOf);
    return value === undefined ? undefined : map(value);
  });
}

export function combined<T>(
  sources: readonly Reading<unknown>[],
  from: Reading<T>['from'],
): Reading<T> {
  return { commands: sources.flatMap(({ commands }) => commands), from };
}

export function ofEach<T>(sources: readonly Reading<T>[]): Reading<(T | undefined)[]> {
  return combined(sources, (outputOf) => sources.map((source) => source.from(outputOf)));
}

function matches(text: string, pattern: RegExp): string[][] {
  return [...text.matchAll(pattern)].map((match) => match.slice(1));
}

// Any host

/** `jps` names the processes, and `ps` shows which of them are suspended. */
export function processState(host: string, role: Role): Reading<'running' | 'paused' | 'gone'> {
  return limited(`ssh ${host} 'jps -m; ps aux | cut -c1-70'`, ({ exit, stdout }) => {
    if (exit !== 0) return undefined;
    const pid = new RegExp(`^(\\d+) ${role}( |$)`, 'm').exec(stdout)?.[1];
    if (pid === undefined) return 'gone';
    return new RegExp(`^\\S+ +${pid} .* T\\S* `, 'm').test(stdout) ? 'paused' : 'running';
  });
}

/** Null if there is no such file. */
export function localFile(host: string): Reading<string | null> {
  return limited(`ssh ${host} cat ${KEPT}`, ({ exit, stdout, stderr }) => {
    if (exit === 0) return stdout;
    return stderr.includes('No such file') ? null : undefined;
  });
}

export function zooKeeperLogHas(host: string, text: string): Reading<boolean> {
  const search = `cat /root/zookeeper*/logs/*.out | grep -c ${text}`;
  return limited(`ssh ${host} '${search}'`, ({ stdout }) =>
    stdout === '' ? undefined : Number(stdout) > 0,
  );
}

// The states of roles

/** The state that the daemon gives when it is asked. Undefined for a role that no command asks. */
export function roleState(cluster: Cluster, role: Role, host: string): Reading<string> | undefined {
  const number = hostsOf(cluster, role).indexOf(host) + 1;
  const word = ({ exit, stdout }: Output) => (exit === 0 ? stdout.trim() : undefined);

  switch (role) {
    case 'QuorumPeerMain':
      return limited(`ssh ${host} 'echo srvr | nc localhost 2181'`, ({ stdout }) =>
        stdout.includes('not currently serving') ? 'looking' : /^Mode: (.+)$/m.exec(stdout)?.[1],
      );
    case 'NameNode':
      return cluster.isHa
        ? limited(`hdfs haadmin -getServiceState nn${number}`, word)
        : mapped(isInSafeMode(host), () => 'active');
    case 'ResourceManager':
      return cluster.counts.ResourceManager > 1
        ? limited(`yarn rmadmin -getServiceState rm${number}`, word)
        : mapped(nodeManagers(), () => 'active');
    case 'HMaster':
      return mapped(masterBean(host), ({ state }) => state);
    default:
      return undefined;
  }
}

/** Reads something from the daemon that calls itself active, if exactly one does. */
export function fromActive<T>(
  cluster: Cluster,
  role: Role,
  readingOn: (host: string) => Reading<T>,
): Reading<T> {
  const hosts = hostsOf(cluster, role);
  const states = hosts.map((host) => roleState(cluster, role, host)!);
  const readings = hosts.map(readingOn);

  return combined([...states, ...readings], (outputOf) => {
    const active = readings.filter((_, at) => states[at]!.from(outputOf) === 'active');
    return active.length === 1 ? active[0]!.from(outputOf) : undefined;
  });
}

// ZooKeeper

export function epochOn(host: string): Reading<number> {
  return limited(`ssh ${host} cat ${ZOOKEEPER_DATA}/version-2/currentEpoch`, ({ exit, stdout }) =>
    exit === 0 ? Number(stdout) : undefined,
  );
}

export interface Znode {
  readonly data: string;
  readonly stat: Readonly<Record<string, string>>;
}

/** Asks one server, or else whichever the client finds. Null if there is no such znode. */
function askZooKeeper<T>(
  client: string,
  command: string,
  parse: (stdout: string) => T,
): Reading<T | null> {
  return limited(`${client} ${command} ${KEPT}`, ({ exit, stdout, stderr }) => {
    if (exit === 0) return parse(stdout);
    return /Node does not exist|NoNode/.test(stderr) ? null : undefined;
  });
}

export function znode(client: string): Reading<Znode | null> {
  return askZooKeeper(client, 'get -s', (stdout) => ({
    data: /^(.*)\ncZxid/m.exec(stdout)![1]!,
    stat: Object.fromEntries(matches(stdout, /^(\w+) = (.*)$/gm)),
  }));
}

export function znodeChildren(client: string): Reading<string | null> {
  return askZooKeeper(client, 'ls', (stdout) => /^\[(.*)\]$/m.exec(stdout)![1]!);
}

// HDFS

export interface ReportedNode {
  readonly host: string;
  readonly isLive: boolean;
  readonly adminState: string;
}

export function dataNodes(nameNode: string): Reading<ReportedNode[]> {
  return limited(`hdfs dfsadmin -fs hdfs://${nameNode}:8020 -report`, ({ exit, stdout }) => {
    if (exit !== 0) return undefined;
    const sections = stdout.split(/^(?=\w[\w ]* datanodes \()/m);
    const nodesUnder = (heading: string) =>
      matches(
        sections.find((section) => section.startsWith(heading)) ?? '',
        /^Hostname: (\S+)\n(?:Rack: .*\n)?Decommission Status : (.+)$/gm,
      ).map(([host, state]) => ({ host: host!, isLive: heading === 'Live', adminState: state! }));
    return [...nodesUnder('Live'), ...nodesUnder('Dead')];
  });
}

export function isInSafeMode(nameNode: string): Reading<boolean> {
  return limited(`hdfs dfsadmin -fs hdfs://${nameNode}:8020 -safemode get`, ({ exit, stdout }) =>
    exit === 0 ? stdout.includes('is ON') : undefined,
  );
}

/** The blocks that are under-replicated, missing or corrupt. */
export function weakBlocks(): Reading<{ path: string; liveReplicas: number }[]> {
  return limited('hdfs fsck /', ({ stdout }) => {
    if (!stdout.includes('FSCK ended')) return undefined;
    const pattern = /^(\/\S+): +(?:Under replicated .* found (\d+) live|MISSING|CORRUPT)/gm;
    return matches(stdout, pattern).map(([path, live = 0]) => ({
      path: path!,
      liveReplicas: +live,
    }));
  });
}

function askHdfs<T>(command: string, parse: (stdout: string) => T): Reading<T | null> {
  return limited(`hdfs dfs ${command} ${KEPT}`, ({ exit, stdout, stderr }) => {
    if (exit === 0) return parse(stdout);
    return stderr.includes('No such file') ? null : undefined;
  });
}

/** The fields have the names of the check's options. Null if there is no such file. */
export function hdfsStatus(): Reading<Record<string, string> | null> {
  const names = ['kind', 'length', 'replication', 'owner', 'group', 'permission'];
  return askHdfs("-stat '%F,%b,%r,%u,%g,%A'", (stdout) => {
    const values = stdout.trim().split(',');
    return Object.fromEntries(names.map((name, at) => [name, values[at]!]));
  });
}

/** Null if there is no such file, and false if its block cannot be read. */
export function hdfsText(): Reading<string | null | false> {
  const text = askHdfs('-cat', (stdout) => stdout);
  return combined([text], (outputOf) => {
    const { exit, stderr } = outputOf(text.commands[0]!);
    const findsNoReplica = /Could not obtain|No live nodes contain/.test(stderr);
    return exit !== 0 && findsNoReplica ? false : text.from(outputOf);
  });
}

export function liveReplicas(): Reading<number> {
  return limited(`hdfs fsck ${KEPT} -files -blocks`, ({ stdout }) => {
    const counts = matches(stdout, /len=\d+ (?:Live_repl=(\d+)|MISSING)/g);
    return counts.length === 0 ? undefined : Math.min(...counts.map(([count = 0]) => +count));
  });
}

// YARN

export function nodeManagers(): Reading<{ host: string; state: string }[]> {
  return limited('yarn node -list -all', ({ exit, stdout }) => {
    if (exit !== 0) return undefined;
    const rows = matches(stdout, /^ *(\S+):-?\d+\t *([A-Z]+)\t/gm);
    return rows.map(([host, state]) => ({ host: host!, state: state! }));
  });
}

export interface Application {
  readonly state: string;
  readonly status: string;
  readonly attempts: number;
}

/** The newest application with the job's name. Null if there is none. */
export function application(): Reading<Application | null> {
  const yarn = `timeout ${LIMIT_S} yarn`;
  const script = [
    `list=$(${yarn} application -list -appStates ALL)`,
    `id=$(echo "$list" | grep '${JOB}' | cut -f1 | sort | tail -1)`,
    `if [ -n "$id" ]; then ${yarn} application -status $id && ${yarn} applicationattempt -list $id; fi`,
  ];
  return reading(script.join(' && '), ({ exit, stdout }) => {
    if (exit !== 0) return undefined;
    if (stdout === '') return null;
    return {
      state: /^\tState : (\w+)/m.exec(stdout)![1]!,
      status: /^\tFinal-State : (\w+)/m.exec(stdout)![1]!,
      attempts: Number(/application attempts :(\d+)/.exec(stdout)![1]),
    };
  });
}

// HBase

/** The shell talks only to the active master, so the state of each is read from its web port. */
function masterBean(host: string): Reading<{ state: string }> {
  const url = `${host}:16010/jmx?qry=Hadoop:service=HBase,name=Master,sub=Server`;
  return limited(`curl -s '${url}'`, ({ stdout }) => {
    const isActive = /"tag.isActiveMaster": "(\w+)"/.exec(stdout)?.[1];
    if (isActive === undefined) return undefined;
    if (isActive === 'false') return { state: 'backup' };
    const isInitialized = !stdout.includes('"masterFinishedInitializationTime": 0');
    return { state: isInitialized ? 'active' : 'initializing' };
  });
}

export interface HBaseStatus {
  readonly liveServers: readonly string[];
  readonly regionsInTransition: number;
  /** The table of each region that a live server has reported. */
  readonly regions: readonly string[];
}

/** @param afterS how long to wait first */
export function hbaseStatus(afterS = 0): Reading<HBaseStatus> {
  const command = limitedShell(LIMIT_S, "status 'detailed'");
  return reading(afterS > 0 ? `sleep ${afterS}; ${command}` : command, ({ exit, stdout }) => {
    if (exit !== 0) return undefined;
    const live = /live servers\n([\s\S]*?)^\d+ dead servers/m.exec(stdout)![1]!;
    return {
      liveServers: matches(live, /^ {4}(\S+):\d+ \d+$/gm).flat(),
      regionsInTransition: Number(/^(\d+) regionsInTransition/m.exec(stdout)![1]),
      regions: matches(live, /^ {8}"([^,]+),/gm).flat(),
    };
  });
}

/** The value of the row's only cell. Null if the row has none. */
export function cell(): Reading<string | null> {
  return reading(limitedShell(LIMIT_S, `get '${TABLE}', 'ann'`), ({ exit, stdout }) =>
    exit === 0 ? (/value=(.*)$/m.exec(stdout)?.[1] ?? null) : undefined,
  );
}

// Writes

export const NEW_FILES = '/later-';

export type WriteResult = 'written' | 'refused' | 'hangs' | 'disabled';

/** A write to each system. For YARN, a running node stands for the job, which would double the cost of a case. */
export function writes(cluster: Cluster): Reading<WriteResult>[] {
  const resultOf = ({ exit, stdout, stderr }: Output): WriteResult => {
    if (exit === 0) return 'written';
    if (`${stdout}${stderr}`.includes('is disabled')) return 'disabled';
    return exit === TIMED_OUT ? 'hangs' : 'refused';
  };
  // Real: zkCli.sh gives up if the first server that it tries does not serve.
  const create = hostsOf(cluster, 'QuorumPeerMain')
    .map((host) => `timeout 2 zkCli.sh -server ${host}:2181 create -s /later x`)
    .join(' || ');
  const nodes = nodeManagers();
  const yarn = combined<WriteResult>([nodes], (outputOf) => {
    const listed = nodes.from(outputOf);
    if (!listed) return 'hangs';
    return listed.some(({ state }) => state === 'RUNNING') ? 'written' : 'refused';
  });

  return [
    ...when(cluster.hasZooKeeper, reading(create, resultOf)),
    ...when(cluster.hasHdfs, limited(`hdfs dfs -put /etc/hostname ${NEW_FILES}$RANDOM`, resultOf)),
    ...when(cluster.hasYarn, yarn),
    ...when(
      cluster.hasHBase,
      reading(limitedShell(LIMIT_S, `put '${TABLE}', 'bob', 'f:drink', 'milk'`), resultOf),
    ),
  ];
}
