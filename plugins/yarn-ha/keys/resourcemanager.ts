/** Keys of the ResourceManager: addresses, high availability, the state store and scheduling. */

import {
  ANY_RELEASE,
  bool,
  className,
  type HadoopFacts,
  hadoopClasses,
  hdfsFolder,
  int,
  intMs,
  keysWith,
  list,
  ms,
  NO_DAEMON,
  OWN_ESTIMATE,
  rule,
  text,
  YARN_USERS,
} from '../../hadoop-common/api.ts';
import { capOfSession } from '../../zookeeper/api.ts';

const ZK_STORE = 'org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore';
/** In 2.7.7, 2.8.5, 2.9.2 and 3.0.3, `-refreshQueues` does not read `yarn-site.xml` again. */
const REREADS_YARN_SITE = { since: '2.10.2', except: [{ since: '3.0', before: '3.1.4' }] };
const PER_ID = { suffixed: 'id' } as const;

const USUAL_FACTS: HadoopFacts = { readBy: YARN_USERS, reloadedBy: NO_DAEMON };

export const resourceManagerKeys = keysWith(USUAL_FACTS, 'yarn-site.xml', {
  'yarn.resourcemanager.hostname': text('0.0.0.0', 'host of the ResourceManager', { ...PER_ID }),
  'yarn.resourcemanager.address': text(undefined, 'address for clients; port 8032', { ...PER_ID }),
  'yarn.resourcemanager.scheduler.address': text(
    undefined,
    'address for ApplicationMasters; port 8030',
    { ...PER_ID },
  ),
  'yarn.resourcemanager.resource-tracker.address': text(
    undefined,
    'address for NodeManagers; port 8031',
    { ...PER_ID, readBy: ['ResourceManager', 'NodeManager'] },
  ),
  'yarn.resourcemanager.admin.address': text(undefined, 'address for `yarn rmadmin`; port 8033', {
    ...PER_ID,
  }),
  'yarn.resourcemanager.webapp.address': text(undefined, 'address of the web pages; port 8088', {
    ...PER_ID,
  }),

  'yarn.resourcemanager.keytab': text(
    '/etc/krb5.keytab',
    'key table with which ResourceManagers log in to Kerberos',
    { onChange: rule.login, readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.principal': text(
    undefined,
    'principal of the ResourceManagers: `rm/_HOST@LAB`; clients need it too',
    { onChange: rule.login },
  ),

  'yarn.resourcemanager.ha.enabled': bool(false, 'whether there are several ResourceManagers'),
  'yarn.resourcemanager.ha.rm-ids': list('', 'ids of the ResourceManagers, such as `rm1,rm2`'),
  'yarn.resourcemanager.ha.id': text(
    undefined,
    'id of the ResourceManager on this host; by default found by its address',
  ),
  'yarn.resourcemanager.cluster-id': text(undefined, 'name of the cluster in the election'),
  'yarn.resourcemanager.ha.automatic-failover.enabled': bool(
    true,
    'whether ZooKeeper elects the active ResourceManager',
    { readBy: ['ResourceManager', 'clients'] },
  ),
  'yarn.resourcemanager.ha.automatic-failover.embedded': bool(
    true,
    'whether the elector is part of the ResourceManager; there is no other',
    { inert: true, readBy: ['ResourceManager', 'clients'] },
  ),
  'yarn.resourcemanager.ha.automatic-failover.zk-base-path': text(
    '/yarn-leader-election',
    'parent znode of the election',
    { readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.recovery.enabled': bool(
    false,
    'whether applications survive a restart or a failover of the ResourceManager',
    { onChange: rule.lessProtection(), readBy: ['ResourceManager'] },
  ),
  'yarn.fail-fast': bool(
    false,
    'whether a single ResourceManager ends when a write to its store fails',
    { onChange: rule.untried, readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.fail-fast': text(
    '${yarn.fail-fast}',
    'takes the place of `yarn.fail-fast`',
    { onChange: rule.untried, readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.store.class': className(
    'org.apache.hadoop.yarn.server.resourcemanager.recovery.FileSystemRMStateStore',
    'the state store; only `ZKRMStateStore` fences an old active ResourceManager',
    {
      classes: hadoopClasses(
        'yarn.server.resourcemanager.recovery',
        'ZKRMStateStore',
        'FileSystemRMStateStore',
        'LeveldbRMStateStore',
        'MemoryRMStateStore',
        'NullRMStateStore',
      ),
      readBy: ['ResourceManager'],
      onChange: (change) =>
        rule.becomes(ZK_STORE)(change)
          ? { is: 'simulated', why: 'the simulation has this store' }
          : undefined,
    },
  ),
  'yarn.resourcemanager.zk-state-store.parent-path': text(
    '/rmstore',
    'parent znode of the state store',
    { readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.zk-state-store.root-node.acl': text(
    undefined,
    'ACL of the root of the state store; by default one that only the active ResourceManager has',
    { onChange: rule.rights, readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.fs.state-store.uri': text(
    '${hadoop.tmp.dir}/yarn/system/rmstore',
    'folder of `FileSystemRMStateStore`',
    {
      onChange: rule.path,
      folder: hdfsFolder('ResourceManager', 'ends'),
      readBy: ['ResourceManager'],
    },
  ),
  'yarn.resourcemanager.work-preserving-recovery.enabled': bool(
    true,
    'whether containers run on during a failover',
    { onChange: rule.lessProtection(), readBy: ['ResourceManager', 'NodeManager'] },
  ),
  'yarn.resourcemanager.work-preserving-recovery.scheduling-wait-ms': ms(
    10_000,
    'time after a failover in which no new containers are started',
    { readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.am.max-attempts': int(2, 'attempts of an application', {
    readBy: ['ResourceManager'],
    onChange: rule.lessProtection(rule.becomes('1')),
  }),
  'yarn.resourcemanager.am.global.max-attempts': int(
    undefined,
    'most attempts that an application may ask for; by default the key above',
    { onChange: rule.lessProtection(rule.becomes('1')), readBy: ['ResourceManager'] },
  ),
  'yarn.resourcemanager.rm.container-allocation.expiry-interval-ms': intMs(
    600_000,
    'how long the token of a container is valid, by the clock of its node',
    { readBy: ['ResourceManager', 'NodeManager'] },
  ),
  'yarn.cluster.max-application-priority': int(0, 'highest priority of an application', {
    readBy: ['ResourceManager'],
    onChange: rule.tighterLimit(() => true),
  }),
  'yarn.resourcemanager.max-completed-applications': int(
    1_000,
    'ended applications that the ResourceManager remembers',
    {
      readBy: ['ResourceManager'],
      onChange: rule.allowsMore,
    },
  ),
  'yarn.resourcemanager.nodemanagers.heartbeat-interval-ms': ms(
    1_000,
    'time between two heartbeats of a NodeManager',
    { readBy: ['ResourceManager'] },
  ),
  'yarn.nm.liveness-monitor.expiry-interval-ms': intMs(
    600_000,
    'time without heartbeats after which a node is lost',
    {
      floor: {
        value: 60_000,
        reason:
          'After a failover, a healthy process may send nothing for up to 30 s between retries, and a garbage collection pause can add as much again.',
        source: `${OWN_ESTIMATE}, from Apache's default of \`yarn.resourcemanager.connect.retry-interval.ms\``,
        pauses: ['NodeManager'],
      },
      readBy: ['ResourceManager', 'NodeManager'],
    },
  ),
  'yarn.am.liveness-monitor.expiry-interval-ms': intMs(
    600_000,
    'time without heartbeats after which an attempt has failed',
    {
      onChange: rule.tighterLimit(),
      readBy: ['ResourceManager', 'NodeManager'],
    },
  ),
  'yarn.resourcemanager.nodes.include-path': text('', 'file with the hosts that may register', {
    readBy: ['ResourceManager'],
    reloadedBy: { ResourceManager: ANY_RELEASE },
  }),
  'yarn.resourcemanager.nodes.exclude-path': text(
    '',
    'file with the hosts that are decommissioned',
    { readBy: ['ResourceManager'], reloadedBy: { ResourceManager: ANY_RELEASE } },
  ),
  'yarn.resourcemanager.scheduler.class': className(
    'org.apache.hadoop.yarn.server.resourcemanager.scheduler.capacity.CapacityScheduler',
    'the scheduler',
    {
      classes: hadoopClasses(
        'yarn.server.resourcemanager.scheduler',
        'capacity.CapacityScheduler',
        'fair.FairScheduler',
        'fifo.FifoScheduler',
      ),
      readBy: ['ResourceManager'],
    },
  ),
  'yarn.scheduler.minimum-allocation-mb': int(1_024, 'least memory of a container', {
    onChange: rule.tighterLimit(rule.raised),
    readBy: ['ResourceManager', 'clients'],
  }),
  'yarn.scheduler.maximum-allocation-mb': int(8_192, 'most memory of a container', {
    readBy: ['ResourceManager'],
    onChange: rule.tighterLimit(),
    reloadedBy: { ResourceManager: REREADS_YARN_SITE },
  }),
  'yarn.scheduler.minimum-allocation-vcores': int(1, 'least cores of a container', {
    readBy: ['ResourceManager'],
    onChange: rule.tighterLimit(rule.raised),
  }),
  'yarn.scheduler.maximum-allocation-vcores': int(4, 'most cores of a container', {
    readBy: ['ResourceManager'],
    onChange: rule.tighterLimit(),
    reloadedBy: { ResourceManager: REREADS_YARN_SITE },
  }),
  'yarn.acl.enable': bool(false, 'whether users need permissions', {
    inert: true,
    onChange: rule.rights,
  }),
  'yarn.log-aggregation-enable': bool(
    false,
    'whether the logs of an application are copied to HDFS when it has ended',
  ),
  'yarn.nodemanager.remote-app-log-dir': text('/tmp/logs', 'folder in HDFS for these logs', {
    onChange: rule.path,
    folder: hdfsFolder('NodeManager', 'files-stay'),
  }),
  'yarn.nodemanager.remote-app-log-dir-suffix': text('logs', 'folder below that of the user', {
    onChange: rule.path,
  }),
});

const RETRYING = rule.product(
  'the time for which the state store retries',
  'hadoop.zk.num-retries',
  'hadoop.zk.retry-interval-ms',
);

const ZOOKEEPER_FACTS: HadoopFacts = { readBy: ['ResourceManager'], reloadedBy: NO_DAEMON };

/** Read with `yarn-site.xml`; the default values are in `core-default.xml`. */
export const zooKeeperKeys = keysWith(ZOOKEEPER_FACTS, 'core-site.xml', {
  'hadoop.zk.address': text(undefined, 'ZooKeeper servers: `host:port`, separated by commas'),
  'hadoop.zk.timeout-ms': intMs(10_000, 'session timeout of the election and of the state store', {
    cappedBy: capOfSession,
    floor: {
      value: 10_000,
      reason: 'A shorter session would expire during a ZooKeeper leader election.',
      source: "Apache's default",
      pauses: ['ResourceManager'],
    },
  }),
  'hadoop.zk.num-retries': int(1_000, 'retries of an operation of the state store', {
    onChange: RETRYING,
  }),
  'hadoop.zk.retry-interval-ms': intMs(1_000, 'pause before a retry', { onChange: RETRYING }),
  'hadoop.zk.acl': text('world:anyone:rwcda', 'ACL of new znodes', { onChange: rule.rights }),
  'hadoop.zk.auth': text(undefined, 'authentication of the sessions: `digest:user:password`', {
    onChange: rule.rights,
  }),
});
