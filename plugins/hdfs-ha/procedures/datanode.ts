/** How an operator restarts, adds and removes DataNodes. */

import type { ClusterPlan, HostPlan, Procedure, Rollout } from '../../../core/plugin/index.ts';
import {
  allowWorker,
  dropsDirectory,
  HADOOP_CONF_DIR,
  hostsWith,
  isHostList,
  listWorker,
  plannedKeys,
  plannedPort,
  settingsReadBy,
} from '../../hadoop-common/api.ts';
import { hdfsKeys } from '../keys/index.ts';
import { asAdmin } from './admin.ts';
import { HOST_LISTS, isNameNodeList } from './namenode.ts';

const ROLE = 'DataNode';
const [INCLUDE, EXCLUDE] = HOST_LISTS;

export const dataNode: Procedure = {
  stoppedWith: 'hdfs --daemon stop datanode',
  reads: settingsReadBy(ROLE, 'hdfs_jaas.conf'),
  isMemberList: (setting, host) => isHostList(setting, host, HOST_LISTS),
  refuses: (change) =>
    change.key === 'dfs.datanode.data.dir' && dropsDirectory(change)
      ? 'the stored blocks would have to move'
      : undefined,
  refreshedWith: (change, host, cluster) =>
    isNameNodeList(change)
      ? asAdmin(`hdfs dfsadmin -refreshNamenodes ${host.name}:${ipcPort(host)}`, host, cluster)
      : undefined,
  checks,
  add(host, rollout) {
    const { name } = host;
    rollout.edit(`Allow ${name} as a ${ROLE}`, (other) => allowWorker(other, INCLUDE, host));
    rollout.update('NameNode');
    rollout.step(`Start ${ROLE} on ${name}`, [
      rollout.start(name, ROLE),
      ...rollout.checks(name, ROLE),
    ]);
  },
  remove,
};

/** Health checks that query the DataNode directly: the NameNode lists a stopped DataNode as live for ten minutes. */
function checks(host: HostPlan, cluster: ClusterPlan) {
  const { name } = host;
  if (plannedKeys(host).get('dfs.http.policy')?.trim() === 'HTTPS_ONLY')
    return [{ host: name, run: `nc -z ${name} ${ipcPort(host)}` }];
  const port = plannedPort(host, hdfsKeys['dfs.datanode.http.address']);
  const page = `http://${name}:${port}/jmx?qry=Hadoop:service=DataNode,name=DataNodeInfo`;
  const registered = `curl -s '${page}' | grep -o 'ActorState[^,]*RUNNING' | wc -l`;
  return [
    { host: name, run: `test $(${registered}) -ge ${hostsWith('NameNode', cluster).length}` },
  ];
}

/** Decommissions a DataNode, so that its blocks are re-replicated before it is stopped. */
function remove(host: HostPlan, rollout: Rollout): void {
  const { name } = host;
  rollout.edit(`Exclude ${name} from HDFS`, (other) => {
    if (!other.roles.includes('NameNode')) return [];
    const own = plannedKeys(other).get(EXCLUDE)?.trim();
    const path = own || `${HADOOP_CONF_DIR}/dfs.exclude`;
    const key = own ? [] : [{ file: 'hdfs-site.xml', key: EXCLUDE, after: path }];
    return [...key, ...listWorker(other, path, host)];
  });
  rollout.update('NameNode');
  const [admin = host] = hostsWith('NameNode', rollout.cluster);
  const line = `hdfs dfsadmin -report | grep -A 2 -x 'Hostname: ${name}' | grep -q Decommissioned`;
  const isDone = {
    host: admin.name,
    run: asAdmin(line, admin, rollout.cluster),
    isRepeated: true,
    shows: `the blocks of ${name} are copied`,
  };
  rollout.step(
    `Stop ${ROLE} on ${name}`,
    [isDone, rollout.stop(name, ROLE)],
    'With real data, the copying can take hours.',
  );
}

function ipcPort(host: HostPlan): number | undefined {
  return plannedPort(host, hdfsKeys['dfs.datanode.ipc.address']);
}
