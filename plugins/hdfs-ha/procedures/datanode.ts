/** How an operator restarts, adds and removes DataNodes. */

import {
  type ClusterPlan,
  type HostPlan,
  type Procedure,
  type Rollout,
  type ShellCommand,
  sh,
} from '../../../core/plugin/index.ts';
import {
  addRacks,
  allowWorker,
  dropsDirectory,
  excludesWorker,
  excludeWorker,
  hadoopDaemon,
  hostsWith,
  isBeforeHadoop3,
  isHostList,
  plannedHostList,
  plannedKeys,
  plannedPort,
  settingsIn,
} from '../../hadoop-common/api.ts';
import { HDFS_FILES, hdfsKeys } from '../keys/index.ts';
import { asAdmin } from './admin.ts';
import {
  asLoaded,
  PAGES,
  type ReadBean,
  readingBeans,
  readsBack,
  SITE_FILES,
  type WebServer,
} from './beans.ts';
import { HOST_LISTS, isNameNodeList, liveNodes } from './namenode.ts';

const ROLE = 'DataNode';
const [INCLUDE, EXCLUDE] = HOST_LISTS;
/** The list for a NameNode that has none. */
const NEW_LISTS = {
  text: { key: EXCLUDE, path: '/var/tmp/dfs.exclude' },
  json: { key: INCLUDE, path: '/var/tmp/dfs.hosts.json' },
};
const IPC_ADDRESS = hdfsKeys['dfs.datanode.ipc.address'];

export const dataNode: Procedure = {
  ...hadoopDaemon('hdfs', 'datanode'),
  ...readsBack(webServerOf, ...SITE_FILES),
  reads: settingsIn(HDFS_FILES, 'hdfs_jaas.conf'),
  reliesOn: {
    members: [
      'dfs.namenode.hosts.provider.classname',
      'dfs.namenode.decommission.monitor.class',
      'dfs.block.replicator.classname',
    ],
  },
  isMemberList: (setting, host) => isHostList(setting, host, HOST_LISTS),
  refuses: (change) =>
    change.key === 'dfs.datanode.data.dir' && dropsDirectory(change)
      ? 'the stored blocks would have to move'
      : undefined,
  refreshedWith(change, host, cluster) {
    // Hadoop 2 has another default port.
    if (!isNameNodeList(change) || isBeforeHadoop3(host)) return undefined;
    const line = sh`hdfs dfsadmin -refreshNamenodes ${host.name}:${plannedPort(host, IPC_ADDRESS, HDFS_FILES) ?? 0}`;
    return asAdmin(line, host, cluster);
  },
  checksBeforeStop,
  checks,
  restart,
  add(host, rollout) {
    const { name } = host;
    rollout.edit(`Allow ${name} as a ${ROLE}`, (other, wanted) => [
      ...allowWorker(plannedHostList(other, INCLUDE, HDFS_FILES), host, rollout),
      ...addRacks(other, wanted),
    ]);
    rollout.update('NameNode');
    rollout.step(`Start ${ROLE} on ${name}`, [
      rollout.start(name, ROLE),
      ...rollout.checks(name, ROLE),
    ]);
  },
  remove,
};

function webServerOf(host: HostPlan): WebServer {
  const keysOf = (scheme: string) => [`dfs.datanode.${scheme}.address`];
  return { ...PAGES.DataNode, host, name: host.name, keysOf };
}

function checksBeforeStop(host: HostPlan, cluster: ClusterPlan): ShellCommand[] {
  // A decommissioned DataNode has no block that the others need.
  if (isExcluded(host, cluster)) return [];

  const keys = plannedKeys(host, HDFS_FILES);
  const canReplicate = hostsWith(ROLE, cluster).length >= Number(keys.get('dfs.replication') ?? 3);
  const kinds = [
    ...(canReplicate ? ['Missing', 'Under replicated'] : ['Missing']).map(
      (kind) => `${kind} blocks`,
    ),
    // Hadoop 2 has no erasure coding.
    ...(isBeforeHadoop3(host) ? [] : ['Missing block groups', 'Low redundancy block groups']),
  ];
  const blocks = {
    ...asAdmin(sh`hdfs dfsadmin -report | reports_no ${kinds}`, host, cluster),
    shows: `no blocks are missing${canReplicate ? ' or under-replicated' : ''}`,
    otherwise: 'Find the files with `hdfs fsck /`: this DataNode may have their last replica.',
    limitMs: 600_000,
  };

  // The blocks of a dead DataNode count as replicas for ten minutes, so ask for the last heartbeats too.
  const [nameNode] = hostsWith('NameNode', cluster);
  if (!nameNode) return [blocks];

  const silentSeconds = Math.max(
    30,
    3 * Number.parseInt(keys.get('dfs.heartbeat.interval') ?? '3', 10),
  );
  const line = (read: ReadBean) =>
    sh`${liveNodes(read, asLoaded(nameNode, 'NameNode'), 'lastContact')} | all_below ${silentSeconds}`;
  const heartbeats = {
    ...readingBeans(line, host, cluster),
    shows: 'no DataNode has fallen silent',
    otherwise: 'Start the silent DataNode, or wait until its blocks are copied.',
  };
  return [heartbeats, blocks];
}

