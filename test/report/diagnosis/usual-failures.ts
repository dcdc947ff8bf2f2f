/** The table of usual failures. With seed 1, m2 leads ZooKeeper and the NameNode of m1 is active. */

export interface Row {
  readonly name: string;
  readonly cluster: string | object;
  readonly start?: string;
  readonly steps: readonly object[];
  readonly workloads?: object;
  /** The host that is asked about when all steps have passed; without it the last step fails. */
  readonly why?: string;
  readonly first: RegExp;
  readonly last: RegExp;
  /** Links that a person would not leave out. */
  readonly through?: readonly RegExp[];
}

const ZOOKEEPER = { extends: 'test/fixtures/failures/cluster.yaml', hosts: { c1: {} } };
const HDFS = 'clusters/ha-hdfs/cluster.yaml';
const SCHEDULERS = 'clusters/custom-role/cluster.yaml';

const hdfsWith = (conf: object, more: object = {}) => ({ extends: HDFS, conf, ...more });
const holdsSession = (fault: object) => [
  { terminal: 'client', host: 'c1', run: 'zkCli.sh -server m1:2181' },
  { type: 'create -e /lock 1', terminal: 'client' },
  fault,
  { wait: '50s' },
];

const zookeeper: readonly Row[] = [
  {
    name: 'the leader of ZooKeeper is killed',
    cluster: ZOOKEEPER,
    steps: [{ fault: 'kill', process: 'leader QuorumPeerMain' }, { wait: '5s' }],
    why: 'm3',
    first: /^m3 QuorumPeerMain is leader/,
    last: /^fault: kill/,
    through: [/m2 QuorumPeerMain is killed by SIGKILL/],
  },
  {
    name: 'the host of the leader loses power',
    cluster: ZOOKEEPER,
    steps: [{ fault: 'power-off', host: 'leader QuorumPeerMain' }, { wait: '30s' }],
    why: 'm3',
    first: /^m3 QuorumPeerMain is leader/,
    last: /^fault: power-off/,
    through: [/syncLimit \* tickTime = 10000 ms/, /m2 loses power/],
  },
  {
    name: 'the leader is paused',
    cluster: ZOOKEEPER,
    steps: [{ fault: 'pause', process: 'leader QuorumPeerMain' }, { wait: '30s' }],
    why: 'm3',
    first: /^m3 QuorumPeerMain is leader/,
    last: /^fault: pause/,
    through: [/m2 QuorumPeerMain is paused/],
  },
  {
    name: 'the leader is cut off while a host that it does not wait for has no power',
    cluster: ZOOKEEPER,
    steps: [
      { fault: 'power-off', host: 'c1' },
      { fault: 'partition', between: ['leader QuorumPeerMain', 'rest'] },
      { wait: '30s' },
    ],
    why: 'm3',
    first: /^m3 QuorumPeerMain is leader/,
    last: /^fault: partition/,
  },
  {
    name: 'ZooKeeper has no majority',
    cluster: ZOOKEEPER,
    steps: [
      { fault: 'kill', process: 'each follower QuorumPeerMain' },
      { wait: '5s' },
      { expect: { count: 'leader QuorumPeerMain', is: 1 } },
    ],
    first: /^m2 QuorumPeerMain is looking/,
    last: /^fault: kill/,
    through: [/stepped down: Not sufficient followers synced/],
  },
  {
    name: 'the host of a client loses power, and its session expires',
    cluster: ZOOKEEPER,
    steps: [
      ...holdsSession({ fault: 'power-off', host: 'c1' }),
      { expect: { event: 'zookeeper/session-expired', times: 0 } },
    ],
    first: /expired session .* after 30000 ms/,
    last: /^fault: power-off/,
    through: [/sessionTimeout = 30000 ms/, /c1 loses power/],
  },
  {
    name: 'a client is paused, and its session expires',
    cluster: ZOOKEEPER,
    steps: [
      ...holdsSession({ host: 'c1', run: 'pkill -STOP java' }),
      { expect: { event: 'zookeeper/session-expired', times: 0 } },
    ],
    first: /expired session .* after 30000 ms/,
    last: /^run: pkill -STOP/,
    through: [/c1 zkCli.sh is paused/],
  },
  {
    name: 'a client is cut off, and its session expires',
    cluster: ZOOKEEPER,
    steps: [
      ...holdsSession({ fault: 'partition', between: ['c1', 'rest'] }),
      { expect: { event: 'zookeeper/session-expired', times: 0 } },
    ],
    first: /expired session .* after 30000 ms/,
    last: /^fault: partition/,
  },
  {
    name: 'a client cannot reach its server',
    cluster: ZOOKEEPER,
    steps: [
      { fault: 'partition', between: ['c1', 'rest'] },
      { host: 'c1', run: 'zkCli.sh -server m1:2181 ls /' },
    ],
    first: /^c1 zkCli.sh .*sessionTimeout/,
    last: /^fault: partition/,
  },
  {
    name: 'a client asks a server that was stopped',
    cluster: ZOOKEEPER,
    steps: [
      { host: 'm1', run: 'zkServer.sh stop' },
      { host: 'c1', run: 'zkCli.sh -server m1:2181 ls /' },
    ],
    first: /^m1 QuorumPeerMain is killed/,
    last: /^run: zkServer.sh stop/,
  },
  {
    name: 'the disk of a server is full',
    cluster: ZOOKEEPER,
    steps: [
      { fault: 'disk', host: 'm3', is: 'full' },
      { host: 'm1', run: 'zkCli.sh -server m1:2181 create /a 1' },
      { expect: { process: 'QuorumPeerMain', host: 'm3', is: 'running' }, for: '30s' },
    ],
    first: /^m3 QuorumPeerMain exits with status 10/,
    last: /^fault: disk/,
    through: [/the log cannot be written/],
  },
  {
    name: 'a server has no myid: no event is the cause, and its log says why',
    cluster: ZOOKEEPER,
    start: 'configured',
    steps: [
      { host: 'm1', run: 'rm -rf /root/zookeeper-3.8.4/data' },
      { host: 'm1', run: 'zkServer.sh start' },
    ],
    first: /^m1 QuorumPeerMain exits with status 2/,
    last: /myid file is missing/,
  },
  {
    name: 'a key has a wrong value: no event is the cause, and the log says why',
    cluster: ZOOKEEPER,
    start: 'configured',
    steps: [
      { host: 'm1', run: 'echo tickTime=often >> /root/zookeeper-3.8.4/conf/zoo.cfg' },
      { host: 'm1', run: 'zkServer.sh start' },
    ],
    first: /^m1 QuorumPeerMain exits with status 2/,
    last: /often/,
  },
  {
    name: 'an event never comes, for no reason that is known',
    cluster: ZOOKEEPER,
    steps: [{ wait: { event: 'zookeeper/elected' }, within: '5s' }],
    first: /^$/,
    last: /^$/,
  },
];

