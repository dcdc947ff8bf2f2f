/**
 * Where the simulation is known to differ from a saved outcome of the real software. The tests demand
 * exactly these differences, and docs/evidence/scenarios.md lists them. Remove an entry when its cause is mended.
 */

import type { OutcomeDifference } from '../../features/compare/outcome.ts';

interface KnownDifference {
  /** `STEP WHAT` for each difference that `quorate compare --json` lists. A `count` is a `measure` that is no duration. */
  readonly at: readonly `${string} ${OutcomeDifference['what'] | 'count'}`[];
  readonly why: string;
}

export function differsInResult({ at }: KnownDifference): boolean {
  return at.some((difference) => / (result|exit code|lost writes|count)$/.test(difference));
}

const NO_USAGE_TEXT =
  'both reject an option that this release lacks, but only the real command prints its usage';
const NO_EXIT_LINE = 'the real server also logs "Exiting JVM" with its code';
const CLOSE_WARNING = 'the real client logs a warning when its connection closes';
const NO_CAUSES = 'the real error also lists its causes';
const FULL_CLASS_NAMES = 'the real log has full class names';
const OWN_HELP = "Quorate's help texts are in its own words";
const LATE_EXIT =
  'the real daemon failed only after the start script had checked it, so the script returned 0';

/** By the name of the scenario. In `test/real/partial`, the name starts with the round, and in `releases` with the release. */
export const KNOWN_DIFFERENCES: Readonly<Record<string, KnownDifference>> = {
  'zookeeper 3.4.14: a partitioned leader cannot commit writes': {
    at: ['8 output'],
    why: 'the real `zkCli.sh` uses JLine on a pipe too, and printed the disconnection before it exited',
  },
  'hadoop 2.7.7: forcing a transition to standby leaves no active ResourceManager': {
    at: ['start result'],
    why: 'the real ResourceManagers do not start, because this release ignores `hadoop.zk.address`. The simulated ones accept the newer name, and the run prints a note',
  },
  'hadoop 2.7.7: a failover loses the job when recovery is disabled': {
    at: ['start result'],
    why: 'the real ResourceManagers ignore `hadoop.zk.address` here too, and the run prints the same note',
  },
  'hadoop 2.10.2: /jmx and /isActive reflect a failover': {
    at: ['1 output', '2 output'],
    why: 'the real bean lists its attributes in another order, and the older Jetty has another page for status 404. Both fail, since this release has no `/isActive`',
  },
  "hadoop 2.7.7: the active NameNode's host is partitioned and later reconnects [zookeeper: led there]":
    {
      at: ['5 result'],
      why: 'the real standby was still connecting to the isolated JournalNode, and became active only after the partition. The simulated one takes over too early for the check',
    },
  'hadoop 2.7.7: a NameNode aborts because a majority of JournalNodes is down': {
    at: ['6 output'],
    why: NO_USAGE_TEXT,
  },
  "hadoop 2.7.7: the active NameNode's JVM pauses for a minute": {
    at: ['9 output'],
    why: NO_USAGE_TEXT,
  },
  'hadoop 2.7.7: the ResourceManager rejects a NodeManager with too few resources': {
    at: ['2 exit code'],
    why: LATE_EXIT,
  },
  'hadoop 2.10.2: the ResourceManager rejects a NodeManager with too few resources': {
    at: ['2 exit code'],
    why: LATE_EXIT,
  },
  'hadoop 2.10.2: a tour of the HDFS administration commands': {
    at: ['2 output'],
    why: NO_USAGE_TEXT,
  },
  "hadoop 2.10.2: the textbook's lab as printed, with its mistakes fixed one at a time [mended: and hadoop-env.sh]":
    {
      at: ['5.7 output', '7.1 output'],
      why: 'the real layout version is older, and the other NameNode won the election',
    },
  'hadoop 2.10.2: an administrator activates ResourceManagers manually': {
    at: ['8 output'],
    why: 'the usage text is worded differently',
  },
  'hadoop 3.1.4: running formatZK while the ZKFCs are up leaves two active NameNodes': {
    at: ['4 output', '11 output'],
    why: 'a real log line follows the prompt, and the real error names its cause. Both fail to delete the znodes',
  },
  'hadoop 3.1.4: a DataNode fails to start because the old process is still running': {
    at: ['5 output', '6 output'],
    why: 'the real log has full class names, and `fuser` prints another pid',
  },
  'hadoop 3.1.4: sshfence cannot read a private key that works with ssh': {
    at: ['7 output'],
    why: 'the key of a real host has no comment',
  },
  'hadoop 3.1.4: a NameNode was down for so long that the edits it needs have been purged': {
    at: ['5 exit code', '8 output'],
    why: `${LATE_EXIT}. The real layout version is also older`,
  },
  'hbase 2.6.4-hadoop3: the master fails to start without hbase.version': {
    at: ['5 output'],
    why: "just after the master's exit, only the simulated `jps` lists the JVM that clears its znode",
  },
  'hadoop 3.5.0: sshfence cannot read a private key that works with ssh': {
    at: ['7 output'],
    why: 'the key of a real host has no comment',
  },
  'hadoop 3.5.0: a NameNode aborts on a log roll because its directory was deleted': {
    at: ['5 output'],
    why: 'the real `-bootstrapStandby` prints a newer layout version and two more fields',
  },
  "zookeeper 3.10.0: an exclusive lock passes to the next client when its holder's session expires":
    {
      at: ['12 time'],
      why: 'the real client reconnected 4 s sooner, probably because its kernel repeats a SYN more often (`tcp_syn_linear_timeouts`)',
    },
  'YARN refuses jobs and refreshes': {
    at: ['8 output'],
    why: "the real client did not print why the job's only task attempt failed; refusals/one-host.yaml asks the NodeManager",
  },
  'HDFS refuses numbers, and a name that does not resolve': {
    at: ['2 output'],
    why: 'the real NameNode did not end within the 30 s of the step, on a busy machine; refusals/one-host.yaml tries a DataNode',
  },
  'everyday HDFS commands': {
    at: ['33 output', '37 exit code', '37 output', '38 exit code', '38 output'],
    why: "real hosts lack the static web pages of HDFS, which only Apache's distribution has",
  },
  'everyday YARN commands': {
    at: ['5 output', '6 output', '12 output', '21 output', '23 output', '27 output'],
    why: "simulated nodes report no use of memory or CPU (5, 6, 12), containers lack the launch script's logs and `syslog.shuffle` (21, 27), and the real job had made less progress, on a busy machine (23)",
  },
  'everyday HBase commands': {
    at: [
      '1 exit code',
      '1 output',
      '6 output',
      '9 exit code',
      '9 output',
      '10 exit code',
      '10 output',
    ],
    why: 'the real shell is that of HBase 2.4, which fails on `exit` with `-n`, and whose `zk_dump` does not work with a newer client. The real master also rejects a MOB compaction, whereas the simulation runs a normal one, with a note. `hbck` counts only tables that are a minute old, which they are only after the slow real shells (6)',
  },
  'a ZooKeeper server fails to start because its data is corrupt': {
    at: ['4 exit code', '4 output'],
    why: 'the real server was still alive when the start script checked it after one second, so the script reported success. The server fails on both sides',
  },
  'a job waits for a task that died with its NodeManager [timeout: 30000]': {
    at: ['7 output'],
    why: 'the real message of the failed cleanup has a stack trace',
  },
  "the start script speeds up recovery by deleting a crashed RegionServer's znode": {
    at: ['end.2 measure', 'end.2 measure'],
    why: 'the real clients waited 19 s, not 8 s. The wait includes the start of the JVM that deletes the znode',
  },
  'restarting a crashed RegionServer avoids the wait for session expiry': {
    at: ['end.2 measure', 'end.2 measure'],
    why: 'the real clients waited 33 s, not 8 s. The wait includes the start of the new RegionServer',
  },
  'HBase aborts when all DataNodes stay unreachable': {
    at: ['3.2 exit code'],
    why: 'the real master answered a repeated `create` with the id of its procedure, so the client went on waiting for the result. The simulated client fails when the master aborts',
  },
  'graceful_stop.sh moves the regions away and back, over a lossy link': {
    at: ['3 output'],
    why: 'the real warm-up took only 0.7 s, so the region moved before the server had reported, and RegionMover was stuck for a minute. The simulation wins that race, with a note',
  },
  "the textbook's lab as printed, with its mistakes fixed one at a time [mended: and hadoop-env.sh]":
    { at: ['7.1 output'], why: 'the other NameNode won the real election' },
  'a tour of the HDFS administration commands': { at: ['12 output'], why: OWN_HELP },
  'an administrator fails over manually with haadmin': { at: ['1 output'], why: OWN_HELP },
  'a client mistakes the nameservice for a hostname': { at: ['3 output'], why: OWN_HELP },
  'running formatZK while the ZKFCs are up leaves two active NameNodes': {
    at: ['9 result'],
    why: 'the real `-formatZK` hung in a deadlock (ZOOKEEPER-4504), which the simulation only notes',
  },
  'regions are split, moved and merged': {
    at: ['6 output'],
    why: 'the simulated merge is faster, so `list_regions` comes before the server has reported the new region',
  },
  'files survive the loss of a rack': {
    at: ['4 output'],
    why: 'the replicas were placed on other DataNodes',
  },
  'a DataNode fails to start because the old process is still running': {
    at: ['5 output', '6 output'],
    why: 'the real log has full class names, and `fuser` prints another pid',
  },
  'HDFS stays in safe mode because blocks are missing': {
    at: ['7 output'],
    why: 'the real client logs a stack trace with each retry',
  },
  'a job fails because its output directory already exists': {
    at: ['2 output'],
    why: 'the real exception directly follows a log line, so the comparison drops it with that line',
  },
  'a running queue cannot be removed or renamed': {
    at: ['2 output'],
    why: NO_CAUSES,
  },
  'with two ResourceManagers, every job fails unless their web addresses are set': {
    at: ['2 output'],
    why: "the real client also prints the end of the container's standard error",
  },
  "a fault expires a healthy client's session": {
    at: ['6 output'],
    why: CLOSE_WARNING,
  },
  'a removed leader hands over without an election': {
    at: ['3 exit code', '3 output'],
    why: 'in four of six real runs, the client lost its connection before it had the answer to `reconfig`. The simulation only notes that race',
  },
  "a client does not trust the servers' certificate": {
    at: ['2 output'],
    why: 'the real error has one more cause',
  },
  'a block cannot be replicated because its only replica is corrupt': {
    at: ['3 output'],
    why: 'the simulated error quotes another expected checksum',
  },
  'a server rejects an invalid zoo.cfg': { at: ['2.2 output', '3.2 output'], why: NO_EXIT_LINE },
  'zookeeper 3.10.0: a server rejects an invalid zoo.cfg': {
    at: ['2.2 output', '3.2 output'],
    why: NO_EXIT_LINE,
  },
  'a ZooKeeper server rejects an invalid configuration': { at: ['4 output'], why: NO_EXIT_LINE },
  'a tour of the hdfs dfs commands': {
    at: ['1 output'],
    why: OWN_HELP,
  },
  'a WebHDFS client keeps writing after a failover': {
    at: ['1 output', '2 output'],
    why: 'the real responses have other headers, such as a cookie',
  },
  "an exclusive lock passes to the next client when its holder's session expires": {
    at: ['12 time'],
    why: 'the real kernel repeats a lost SYN more often (`tcp_syn_linear_timeouts`), so the client reconnected 4 s sooner',
  },
  'a new queue is rejected because the capacities do not add up': {
    at: ['2 output'],
    why: NO_CAUSES,
  },
  'the ResourceManager rejects a NodeManager with too few resources': {
    at: ['2 exit code'],
    why: LATE_EXIT,
  },
  'a container is killed for exceeding the virtual memory limit': {
    at: ['1 output'],
    why: 'the real message has other sizes, and lists the processes of the container',
  },
  'a ZooKeeper server refuses to start without myid': {
    at: ['4 output'],
    why: NO_EXIT_LINE,
  },
  'secureClientPort does not work without Netty': {
    at: ['end.3 output'],
    why: 'the real `ss` shows other backlogs and wildcard addresses',
  },
  "a server's certificate was issued for a different host": {
    at: ['4 output'],
    why: 'the real client also logs each failed verification',
  },
  'the full stack survives a power failure on each host in turn': {
    at: ['end.6 measure'],
    why: "HBase's clients waited at most 65 s, not 142 to 156 s. The cause is unknown. The real hosts took 10 to 23 s longer to rejoin, so the outages were further apart",
  },
  'rack awareness keeps all blocks available when a rack loses power': {
    at: ['1 output', '3 output', '5 output'],
    why: 'the replicas were placed on other DataNodes, and two real blocks were still under-replicated at the first report',
  },
  'DataNodes refuse to join a reformatted cluster': {
    at: ['6 output'],
    why: 'the real command had heard the refusals of two JournalNodes, not one, and prints each',
  },
  'failover stalls because the dead host cannot be fenced': {
    at: ['5 output'],
    why: FULL_CLASS_NAMES,
  },
  'the NameNode rejects a DataNode that is not in the include file': {
    at: ['4 output'],
    why: FULL_CLASS_NAMES,
  },
  "a job waits because the only node's disk is full": {
    at: ['3 output'],
    why: 'the real node reports how much memory and CPU it uses',
  },
  'NodeManagers are missing the MapReduce shuffle service': {
    at: ['2 output'],
    why: 'the simulated client prints the error once more',
  },
  'clients need the JobHistoryServer to query finished jobs': {
    at: ['2 output', '5 output'],
    why: 'the real error also lists its causes, and the real job has more counters',
  },
  "the active NameNode's host is partitioned and later reconnects [zookeeper: elsewhere]": {
    at: ['end.2 measure'],
    why: "the real partition began between the NameNode's closing of the file and its answer, and the writer saw the reset only after 120 s, not 81 s",
  },
  'sshfence cannot read a private key that works with ssh': {
    at: ['7 output'],
    why: 'the key of a real host has no comment',
  },
  'a gracefully decommissioned node finishes its work before it leaves': {
    at: ['4 output', '5 output'],
    why: 'the real job was at another stage, so its nodes had other numbers of containers',
  },
  'the master fails to start without hbase.version': {
    at: ['5 output'],
    why: "the simulated `jps` still shows the JVM that deletes the master's znode",
  },
  'a rolling restart of three DataNodes makes the HBase servers abort [excluded: 3]': {
    at: ['3 daemons'],
    why: 'the RegionServers abort on both sides, but only the simulated master does too',
  },
  'the balancer moves nothing right after the NameNode becomes active': {
    at: ['2 output', '3 output'],
    why: 'the numbers of bytes differ by less than 1 %',
  },
  'the NameNode rejects a DataNode whose address has no reverse DNS entry': {
    at: ['6 output'],
    why: FULL_CLASS_NAMES,
  },
  'an administrator activates ResourceManagers manually': {
    at: ['8 output'],
    why: OWN_HELP,
  },
  'jobs survive a failover with the ResourceManager state in HDFS': {
    at: ['3 output'],
    why: 'the real state files are larger',
  },
  '/jmx and /isActive reflect a failover': {
    at: ['7 output'],
    why: 'the real bean has more metrics, and had not counted the stale storages yet',
  },
  'hdfs mover migrates old files to archive storage': {
    at: ['3 output'],
    why: 'the real mover took 30 s, not 31 s',
  },
  'HBase masters abort when they cannot split logs without HDFS': {
    at: ['6 daemons'],
    why: 'both masters abort, but the first real one was still shutting down when the second had ended',
  },
  'a rolling restart of HBase while a client writes': {
    at: ['4 output'],
    why: 'the real `RegionMover` also logs interrupted threads',
  },
  'containers cannot find the MapReduce classes': {
    at: ['2 output'],
    why: 'the real client prints the error of the container once more',
  },
  "aggregated logs stay available after a job's node is lost": {
    at: ['2 output', '4 output'],
    why: 'the real logs have another group, size and order',
  },
  'a server without myid refuses to start': {
    at: ['3 output'],
    why: NO_EXIT_LINE,
  },
  'a server whose ID is not in zoo.cfg refuses to start': {
    at: ['3 output'],
    why: NO_EXIT_LINE,
  },
  'a rolling restart loses no sessions and no data': {
    at: ['4 output'],
    why: CLOSE_WARNING,
  },
  'a partitioned follower serves stale reads for a while': {
    at: ['9 output'],
    why: CLOSE_WARNING,
  },
  'observers sync from followers when observerMasterPort is set': {
    at: ['6 output'],
    why: 'the numbers of packets differ',
  },
  'start HBase, create a table and recover from crashes': {
    at: ['2.3 output', '3.1 output', 'end.2 measure'],
    why: 'the real workload had created its table sooner, and a znode has other random bytes. Its longest outage was 44 s, not 31 s; the cause is unknown',
  },
  'a closed file is lost when all its DataNodes lose power [synconclose: false]': {
    at: ['4 result'],
    why: 'real hosts without an isolated disk keep unsynced data, so the file survived. The simulation loses it with 9 of 10 seeds',
  },
  'a partitioned leader cannot commit writes': {
    at: ['5.1 result'],
    why: 'in one of four real runs, there were never two leaders, because the new one took a second longer. The simulation always has two',
  },
  'round-0/hbase-03': {
    at: ['6 daemons'],
    why: "the real ZooKeeper's few writes still fitted into the last block of its log, so it stayed up, and the master aborted over HDFS's safe mode. A simulated full disk rejects the first byte",
  },
  'round-0/hdfs-05': {
    at: ['7 daemons'],
    why: 'both ZKFCs give up on ZooKeeper. The real one did so 70 ms before the run ended, and its JVM had not exited yet',
  },
  'round-2/hbase-03': {
    at: ['6 result'],
    why: 'the idle real servers rolled their WALs just after the only DataNode with space was back. The simulated ones exclude every DataNode that they lose, and abort',
  },
  'round-2/hdfs-03': {
    at: ['7 daemons'],
    why: 'the real JournalNode on the full disk had preallocated 1 MiB of its open segment, so the active NameNode kept its quorum',
  },
};

