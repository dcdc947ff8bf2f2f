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
    'file system of paths that name none, such as `hdfs://mycluster`',
    { isLocalIfUnset: true },
  ),
  'hadoop.tmp.dir': text(
    '/tmp/hadoop-${user.name}',
    'parent of all directories that have no other place',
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
  'jvm.pause.info-threshold.ms': int(1_000, 'a longer pause of a daemon is logged, in ms', {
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
  'jvm.pause.warn-threshold.ms': int(10_000, 'a longer pause of a daemon is a warning, in ms', {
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
  'fs.permissions.umask-mode': text('022', 'umask of new files and directories', {
    onChange: rule.rights,
  }),
  'hadoop.http.staticuser.user': text('dr.who', 'user of web requests that name none', {
    onChange: rule.rights,
    readBy: WEB_SERVERS,
  }),
  'hadoop.http.authentication.type': text(
    'simple',
    '`kerberos`: WebHDFS wants a ticket; `simple`: it believes `user.name`. Without a KDC in the cluster, nobody checks it',
    { onChange: rule.rights, readBy: WEB_SERVERS },
  ),
  'hadoop.http.authentication.kerberos.principal': text(
    'HTTP/_HOST@LOCALHOST',
    'principal that browsers and `curl` get tickets for',
    { onChange: rule.login, readBy: WEB_SERVERS },
  ),
  'hadoop.http.authentication.kerberos.keytab': text(
    '${user.home}/hadoop.keytab',
    'key table of this principal, without which the web server of a daemon does not start',
    { onChange: rule.login, readBy: WEB_SERVERS },
  ),
  'hadoop.http.filter.initializers': classList(
    'org.apache.hadoop.http.lib.StaticUserWebFilter',
    'filters of web servers; with an `AuthenticationFilterInitializer` every daemon needs the key table of web pages',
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
    'whether the web port of a daemon has its metrics at `/prom`, for Prometheus',
    { readBy: HADOOP_WEB_SERVERS },
  ),
  'hadoop.security.groups.cache.secs': seconds(
    300,
    'time for which the groups of a user are remembered',
    {
      ignoredBy: ['DataNode', 'DFSZKFailoverController'],
      onChange: rule.rights,
      readBy: ALL_READERS,
    },
  ),
  'hadoop.security.groups.negative-cache.secs': seconds(
    30,
    'time for which a user without groups is remembered',
    {
      ignoredBy: ['DataNode', 'DFSZKFailoverController'],
      onChange: rule.rights,
      readBy: ALL_READERS,
    },
  ),
  'hadoop.shell.safely.delete.limit.num.files': long(
    100,
    'files that `-rm -safely` deletes without asking',
    { onChange: rule.untried, readBy: ['clients'] },
  ),
  'fs.trash.interval': float(
    0,
    'minutes that deleted files stay in the trash; 0 deletes them at once',
    {
      onChange: [rule.allowsMore, rule.shorterHistory()],
      safe: [1, 10_080],
      readBy: [...NAMESYSTEM, 'clients'],
    },
  ),
  'fs.trash.checkpoint.interval': float(
    0,
    'minutes between two rounds in which the NameNode empties the trash; 0 takes `fs.trash.interval`',
    {
      onChange: rule.harmlessIf(() => true, 'the trash is kept as long as before'),
      safe: [0, 1_440],
      readBy: ['NameNode'],
    },
  ),

  'hadoop.security.authentication': text(
    'simple',
    '`kerberos` for daemons and users that log in; without a KDC in the cluster, nobody checks it',
    { onChange: rule.login },
  ),
  'hadoop.security.auth_to_local': text(
    'DEFAULT',
    'rules that turn Kerberos principals into users; `DEFAULT` takes the first part of each name of the own realm',
    { onChange: rule.rights },
  ),
  'hadoop.kerberos.min.seconds.before.relogin': seconds(
    60,
    'pause after a Kerberos login before a daemon tries to log in again',
    { onChange: rule.untried },
  ),

  'ipc.client.connect.max.retries': int(10, 'retries after a refused connection', {
    onChange: CONNECTING,
  }),
  'ipc.client.connect.max.retries.on.timeouts': int(
    45,
    'retries after a connection attempt that timed out',
    {
      floor: {
        value: 2,
        reason: 'A server whose connection queue is briefly full needs another attempt.',
        source: HBASE_GUIDE,
      },
    },
  ),
  'ipc.client.connect.retry.interval': intMs(
    1_000,
    'pause before a retry after a refused connection',
    { onChange: CONNECTING },
  ),
  'ipc.client.connect.timeout': intMs(20_000, 'time limit of one connection attempt', {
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
  'ipc.ping.interval': intMs(60_000, 'time between two pings; without pings, the read timeout'),
  'ipc.client.rpc-timeout.ms': intMs(0, 'time limit of one call; 0 means no limit', {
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
    'ZooKeeper servers of the election: `host:port`, separated by commas',
    { suffixed: 'namenode', readBy: ['DFSZKFailoverController'] },
  ),
  'ha.zookeeper.session-timeout.ms': intMs(10_000, 'session timeout of the election', {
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
  'ha.zookeeper.parent-znode': text(
    '/hadoop-ha',
    'znode that holds one child for each nameservice',
    { suffixed: 'namenode', readBy: ['DFSZKFailoverController'] },
  ),
  'ha.zookeeper.acl': text(
    'world:anyone:rwcda',
    'ACL of the znodes, or `@` and the path of a file that holds it',
    { suffixed: 'namenode', onChange: rule.rights, readBy: ['DFSZKFailoverController'] },
  ),
  'ha.zookeeper.auth': text(undefined, 'authentication of the session: `digest:user:password`', {
    suffixed: 'namenode',
    onChange: rule.rights,
    readBy: ['DFSZKFailoverController'],
  }),
  'ha.failover-controller.active-standby-elector.zk.op.retries': int(
    3,
    'retries of a ZooKeeper operation after a lost connection',
    { readBy: ['DFSZKFailoverController', 'ResourceManager'] },
  ),
  'ha.health-monitor.check-interval.ms': ms(1_000, 'time between two health checks', {
    readBy: ['DFSZKFailoverController'],
  }),
  'ha.health-monitor.sleep-after-disconnect.ms': ms(1_000, 'pause after a failed health check', {
    readBy: ['DFSZKFailoverController'],
  }),
  'ha.health-monitor.rpc.connect.max.retries': int(1, 'connection retries of one health check', {
    readBy: ['DFSZKFailoverController'],
  }),
  'ha.health-monitor.rpc-timeout.ms': intMs(
    45_000,
    'time limit of one health check; a service that hangs is detected after it',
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
    'time limit for a service to become active',
    { readBy: ['DFSZKFailoverController'] },
  ),
  'ha.failover-controller.graceful-fence.rpc-timeout.ms': intMs(
    5_000,
    'time limit for the old active service to become standby before it is fenced',
    { readBy: ['DFSZKFailoverController'] },
  ),
  'ha.failover-controller.graceful-fence.connection.retries': int(
    1,
    'connection retries of that request',
    { readBy: ['DFSZKFailoverController'] },
  ),
  'ha.failover-controller.cli-check.rpc-timeout.ms': intMs(
    20_000,
    'time limit of the requests of `haadmin`',
    { onChange: rule.untried, readBy: YARN_USERS },
  ),
  'net.topology.node.switch.mapping.impl': className(
    'org.apache.hadoop.net.ScriptBasedMapping',
    'class that finds the rack of a host; `org.apache.hadoop.net.TableMapping` reads a table',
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
    'script that prints the rack of each address in its arguments; without it, there is one rack',
    { onChange: rule.path, readBy: [...HDFS_USERS, 'SecondaryNameNode'] },
  ),
  'net.topology.script.number.args': int(100, 'addresses for one call of the script', {
    inert: true,
    onChange: rule.path,
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
  }),
  'net.topology.table.file.name': text(
    undefined,
    'file with an address and its rack in each line, for `TableMapping`',
    { onChange: rule.path, readBy: [...HDFS_USERS, 'SecondaryNameNode'] },
  ),
  'dfs.ha.fencing.ssh.connect-timeout': intMs(30_000, 'connection timeout of `sshfence`', {
    readBy: ['DFSZKFailoverController'],
    floor: {
      value: 10_000,
      reason:
        'An sshd that is waiting for DNS responds five seconds late, and must still be reachable.',
      source: OWN_ESTIMATE,
    },
  }),
  'dfs.ha.fencing.ssh.private-key-files': list('', 'private keys of `sshfence`', {
    readBy: ['DFSZKFailoverController'],
    onChange: [rule.sshKey('dfs.ha.fencing.methods'), rule.login],
  }),
});
