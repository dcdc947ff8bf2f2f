/** Keys of `core-site.xml`: file systems, RPC and automatic failover. */

import { capOfSession } from '../zookeeper/api.ts';
import {
  ALL_READERS,
  bool,
  classList,
  className,
  float,
  HADOOP_WEB_SERVERS,
  type HadoopFacts,
  HBASE_GUIDE,
  HBASE_SERVERS,
  HDFS_USERS,
  hadoopClasses,
  int,
  intMs,
  keysWith,
  list,
  long,
  ms,
  NAMESYSTEM,
  NO_DAEMON,
  OWN_ESTIMATE,
  seconds,
  text,
  WEB_SERVERS,
  YARN_USERS,
} from './conf/hadoop-key.ts';
import { ANY, rule } from './conf/key-rules.ts';

const CONNECTING = rule.product(
  'the time for which a client tries to connect',
  'ipc.client.connect.max.retries',
  'ipc.client.connect.retry.interval',
);

const USUAL_FACTS: HadoopFacts = { readBy: ALL_READERS, reloadedBy: NO_DAEMON };

export const commonKeys = keysWith(USUAL_FACTS, 'core-site.xml', {
  'fs.defaultFS': text(
    'file:///',
    'default file system for paths that do not specify one, such as `hdfs://mycluster`',
    { isLocalIfUnset: true },
  ),
  'hadoop.tmp.dir': text(
    '/tmp/hadoop-${user.name}',
    'base for all directories that are not configured separately',
    { onChange: rule.path },
  ),
  'io.file.buffer.size': int(4096, 'size of read and write buffers in bytes', {
    inert: true,
    onChange: [
      rule.harmlessIf(
        ({ was, is }) => is > was && is <= 2 ** 20,
        'the buffers only grow, to at most 1 MB',
      ),
      rule.tighterLimit(),
      rule.largeBuffers,
    ],
    safe: [4_096, 2 ** 20],
  }),
  'jvm.pause.info-threshold.ms': int(1_000, 'daemon pauses longer than this are logged, in ms', {
    onChange: rule.onlyLogs,
    readBy: [
      'NameNode',
      'DataNode',
      'ResourceManager',
      'NodeManager',
      'JobHistoryServer',
      ...HBASE_SERVERS,
    ],
  }),
  'jvm.pause.warn-threshold.ms': int(
    10_000,
    'daemon pauses longer than this are logged as warnings, in ms',
    {
      onChange: rule.onlyLogs,
      readBy: [
        'NameNode',
        'DataNode',
        'ResourceManager',
        'NodeManager',
        'JobHistoryServer',
        ...HBASE_SERVERS,
      ],
    },
  ),
  'fs.permissions.umask-mode': text('022', 'umask for new files and directories', {
    onChange: rule.rights,
  }),
  'hadoop.http.staticuser.user': text(
    'dr.who',
    'default user for web requests that do not specify one',
    {
      onChange: rule.rights,
      readBy: WEB_SERVERS,
    },
  ),
  'hadoop.http.authentication.type': text(
    'simple',
    'with `kerberos`, WebHDFS requires a ticket; with `simple`, it trusts `user.name`. Not enforced if the cluster has no KDC',
    { onChange: rule.rights, readBy: WEB_SERVERS },
  ),
  'hadoop.http.authentication.kerberos.principal': text(
    'HTTP/_HOST@LOCALHOST',
    'service principal that browsers and `curl` request tickets for',
    { onChange: rule.login, readBy: WEB_SERVERS },
  ),
  'hadoop.http.authentication.kerberos.keytab': text(
    '${user.home}/hadoop.keytab',
    "keytab for the HTTP principal; a daemon's web server does not start without it",
    { onChange: rule.login, readBy: WEB_SERVERS },
  ),
  'hadoop.http.filter.initializers': classList(
    'org.apache.hadoop.http.lib.StaticUserWebFilter',
    'web server filters; with an `AuthenticationFilterInitializer`, every daemon needs the HTTP keytab',
    {
      classes: [
        ...hadoopClasses('http.lib', 'StaticUserWebFilter'),
        ...hadoopClasses(
          'security',
          'AuthenticationFilterInitializer',
          'HttpCrossOriginFilterInitializer',
          'authentication.server.ProxyUserAuthenticationFilterInitializer',
        ),
        ...hadoopClasses('hdfs.web', 'AuthFilterInitializer'),
        ...hadoopClasses(
          'yarn.server',
          'security.http.RMAuthenticationFilterInitializer',
          'webproxy.amfilter.AmFilterInitializer',
        ),
      ],
      loadedAtStartBy: HADOOP_WEB_SERVERS,
      readBy: [...HADOOP_WEB_SERVERS, 'clients'],
    },
  ),
  'hadoop.prometheus.endpoint.enabled': bool(
    false,
    'whether daemons expose Prometheus metrics at `/prom` on their web port',
    { readBy: HADOOP_WEB_SERVERS },
  ),
  'hadoop.security.groups.cache.secs': seconds(300, "how long a user's groups are cached", {
    ignoredBy: ['DataNode', 'DFSZKFailoverController'],
    onChange: rule.rights,
    readBy: ALL_READERS,
  }),
  'hadoop.security.groups.negative-cache.secs': seconds(
    30,
    'how long a lookup that found no groups is cached',
    {
      ignoredBy: ['DataNode', 'DFSZKFailoverController'],
      onChange: rule.rights,
      readBy: ALL_READERS,
    },
  ),
  'hadoop.shell.safely.delete.limit.num.files': long(
    100,
    'maximum number of files that `-rm -safely` deletes without asking',
    { onChange: rule.untried, readBy: ['clients'] },
  ),
  'fs.trash.interval': float(
    0,
    'how many minutes deleted files stay in the trash; 0 deletes them immediately',
    {
      onChange: [rule.allowsMore, rule.shorterHistory()],
      safe: [1, 10_080],
      readBy: [...NAMESYSTEM, 'clients'],
    },
  ),
  'fs.trash.checkpoint.interval': float(
    0,
    "minutes between the NameNode's trash cleanups; 0 uses `fs.trash.interval`",
    {
      onChange: rule.harmlessIf(() => true, 'the trash is kept as long as before'),
      safe: [0, 1_440],
      readBy: ['NameNode'],
    },
  ),

  'hadoop.security.authentication': text(
    'simple',
    'set to `kerberos` to require daemons and users to log in; not enforced if the cluster has no KDC',
    { onChange: rule.login },
  ),
  'hadoop.security.auth_to_local': text(
    'DEFAULT',
    'rules that map Kerberos principals to users; `DEFAULT` uses the first component of any principal in the local realm',
    { onChange: rule.rights },
  ),
  'hadoop.kerberos.min.seconds.before.relogin': seconds(
    60,
    "minimum time between a daemon's Kerberos login attempts",
    { onChange: rule.untried },
  ),

  'ipc.client.connect.max.retries': int(10, 'number of retries after a refused connection', {
    onChange: CONNECTING,
  }),
  'ipc.client.connect.max.retries.on.timeouts': int(
    45,
    'number of retries after a connection timeout',
    {
      floor: {
        value: 2,
        reason: 'A server whose connection queue is briefly full needs another attempt.',
        source: HBASE_GUIDE,
      },
    },
  ),
  'ipc.client.connect.retry.interval': intMs(1_000, 'delay before retrying a refused connection', {
    onChange: CONNECTING,
  }),
  'ipc.client.connect.timeout': intMs(20_000, 'timeout for each connection attempt', {
    floor: {
      value: 3_000,
      reason: 'Linux retransmits a lost SYN after one second, and again after three.',
      source: HBASE_GUIDE,
    },
  }),
  'ipc.client.connection.maxidletime': intMs(
    10_000,
    'idle time after which a client closes a connection',
  ),
  'ipc.client.ping': bool(true, 'whether a waiting client pings the server', { safe: ANY }),
  'ipc.ping.interval': intMs(
    60_000,
    'interval between pings, or the read timeout if pings are disabled',
  ),
  'ipc.client.rpc-timeout.ms': intMs(0, 'timeout for each call; 0 means no timeout', {
    releases: [
      {
        before: '2.8',
        default: '0',
        isMissing: true,
        source: '`Client.getTimeout` of 2.7.7, which HDFS clients use',
      },
    ],
    floor: {
      value: 60_000,
      reason:
        'A NameNode that is saving its image or collecting garbage can take tens of seconds to respond, and the daemons also read this property.',
      source:
        "Apache's own limit of a call without pings (`ipc.ping.interval`); the default from Hadoop 3.4 is 120 s",
    },
  }),

  'ha.zookeeper.quorum': text(
    undefined,
    'ZooKeeper servers for the election, as a comma-separated list of `host:port`',
    { suffixed: 'namenode', readBy: ['DFSZKFailoverController'] },
  ),
  'ha.zookeeper.session-timeout.ms': intMs(10_000, 'ZooKeeper session timeout for the election', {
    cappedBy: capOfSession,
    suffixed: 'namenode',
    releases: [{ before: '3.1', except: [{ since: '2.8', before: '3.0' }], default: '5000' }],
    readBy: ['DFSZKFailoverController'],
    floor: {
      value: 10_000,
      reason: 'A shorter session would expire during a ZooKeeper leader election.',
      source: "Apache's default, which was 5 s in Hadoop 2.7 and has been raised",
      pauses: ['DFSZKFailoverController'],
    },
  }),
  'ha.zookeeper.parent-znode': text('/hadoop-ha', 'parent znode, with one child per nameservice', {
    suffixed: 'namenode',
    readBy: ['DFSZKFailoverController'],
  }),
  'ha.zookeeper.acl': text(
    'world:anyone:rwcda',
    'ACL for the znodes, or `@` followed by the path to a file that contains it',
    { suffixed: 'namenode', onChange: rule.rights, readBy: ['DFSZKFailoverController'] },
  ),
  'ha.zookeeper.auth': text(
    undefined,
    'credentials for the ZooKeeper session: `digest:user:password`',
    {
      suffixed: 'namenode',
      onChange: rule.rights,
      readBy: ['DFSZKFailoverController'],
    },
  ),
  'ha.failover-controller.active-standby-elector.zk.op.retries': int(
    3,
    'number of times to retry a ZooKeeper operation after a connection loss',
    { readBy: ['DFSZKFailoverController', 'ResourceManager'] },
  ),
  'ha.health-monitor.check-interval.ms': ms(1_000, 'interval between health checks', {
    readBy: ['DFSZKFailoverController'],
  }),
  'ha.health-monitor.sleep-after-disconnect.ms': ms(1_000, 'delay after a failed health check', {
    readBy: ['DFSZKFailoverController'],
  }),
  'ha.health-monitor.rpc.connect.max.retries': int(
    1,
    'number of connection retries per health check',
    {
      readBy: ['DFSZKFailoverController'],
    },
  ),
  'ha.health-monitor.rpc-timeout.ms': intMs(
    45_000,
    'timeout for a health check, which determines how soon a hung service is detected',
    {
      readBy: ['DFSZKFailoverController'],
      floor: {
        value: 30_000,
        reason:
          'A NameNode waits up to 20 s for its JournalNodes, and a failover then only adds to the outage.',
        source: `${OWN_ESTIMATE}, from Apache's default of \`dfs.qjournal.write-txns.timeout.ms\``,
        pauses: ['NameNode'],
      },
    },
  ),
  'ha.failover-controller.new-active.rpc-timeout.ms': intMs(
    60_000,
    'timeout for a service to become active',
    { readBy: ['DFSZKFailoverController'] },
  ),
  'ha.failover-controller.graceful-fence.rpc-timeout.ms': intMs(
    5_000,
    'timeout for the old active service to become standby before it is fenced',
    { readBy: ['DFSZKFailoverController'] },
  ),
  'ha.failover-controller.graceful-fence.connection.retries': int(
    1,
    'number of connection retries when asking the old active service to become standby',
    { readBy: ['DFSZKFailoverController'] },
  ),
  'ha.failover-controller.cli-check.rpc-timeout.ms': intMs(
    20_000,
    'timeout for `haadmin` requests',
    { onChange: rule.untried, readBy: YARN_USERS },
  ),
  'net.topology.node.switch.mapping.impl': className(
    'org.apache.hadoop.net.ScriptBasedMapping',
    'class that maps hosts to racks; `org.apache.hadoop.net.TableMapping` reads them from a file',
    {
      classes: hadoopClasses(
        'net',
        'ScriptBasedMapping',
        'ScriptBasedMappingWithDependency',
        'TableMapping',
      ),
      loadedAtStartBy: [...NAMESYSTEM, 'ResourceManager'],
      readBy: [...HDFS_USERS, 'SecondaryNameNode'],
    },
  ),
  'net.topology.script.file.name': text(
    undefined,
    'script that prints the rack for each address passed to it; if unset, all hosts are in one rack',
    { onChange: rule.path, readBy: [...HDFS_USERS, 'SecondaryNameNode'] },
  ),
  'net.topology.script.number.args': int(100, 'maximum number of addresses per script invocation', {
    inert: true,
    onChange: rule.path,
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
  }),
  'net.topology.table.file.name': text(
    undefined,
    'file with one address and its rack per line, for `TableMapping`',
    { onChange: rule.path, readBy: [...HDFS_USERS, 'SecondaryNameNode'] },
  ),
  'dfs.ha.fencing.ssh.connect-timeout': intMs(30_000, 'connection timeout for `sshfence`', {
    readBy: ['DFSZKFailoverController'],
    floor: {
      value: 10_000,
      reason:
        'An sshd that is waiting for DNS responds five seconds late, and must still be reachable.',
      source: OWN_ESTIMATE,
    },
  }),
  'dfs.ha.fencing.ssh.private-key-files': list('', 'private key files for `sshfence`', {
    readBy: ['DFSZKFailoverController'],
    onChange: [rule.sshKey('dfs.ha.fencing.methods'), rule.login],
  }),
});