function isExcluded(host: HostPlan, cluster: ClusterPlan): boolean {
  return hostsWith('NameNode', cluster).some((nameNode) =>
    excludesWorker(plannedHostList(nameNode, EXCLUDE, HDFS_FILES), host),
  );
}

/** Asks the DataNode itself where possible: a NameNode lists a stopped DataNode as live for ten minutes. */
function checks(host: HostPlan, cluster: ClusterPlan): ShellCommand[] {
  const { name } = host;
  if (isBeforeHadoop3(host)) {
    const contact = sh`hdfs dfsadmin -report | last_of_datanode contact ${name}`;
    const moves = sh`first=$(${contact}) && sleep 10 && ${contact} | differs_from "$first"`;
    return [asAdmin(moves, host, cluster)];
  }
  const line = (read: ReadBean) => {
    const info = read(webServerOf(host), 'DataNodeInfo');
    return sh`${info} | has_namenodes ${hostsWith('NameNode', cluster).length}`;
  };
  const shows = `${ROLE} on ${name} has registered with each NameNode`;
  return [{ ...readingBeans(line, host, cluster), shows }];
}

/** Waits for the block report, which comes after the registration. Hadoop 2.7 only shows the last heartbeat. */
function restart(host: HostPlan, rollout: Rollout): void {
  const { name } = host;
  const isOld = isBeforeHadoop3(host);
  const line = sh`hdfs dfsadmin -report | last_of_datanode ${isOld ? 'contact' : 'Block Report'} ${name}`;
  const file = sh`~/runbook-report-${name}`;
  const note = asAdmin(sh`${line} > ${file}`, host, rollout.cluster);
  const hasReported = {
    ...asAdmin(sh`${line} | differs_from "$(cat ${file})"`, host, rollout.cluster),
    isRepeated: true,
    shows: `${ROLE} on ${name} has ${isOld ? 'sent a heartbeat' : 'reported its blocks'}`,
  };

  const stop = rollout.stop(name, ROLE);
  rollout.step(`Restart ${ROLE} on ${name}`, [
    ...(isOld ? [stop, note] : [note, stop]),
    rollout.start(name, ROLE),
    ...rollout.checks(name, ROLE),
    hasReported,
  ]);
}

/** Decommissions a DataNode, so that its blocks are re-replicated before it is stopped. */
function remove(host: HostPlan, rollout: Rollout): void {
  const { name } = host;
  rollout.edit(`Exclude ${name} from HDFS`, (other) => {
    if (!other.roles.includes('NameNode')) return [];

    const list = plannedHostList(other, EXCLUDE, HDFS_FILES);
    if (list.path !== '') return excludeWorker(list, host, rollout);

    const { key, path } = list.format === 'json' ? NEW_LISTS.json : NEW_LISTS.text;
    return [
      { file: 'hdfs-site.xml', key, after: path },
      ...excludeWorker({ ...list, path, file: path }, host, rollout),
    ];
  });
  rollout.update('NameNode');

  const [admin = host] = hostsWith('NameNode', rollout.cluster);
  const isDone = {
    ...asAdmin(sh`hdfs dfsadmin -report | is_decommissioned ${host.name}`, admin, rollout.cluster),
    isRepeated: true,
    shows: `the blocks of ${name} are copied`,
    otherwise: 'While `hdfs dfsadmin -report` shows progress, type this step again.',
  };
  rollout.step(
    `Stop ${ROLE} on ${name}`,
    [isDone, rollout.stop(name, ROLE)],
    'With real data, the copying can take hours.',
  );
}
