/** Log patterns that reveal the states of real YARN daemons and containers. */

import type { HostPlan } from '../../../core/plugin/index.ts';
import type { RealDefinition } from '../../../core/plugin/real.ts';
import { hadoopLauncher, plannedKeys } from '../../hadoop-common/api.ts';
import { RESOURCEMANAGER_FILES } from '../keys/index.ts';
import { plannedManagerOn } from '../resourcemanager/placement.ts';
import { MASKS } from './masks.ts';

/** Whether ZooKeeper elects the ResourceManager of this host. */
function isElected(host: HostPlan): boolean {
  const isAutomatic =
    plannedKeys(host, RESOURCEMANAGER_FILES).get(
      'yarn.resourcemanager.ha.automatic-failover.enabled',
    ) !== 'false';
  return isAutomatic && plannedManagerOn(host)?.id !== undefined;
}

const MODULES = [
  'yarn-client',
  ...['resourcemanager', 'nodemanager', 'timelineservice'].map((name) => `yarn-server-${name}`),
  ...['app', 'core', 'jobclient', 'shuffle', 'hs'].map((name) => `mapreduce-client-${name}`),
];
const ARTIFACTS = MODULES.map((name) => `org.apache.hadoop:hadoop-${name}:{hadoop}`);

export default {
  software: {
    hadoop: { artifacts: ARTIFACTS },
    'hadoop-examples': {
      artifacts: ['org.apache.hadoop:hadoop-mapreduce-examples:{hadoop}'],
      without: ['*:*'],
      isOptional: true,
    },
    // The test jars, which provide the `sleep` job. Kept separate because they bundle configuration files.
    'hadoop-tests': {
      artifacts: [
        'org.apache.hadoop:hadoop-mapreduce-client-jobclient:{hadoop}:tests',
        'org.apache.hadoop:hadoop-common:{hadoop}:tests',
        'junit:junit:4.13.2',
      ],
      without: ['*:*'],
    },
  },
  releases: [
    {
      product: 'hadoop',
      before: '2.9',
      software: {
        hadoop: { artifacts: ARTIFACTS.filter((name) => !name.includes('timelineservice')) },
      },
    },
  ],
  accepts: {
    yarn: hadoopLauncher([
      ...['resourcemanager', 'nodemanager', 'app', 'application', 'applicationattempt'],
      ...['container', 'rmadmin', 'node', 'queue', 'logs'],
      ...['cluster', 'daemonlog', 'version', 'jar'],
    ]),
    mapred: hadoopLauncher(['historyserver', 'job', 'queue']),
  },
  roles: {
    ResourceManager: {
      // A ResourceManager that does not become active at once is up when its admin server listens.
      up: /Transitioned to active state|Already in standby state|IPC Server listener on \d+: starting/,
      failed: /Service ResourceManager failed in state INITED/,
      first: 'initializing',
      published: (host) => (isElected(host) ? {} : { peers: [] }),
      states: {
        standby: /Transitioned to standby state/,
        active: /Transitioned to active state/,
      },
      members: {
        role: 'NodeManager',
        joined:
          /(?<id>(?<host>[^\s:]+):\d+) Node Transitioned from \w+ to (?:RUNNING|UNHEALTHY|DECOMMISSIONING)\b/,
        left: /(?<id>\S+) Node Transitioned from \w+ to (?:LOST|SHUTDOWN|REBOOTED|DECOMMISSIONED)\b/,
        forgetsAll: /Transitioned to standby state/,
      },
      // It logs `standby` first, and only then starts its web server, its admin server and its elector.
      confirmations: [
        { state: 'standby', line: /IPC Server listener on \d+: starting/ },
        {
          state: 'standby',
          line: /Already in standby state|Transitioned to active state/,
          onlyAfter: /ActiveStandbyElector: Session connected/,
        },
      ],
      events: [
        // `Applications.java` writes this line.
        {
          kind: 'yarn-ha/application',
          line: /quorate\.Applications: (?<application>\S+) is (?<state>\w+)(?: with (?<status>\w+))?: (?<name>.*)/,
        },
        {
          kind: 'yarn-ha/attempt',
          line: /(?<attempt>appattempt_\S+) State change from \w+ to (?<state>\w+)/,
        },
        { kind: 'yarn-ha/node', line: /(?<node>\S+) Node Transitioned from \w+ to (?<state>\w+)/ },
      ],
    },
    NodeManager: {
      up: /Connecting to ResourceManager|Node ID assigned is/,
      first: 'connecting',
      states: {
        connecting:
          /Node is out of sync with ResourceManager|FailoverProxyProvider: Failing over to/,
        registered: /Registered with ResourceManager as/,
        stopping: /Applications still running : /,
      },
    },
    JobHistoryServer: {
      up: /Instantiated HistoryClientService|Waiting for FileSystem/,
      first: 'waiting',
      states: { serving: /Instantiated HistoryClientService/ },
    },
    MRAppMaster: {
      states: {
        running: /Job Transitioned from NEW to INITED|queue: /,
        committing: /Job Transitioned from \w+ to COMMITTING/,
        ended: /Job Transitioned from \w+ to (?:SUCCEEDED|FAILED|KILLED)/,
      },
    },
    YarnChild: {
      states: {
        map: /MapTask metrics system started/,
        reduce: /ReduceTask metrics system started/,
      },
    },
  },
  faults: { 'yarn-ha/behaviour': { whyNot: 'it changes the code of the simulated daemon' } },
  expectations: {
    application: {
      how: 'a Java agent logs the states inside the active ResourceManager',
    },
  },
  optionalEvents: ['yarn-ha/activated', 'yarn-ha/application-removed'],
  masks: MASKS,
} satisfies RealDefinition;
