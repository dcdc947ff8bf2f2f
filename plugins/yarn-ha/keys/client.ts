/** Keys of everyone who talks to the ResourceManager: clients, NodeManagers and ApplicationMasters. */

import {
  className,
  type HadoopFacts,
  hadoopClasses,
  int,
  intMs,
  keysWith,
  list,
  ms,
  NO_DAEMON,
  OWN_ESTIMATE,
  rule,
  YARN_USERS,
} from '../../hadoop-common/api.ts';

const USUAL_FACTS: HadoopFacts = { readBy: YARN_USERS, reloadedBy: NO_DAEMON };

export const yarnClientKeys = keysWith(USUAL_FACTS, 'yarn-site.xml', {
  'yarn.client.failover-proxy-provider': className(
    'org.apache.hadoop.yarn.client.ConfiguredRMFailoverProxyProvider',
    'how clients find the active ResourceManager',
    {
      classes: hadoopClasses(
        'yarn.client',
        'ConfiguredRMFailoverProxyProvider',
        'RequestHedgingRMFailoverProxyProvider',
        'AutoRefreshRMFailoverProxyProvider',
        'AutoRefreshNoHARMFailoverProxyProvider',
        'DefaultNoHARMFailoverProxyProvider',
      ),
      inert: true,
    },
  ),
  'yarn.resourcemanager.connect.max-wait.ms': ms(
    900_000,
    'time after which a client gives up; -1 means never',
  ),
  'yarn.resourcemanager.connect.retry-interval.ms': ms(
    30_000,
    'average delay before trying the next ResourceManager',
    {
      floor: {
        value: 2_000,
        reason:
          'All nodes and clients retry at this rate while the next ResourceManager loads its state.',
        source: OWN_ESTIMATE,
      },
    },
  ),
  'yarn.client.failover-max-attempts': int(
    -1,
    'maximum number of failovers per call; -1 allows as many as fit in the maximum wait',
  ),
  'yarn.client.failover-sleep-base-ms': ms(undefined, 'delay after the second failover'),
  'yarn.client.failover-sleep-max-ms': ms(undefined, 'maximum delay between failovers'),
  'yarn.client.failover-retries': int(0, 'number of connection retries before a failover'),
  'yarn.client.failover-retries-on-socket-timeouts': int(
    0,
    'number of retries after a connection timeout before a failover',
  ),
  'yarn.client.nodemanager-connect.max-wait-ms': ms(
    180_000,
    'total retry delay after which a call to a NodeManager fails; -1 means never',
    {
      readBy: ['ResourceManager', 'clients'],
      floor: {
        value: 30_000,
        reason: 'A NodeManager must be able to restart within this time.',
        source: OWN_ESTIMATE,
      },
    },
  ),
  'yarn.client.nodemanager-connect.retry-interval-ms': ms(
    10_000,
    'delay before retrying a NodeManager',
    { readBy: ['ResourceManager', 'clients'] },
  ),
  'yarn.rpc.nm-command-timeout': intMs(60_000, 'timeout for a NodeManager to respond', {
    readBy: ['ResourceManager', 'NodeManager', 'clients'],
  }),
  'yarn.application.classpath': list(
    '$HADOOP_CONF_DIR,$HADOOP_COMMON_HOME/share/hadoop/common/*,$HADOOP_COMMON_HOME/share/hadoop/common/lib/*,$HADOOP_HDFS_HOME/share/hadoop/hdfs/*,$HADOOP_HDFS_HOME/share/hadoop/hdfs/lib/*,$HADOOP_YARN_HOME/share/hadoop/yarn/*,$HADOOP_YARN_HOME/share/hadoop/yarn/lib/*',
    'classpath for containers',
    { inert: true, onChange: rule.passedOn, readBy: ['clients'] },
  ),
});