const hdfs: readonly Row[] = [
  {
    name: 'the active NameNode is stopped',
    cluster: HDFS,
    steps: [{ host: 'm1', run: 'hdfs --daemon stop namenode' }, { wait: '5s' }],
    why: 'm2',
    first: /^m2 \w+ is active/,
    last: /^run: hdfs --daemon stop namenode/,
    through: [/won .*Lock/, /released .*Lock/, /SERVICE_NOT_RESPONDING/, /m1 NameNode exits/],
  },
  {
    name: 'the active NameNode is killed',
    cluster: HDFS,
    steps: [{ fault: 'kill', process: 'active NameNode' }, { wait: '5s' }],
    why: 'm2',
    first: /^m2 \w+ is active/,
    last: /^fault: kill/,
    through: [/is fenced/, /m1 NameNode is killed by SIGKILL/],
  },
  {
    name: 'the active NameNode is paused',
    cluster: HDFS,
    steps: [{ fault: 'pause', process: 'active NameNode' }, { wait: '80s' }],
    why: 'm2',
    first: /^m2 \w+ is active/,
    last: /^fault: pause/,
    through: [/ha.health-monitor.rpc-timeout.ms = 45000 ms/, /m1 NameNode is paused/],
  },
  {
    name: 'the host of the active NameNode loses power',
    cluster: HDFS,
    steps: [{ fault: 'power-off', host: 'active NameNode' }, { wait: '90s' }],
    why: 'm2',
    first: /^m2 \w+ is active/,
    last: /^fault: power-off/,
    through: [/expired session/, /m1 loses power/],
  },
  {
    name: 'the disk of the active NameNode is full',
    cluster: HDFS,
    steps: [{ fault: 'disk', host: 'active NameNode', is: 'full', free: '50MB' }, { wait: '5s' }],
    why: 'm2',
    first: /^m2 \w+ is active/,
    last: /^fault: disk/,
    through: [/SERVICE_UNHEALTHY/],
  },
  {
    name: 'the failover controller of the active NameNode is killed',
    cluster: HDFS,
    steps: [{ fault: 'kill', process: 'active DFSZKFailoverController' }, { wait: '20s' }],
    why: 'm2',
    first: /^m2 DataNode is serving/,
    last: /^fault: kill/,
    through: [
      /m2 NameNode is active/,
      /won .*Lock/,
      /expired session/,
      /m1 DFSZKFailoverController is killed by SIGKILL/,
    ],
  },
  {
    name: 'the session of the active side is expired',
    cluster: HDFS,
    steps: [
      {
        host: 'm3',
        run: 'zkCli.sh get -s /hadoop-ha/hdfs-cluster/ActiveStandbyElectorLock',
        expect: { output: '...\nephemeralOwner = <hex as session>\n...' },
      },
      { fault: 'expire-session', session: '${{ session }}' },
      { wait: '5s' },
    ],
    why: 'm2',
    first: /^m2 \w+ is active/,
    last: /^fault: expire-session/,
    through: [/won .*Lock/],
  },
  {
    name: 'fencing fails, so nobody takes over',
    cluster: hdfsWith({ 'hdfs-site.xml': { 'dfs.ha.fencing.methods': 'shell(/bin/false)' } }),
    steps: [
      { fault: 'kill', process: 'active NameNode' },
      { wait: '5s' },
      { expect: { count: 'active NameNode', is: 1 }, within: '20s' },
    ],
    first: /^m2 NameNode is still standby/,
    last: /^fault: kill/,
    through: [/false.* is not fenced/],
  },
  {
    name: 'a controller is asked for the state of a stopped NameNode',
    cluster: HDFS,
    steps: [
      { host: 'm1', run: 'hdfs --daemon stop namenode' },
      { wait: '10s' },
      { host: 'm3', run: 'hdfs haadmin -getServiceState nn1' },
    ],
    first: /^m1 NameNode exits/,
    last: /^run: hdfs --daemon stop namenode/,
  },
  {
    name: 'most JournalNodes are killed',
    cluster: HDFS,
    steps: [
      { fault: 'kill', process: 'majority of JournalNode' },
      { terminal: 'client', host: 'm3', run: 'hdfs dfs -mkdir /after &' },
      { expect: { process: 'NameNode', host: 'm1', is: 'running' }, for: '60s' },
    ],
    first: /^m1 NameNode exits/,
    last: /^fault: kill/,
    through: [/flush failed for required journal/, /JournalNode is killed by SIGKILL/],
  },
  {
    name: 'most JournalNodes are paused',
    cluster: HDFS,
    steps: [
      { fault: 'pause', process: 'majority of JournalNode' },
      { terminal: 'client', host: 'm3', run: 'hdfs dfs -mkdir /after &' },
      { expect: { process: 'NameNode', host: 'm1', is: 'running' }, for: '60s' },
    ],
    first: /^m1 NameNode exits/,
    last: /^fault: pause/,
    through: [/dfs.qjournal.write-txns.timeout.ms = 20000 ms/, /JournalNode is paused/],
  },
  {
    name: 'there are no JournalNodes',
    cluster: HDFS,
    start: 'formatted',
    steps: [
      { host: 'all', run: 'zkServer.sh start' },
      { host: 'm1', run: 'hdfs --daemon start namenode' },
      { host: 'm1', run: 'hdfs --daemon start zkfc' },
      { expect: { process: 'NameNode', host: 'm1', is: 'running' }, for: '60s' },
    ],
    first: /^m1 NameNode exits with status 1/,
    last: /^start: run: hdfs --daemon stop journalnode/,
    through: [/JournalNode exits/],
  },
  {
    name: 'a DataNode is dead',
    cluster: HDFS,
    steps: [
      { fault: 'kill', process: 'DataNode', host: 'm3' },
      { expect: { count: 'DataNode', is: 3 } },
    ],
    first: /^m3 DataNode is killed by SIGKILL/,
    last: /^fault: kill/,
  },
  {
    name: 'a failover controller finds no ZooKeeper',
    cluster: HDFS,
    start: 'formatted',
    steps: [
      { host: 'm1', run: 'hdfs --daemon start zkfc' },
      { expect: { process: 'DFSZKFailoverController', host: 'm1', is: 'running' }, for: '30s' },
    ],
    first: /^m1 DFSZKFailoverController exits with status 6/,
    last: /Unable to connect to ZooKeeper quorum at m1:2181/,
  },
  {
    name: 'a client waits for ever for a host without power',
    cluster: HDFS,
    workloads: {
      writer: { workload: 'hdfs-ha/append', host: 'm3', path: '/orders.log', every: '200ms' },
    },
    steps: [{ wait: '3s' }, { fault: 'power-off', host: 'active NameNode' }, { wait: '80s' }],
    first: /waits indefinitely for an answer from m1:9000 ipc.client.rpc-timeout.ms = 0 ms/,
    last: /^fault: power-off/,
    through: [/m1 loses power/],
  },
  {
    name: 'a client can write no more, since too few DataNodes are left',
    cluster: HDFS,
    workloads: {
      writer: { workload: 'hdfs-ha/append', host: 'm1', path: '/orders.log', every: '1s' },
    },
    steps: [
      { wait: '3s' },
      { fault: 'kill', process: 'DataNode', host: 'm3' },
      { wait: '20s' },
      { expect: { measure: 'writer.longest-gap', is: 'at most 10s' } },
    ],
    first: /no more good datanodes being available to try dfs\S+failure.policy = DEFAULT$/,
    last: /^fault: kill/,
  },
];

const schedulers: readonly Row[] = [
  {
    name: 'the leader of a role of one’s own is paused',
    cluster: SCHEDULERS,
    steps: [{ fault: 'pause', process: 'leading Scheduler' }, { wait: '20s' }],
    why: 'm2',
    first: /^m2 Scheduler is leading/,
    last: /^fault: pause/,
    through: [/expired session/, /Scheduler is paused/],
  },
  {
    name: 'the leader of a role of one’s own is killed',
    cluster: SCHEDULERS,
    steps: [{ fault: 'kill', process: 'leading Scheduler' }, { wait: '20s' }],
    why: 'm2',
    first: /^m2 Scheduler is leading/,
    last: /^fault: kill/,
    through: [/expired session/, /Scheduler is killed by SIGKILL/],
  },
  {
    name: 'the leader of a role of one’s own is cut off',
    cluster: SCHEDULERS,
    steps: [{ fault: 'partition', between: ['leading Scheduler', 'rest'] }, { wait: '20s' }],
    why: 'm2',
    first: /^m2 Scheduler is leading/,
    last: /^fault: partition/,
    through: [/expired session/],
  },
];

export const ROWS: readonly Row[] = [...zookeeper, ...hdfs, ...schedulers];
