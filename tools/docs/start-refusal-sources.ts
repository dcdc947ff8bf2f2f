/** The code that can refuse to start a daemon, with the explanation that its messages share. */

export interface RefusingCode {
  readonly files: readonly string[];
  /** Selects some of the messages. A later entry for the same files gets the others. */
  readonly about?: RegExp;
  readonly reason: string;
  readonly fix: string;
}

const ZOO_CFG = ['core/zookeeper/zoo-cfg/{basics,key-reader,members,parse,server-line}.ts'];
const ZOOKEEPER_MAIN = [
  'plugins/zookeeper/quorum-peer-main.ts',
  'plugins/zookeeper/commands/zk-server{,-script,-initialize}.ts',
  'core/zookeeper/storage/database.ts',
];
const SCRIPTS = [
  'plugins/hadoop-common/scripts/{daemons,hadoop-config,hadoop-script,users,workers}.ts',
  'plugins/hbase/scripts/{environment,hbase-daemon}.ts',
];
const NAMENODE = ['plugins/hdfs-ha/namenode/{role,startup/*,namesystem/settings}.ts'];
const YARN = [
  'plugins/yarn-ha/{node,resource}manager/{role,election-settings,scheduler/settings}.ts',
  'plugins/mapreduce/historyserver/role.ts',
];

export const REFUSING_CODE: readonly RefusingCode[] = [
  {
    files: ['core/stdlib/java/heap.ts'],
    reason:
      'The JVM rejects the size of its heap: it is malformed, too small, or the initial size is above the maximum.',
    fix: 'Correct `-Xms`, `-Xmx` or the HEAPSIZE variable in the env file of the daemon. Write a unit, as in `-Xmx4g`.',
  },
  {
    files: ZOO_CFG,
    about: /[Ss]erver|participants|Observers|address|port must|dynamic/,
    reason:
      'ZooKeeper rejects the list of its servers: a `server.N` or `group.N` line, its dynamic file, or myid.',
    fix: 'Correct the line that the message names. A server is written as `server.1=host:2888:3888`, and myid holds only its number.',
  },
  {
    files: ZOO_CFG,
    reason:
      'A key in zoo.cfg is missing, has a value that ZooKeeper does not accept, or contradicts another key.',
    fix: 'Correct the key that the message names, in the zoo.cfg that `zkServer.sh` prints after `Using config`.',
  },
  {
    files: ['core/zookeeper/admin/start.ts'],
    reason:
      'ZooKeeper cannot start its admin server or its metrics provider. Usually another program has the port.',
    fix: 'Set `admin.serverPort` (8080 by default) or `metricsProvider.httpPort` to a free port, and check the class of the provider.',
  },
  {
    files: ['core/zookeeper/{start-checks,start-quorum-peer,tls/tls-settings}.ts'],
    reason: 'ZooKeeper cannot use one of its settings for connections, TLS or SASL.',
    fix: 'Correct the setting that the message names. It is in zoo.cfg, in a `-Dzookeeper.*` option of java.env, or in the JAAS file.',
  },
  {
    files: [...ZOOKEEPER_MAIN, ...SCRIPTS],
    about: /running as process/,
    reason:
      'The pid file of the daemon names a process that exists. Either the daemon runs already, or another process has its old pid.',
    fix: 'Look at that process with `ps`. If it is the daemon, stop it first. Only if it is another program, remove the pid file.',
  },
  {
    files: ZOOKEEPER_MAIN,
    about: /snapshot/i,
    reason:
      'ZooKeeper cannot load its data: the snapshots are unreadable, or `dataDir` and `dataLogDir` do not match what is on the disk.',
    fix: 'Compare both keys with the places of the files `snapshot.*` and `log.*`. Make a copy of both directories before you move anything.',
  },
  {
    files: ZOOKEEPER_MAIN,
    reason:
      'ZooKeeper or its script cannot use a file, a directory or a setting that it needs at the start.',
    fix: 'Check what the message names against zoo.cfg. The user of ZooKeeper must be able to write to `dataDir` and `dataLogDir`.',
  },
  {
    files: SCRIPTS,
    about: /JAVA_HOME/,
    reason:
      'The script does not find Java. A session over ssh does not read your profile, so a variable from there is not set.',
    fix: 'Set JAVA_HOME in hadoop-env.sh or hbase-env.sh, on each host, to the directory that contains bin/java.',
  },
  {
    files: SCRIPTS,
    about: /executed by|root|Aborting operation/,
    reason:
      'Variables such as HDFS_NAMENODE_USER say which user may run a daemon, and they do not fit the user who ran the script.',
    fix: 'Run the script as the user of the daemon, or set the variable in hadoop-env.sh to an account that exists.',
  },
  {
    files: SCRIPTS,
    reason:
      'The script does not understand its arguments, or cannot use a file or directory that it needs.',
    fix: 'Check the command line, and that the named path exists. The user must be able to write to the directories for logs and pid files.',
  },
  {
    files: ['plugins/hadoop-common/ha/zkfc/zk-settings.ts', 'plugins/hdfs-ha/zkfc/zkfc.ts'],
    reason:
      'A setting for the connection to ZooKeeper is missing or malformed: its quorum, session timeout, ACL or authentication.',
    fix: 'Correct the `ha.zookeeper.*` key in core-site.xml. An ACL is written as `scheme:id:permissions`.',
  },
  {
    files: NAMENODE,
    about: /NN ID|fs\.defaultFS|[Ss]hared edits|edits directory|HA is|remote/,
    reason:
      'The keys for addresses, high availability or edit logs do not fit this NameNode, or it cannot reach its peer.',
    fix: 'Compare `fs.defaultFS`, `dfs.ha.namenodes.*`, the RPC addresses and the edits directories on all NameNodes. Do not format anything.',
  },
  {
    files: [
      ...NAMENODE,
      'plugins/hdfs-ha/datanode/{datanode-role,settings}.ts',
      'plugins/journalnode/server/journal-node.ts',
      'plugins/hadoop-common/{conf/check-numbers,conf/values,ipc/rpc-settings,daemon/daemon}.ts',
    ],
    reason:
      'A daemon of Hadoop checks its settings when it starts, and one value is malformed or out of range.',
    fix: 'Correct the key or option that the message names. `hdfs getconf -confKey KEY` shows the value that this host reads.',
  },
  {
    files: ['plugins/hdfs-ha/secondary/role.ts'],
    reason:
      'With high availability, the standby NameNode writes the checkpoints, so a SecondaryNameNode must not run.',
    fix: 'Do not start the SecondaryNameNode in this cluster.',
  },
  {
    files: YARN,
    about: /[Ll]ogin/,
    reason: 'The daemon of YARN cannot log in to Kerberos with its keytab.',
    fix: 'Check its keytab and principal in yarn-site.xml with `kinit -kt KEYTAB PRINCIPAL`, as the user of the daemon.',
  },
  {
    files: YARN,
    reason:
      'A key in yarn-site.xml or capacity-scheduler.xml is missing, out of range, or contradicts another key.',
    fix: 'Correct the key that the message names on this host. With high availability, each id in `rm-ids` needs a host name.',
  },
  {
    files: ['plugins/hbase/master/first-start.ts'],
    reason:
      'The master cannot use the directory `hbase.rootdir`: it is of another version, or cannot be written.',
    fix: 'Check that the key names the right directory, and that the user of HBase owns it. Do not delete hbase.version.',
  },
  {
    files: ['plugins/hbase/{master/role,regionserver/region-server}.ts'],
    reason: 'The daemon of HBase cannot join a cluster with its settings.',
    fix: 'Set `hbase.cluster.distributed` to true, and check `hbase.zookeeper.quorum`, in hbase-site.xml on this host.',
  },
];

