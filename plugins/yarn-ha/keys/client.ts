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
    'average pause before the next ResourceManager is tried',
    {
      floor: {
        value: 2_000,
        reason:
          'All nodes and clients retry at this rate while the next ResourceManager loads its state.',
        source: OWN_ESTIMATE,
      },
    },
  ),
  'yarn.client.failover-max-attempts': int(-1, 'failovers of one call; -1 means as many as fit'),
  'yarn.client.failover-sleep-base-ms': ms(undefined, 'pause after the second failover'),
  'yarn.client.failover-sleep-max-ms': ms(undefined, 'longest pause between two failovers'),
  'yarn.client.failover-retries': int(0, 'connection retries before a failover'),
  'yarn.client.failover-retries-on-socket-timeouts': int(
    0,
    'connection retries after a timeout before a failover',
  ),
  'yarn.client.nodemanager-connect.max-wait-ms': ms(
    180_000,
    'sum of the pauses after which a call to a NodeManager is given up; -1 means never',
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
    'pause before a NodeManager is tried again',
    { readBy: ['ResourceManager', 'clients'] },
  ),
  'yarn.rpc.nm-command-timeout': intMs(60_000, 'time that a NodeManager has for an answer', {
    readBy: ['ResourceManager', 'NodeManager', 'clients'],
  }),
  'yarn.application.classpath': list(
    '$HADOOP_CONF_DIR,$HADOOP_COMMON_HOME/share/hadoop/common/*,$HADOOP_COMMON_HOME/share/hadoop/common/lib/*,$HADOOP_HDFS_HOME/share/hadoop/hdfs/*,$HADOOP_HDFS_HOME/share/hadoop/hdfs/lib/*,$HADOOP_YARN_HOME/share/hadoop/yarn/*,$HADOOP_YARN_HOME/share/hadoop/yarn/lib/*',
    'class path of containers',
    { inert: true, onChange: rule.passedOn, readBy: ['clients'] },
  ),
});