/**
 * Scenarios of `test/real/partial` that depend on the age of a JVM's DNS cache, with an uptime at which they match.
 * Real JVMs start slowly, so their caches are older at the first step.
 */
export const MATCHING_UPTIMES_MS: Readonly<Record<string, number>> = {
  'round-0/hbase-02': 35_000,
  'round-0/hdfs-01': 35_000,
  // The real NameNode's entry had expired, but not yet the master's.
  'round-2/hbase-02': 12_500,
};

/**
 * Damages of `npm run tool -- damages` that the real cluster does not survive and the simulated one does, with the
 * note by which the run says so.
 */
export const NOTED_DAMAGES: Readonly<Record<string, string>> = {
  'hdfs: dfs.datanode.socket.write.timeout is -1 on one datanode, before a start':
    'dfs.datanode.socket.write.timeout=-1',
};

/** Damages whose difference is neither mended nor noted by the run, each after its round. */
export const OPEN_DAMAGES: Readonly<Record<string, 'false green' | 'false red'>> = {
  // The simulated master says that HBase in one process is not modelled. In round 2, the real one failed too.
  '4 hbase: /root/hbase-2.5.13/conf/hbase-site.xml is removed on one master, before a start':
    'false red',
};

/** Damages in which the speed of a side decided the answer, so that they prove nothing. */
export const RACED_DAMAGES: readonly string[] = [
  // A busy machine made the real failover late. With more time, in refusals/hbase.yaml, it succeeds.
  'hbase: hbase.zookeeper.quorum is removed on one regionserver, before a start',
  // The same. The real servers serve when this damage is played alone, and in refusals/zookeeper.yaml.
  'zookeeper: server.3 is removed on one server, before a start',
  // The simulated JournalNode is back before the heir has closed its idle connection to the old one, so the
  // heir's first call fails. The folder is empty, and with ten seconds more the failover succeeds.
  'hdfs: /root/journalnode/ns/current/paxos is unreadable on one journalnode, before a start',
  // The simulated lock is gone before the heir's controller looks at it.
  'hdfs: the znode /hadoop-ha/ns/ActiveStandbyElectorLock is unreadable, before a start',
];