/** The code that checks the values of settings as the real software does. */
export const VALUE_CHECKS = [
  ...ZOO_CFG,
  ...NAMENODE,
  ...YARN,
  'core/stdlib/java/heap.ts',
  'core/zookeeper/start-checks.ts',
  'plugins/hadoop-common/{conf/check-numbers,conf/values,ipc/rpc-settings,ha/zkfc/zk-settings}.ts',
  'plugins/hdfs-ha/datanode/settings.ts',
  'plugins/hbase/server/heap-shares.ts',
];

/** Refusals of values in code that has other errors too. */
export const OTHER_VALUE_REFUSALS = [
  'NumberFormatException: For input string',
  'Invalid value configured for dfs.datanode.failed.volumes.tolerated',
  'a shared edits dir must not be specified if HA is not enabled',
  'Specified block size is less than configured minimum value',
  'Invalid values: … must divide block size',
  "Journal dir '…' should be an absolute path",
  'Cannot start trash emptier with negative interval',
  'are mutually exclusive. Do not set',
  'Queue configuration missing child queue names',
  'Illegal capacity of … for',
  "doesn't satisfy minimum allocations",
  'Invalid resource request! Cannot allocate containers',
];

/** Messages that also depend on a host's files, classes, names or peers. The real host may have what is missing here. */
export const DEPENDS_ON_HOST =
  /No such file|file is missing|serverid|unresolved|instantiate|ClassNotFound|No class configured|SASL|not available|auth provider|login|own NN ID|RM_HA_ID|re-init|formatted|remote/i;
