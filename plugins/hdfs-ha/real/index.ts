/** Log patterns that identify the state of real HDFS daemons. */

import type { RealDefinition } from '../../../core/plugin/real.ts';
import { hadoopLauncher, plannedKeys } from '../../hadoop-common/api.ts';
import { journalPeers, loggedSync } from '../../journalnode/api.ts';
import { HDFS_FILES } from '../keys/index.ts';
import { nameserviceOf } from '../namenode/role.ts';
import { LOW_ON_SPACE } from '../namenode/safemode/namesystem-safe-mode.ts';

const SHARED_EDITS = 'dfs.namenode.shared.edits.dir';
const FENCING = 'hadoop-common/fencing';
const IMAGE_SAVED = {
  kind: 'hdfs-ha/checkpoint',
  line: /Image file \S+fsimage\.ckpt_0*(?<txid>\d+) of size/,
};
const NAMENODE_EVENTS = [
  IMAGE_SAVED,
  { kind: IMAGE_SAVED.kind, line: /Downloaded file fsimage\.ckpt_0*(?<txid>\d+) size/ },
  { kind: 'hdfs-ha/became-active', line: /Starting CacheReplicationMonitor/ },
  {
    kind: 'hdfs-ha/became-standby',
    line: /Starting services required for (?<state>standby|observer) state/,
  },
];

export default {
  accepts: {
    hdfs: hadoopLauncher([
      ...['namenode', 'secondarynamenode', 'datanode', 'journalnode', 'zkfc'],
      ...['balancer', 'mover', 'dfs', 'dfsadmin', 'haadmin'],
      ...['fsck', 'getconf', 'groups', 'debug', 'ec'],
      ...['storagepolicies', 'snapshotDiff', 'lsSnapshottableDir', 'oev', 'oiv'],
      ...['version'],
    ]),
    'start-dfs.sh': hadoopLauncher([]),
    'stop-dfs.sh': hadoopLauncher([]),
  },
  roles: {
    NameNode: {
      up: /Starting services required for \w+ state/,
      first: 'initializing',
      published(host) {
        const keys = plannedKeys(host, HDFS_FILES);
        const own = keys.get(`${SHARED_EDITS}.${nameserviceOf(host)}`);
        return { peers: journalPeers(own ?? keys.get(SHARED_EDITS)) };
      },
      publishedByLine: loggedSync,
      defect: {
        text: LOW_ON_SPACE,
        begins: /NameNode low on available disk space/,
        ends: /STATE\* Leaving safe mode after/,
      },
      states: {
        standby: /Starting services required for standby state/,
        observer: /Starting services required for observer state/,
        // The last line logged during the transition to active.
        active: /Starting CacheReplicationMonitor/,
      },
      // `Liveness.java` writes the second form of each line.
      members: {
        role: 'DataNode',
        joined:
          /(?:NetworkTopology: Adding a new node: \S*\/|Liveness: Reported as live: )(?<id>(?<host>[^/\s]+):\d+)/,
        left: /(?:NetworkTopology: Removing a node: \S*\/|Liveness: Reported as dead: )(?<id>[^/\s]+:\d+)/,
      },
      rank: /Successfully started new epoch (\d+)/,
      events: [
        { kind: 'hdfs-ha/aborted', line: /Exiting with status 1: (?<why>.*)/ },
        ...NAMENODE_EVENTS,
      ],
    },
    DFSZKFailoverController: {
      up: /Entering state SERVICE_|Fatal error occurred/,
      first: 'initializing',
      states: {
        active: /Successfully transitioned .* to active state/,
        // It is in the election even if this call fails, as on an old connection to a restarted NameNode.
        standby:
          /ZKFailoverController: (Successfully transitioned|Couldn't transition) .* to standby state$/,
        // A controller that cedes, or whose NameNode is an observer, gives no reason. Only its elector logs a line.
        withdrawn: /Quitting master election for|Yielding from election/,
      },
      events: [
        {
          kind: 'hadoop-common/lock-lost',
          line: /Yielding from election|Session expired\. Entering neutral/,
        },
        {
          kind: FENCING,
          line: /to standby state without fencing/,
          data: { method: 'graceful', outcome: 'fenced' },
        },
        {
          kind: FENCING,
          line: /Unable to gracefully make .* standby/,
          data: { method: 'graceful', outcome: 'failed' },
        },
        {
          kind: FENCING,
          line: /Fencing successful by method (?<method>.*) ======/,
          data: { outcome: 'fenced' },
        },
        {
          kind: FENCING,
          line: /Fencing method (?<method>.*) (?:was unsuccessful|misconfigured|failed with an)/,
          data: { outcome: 'failed' },
        },
      ],
    },
    DataNode: {
      up: /starting to offer service/,
      states: {
        registered: /successfully registered with NN/,
        serving: /Acknowledging ACTIVE Namenode|updating state of namenode \S+ to active/,
      },
      // It acknowledges the active NameNode during the handshake, before it loads its storage. Until it has
      // registered, the NameNode counts the block report of the previous process. A delayed report is not awaited.
      confirmations: [
        { state: 'serving', line: /Successfully sent block report|Initial delay: [1-9]/ },
      ],
      // A DataNode registers with each NameNode in turn, and may serve the active before it reaches the standby.
      early: 'registered',
    },
    SecondaryNameNode: {
      up: /Checkpoint Period/,
      states: { checkpointing: /Checkpoint Period/ },
      events: [IMAGE_SAVED],
    },
  },
  faults: { 'hdfs-ha/behaviour': { whyNot: 'it changes the code of the simulated daemon' } },
  expectations: {
    hdfs: {
      how: 'Java agents read the namespace and verify the replicas inside the daemons',
    },
    datanode: { how: 'a Java agent reads the list inside the active NameNode' },
  },
  releases: [
    {
      product: 'hadoop',
      before: '3.0',
      expectations: {
        cluster: {
          how: 'states and members are read from logs',
          only: { cluster: ['led', 'whole'] },
        },
      },
    },
    {
      product: 'hadoop',
      before: '2.10',
      // The line does not give the reason yet.
      roles: {
        NameNode: {
          events: [
            { kind: 'hdfs-ha/aborted', line: /Exiting with status 1\b/ },
            ...NAMENODE_EVENTS,
          ],
        },
      },
    },
  ],
} satisfies RealDefinition;
