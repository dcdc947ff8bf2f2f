/** How an operator restarts, adds and removes ResourceManagers and NodeManagers. */

import type {
  ClusterPlan,
  HostPlan,
  Procedure,
  Rollout,
  ShellCommand,
} from '../../core/plugin/index.ts';
import {
  addMasterToClient,
  allowWorker,
  editsToAddMaster,
  editsToSetIds,
  hostsWith,
  type IdList,
  idsOn,
  isHostList,
  listWorker,
  plannedKeys,
  plannedPort,
  refuseKeys,
  settingsReadBy,
  withTicket,
} from '../hadoop-common/api.ts';
import { isSecured } from '../hdfs-ha/api.ts';
import { yarnKeys } from './keys/index.ts';
import { plannedManagerOn } from './resourcemanager/placement.ts';

const MANAGER = 'ResourceManager';
const NODE = 'NodeManager';
const FILES = ['yarn-site.xml', 'yarn-env.sh', 'yarn_jaas.conf'];
const QUEUES = 'capacity-scheduler.xml';
const INCLUDE = 'yarn.resourcemanager.nodes.include-path';
const EXCLUDE = 'yarn.resourcemanager.nodes.exclude-path';
const LOGIN = ['yarn.resourcemanager.keytab', 'yarn.resourcemanager.principal'] as const;
const IDS: IdList = { key: 'yarn.resourcemanager.ha.rm-ids', suffixOf: (id) => `.${id}` };

const managerReads = settingsReadBy(MANAGER, ...FILES, QUEUES);

const manager: Procedure = {
  stoppedWith: 'yarn --daemon stop resourcemanager',
  reads: (setting, host) =>
    managerReads(setting, host) || isHostList(setting, host, [INCLUDE, EXCLUDE]),
  isMemberList: ({ key = '' }) =>
    key === IDS.key || /^yarn\.resourcemanager\.(hostname|[\w.-]*address)\.[^.]+$/.test(key),
  refuses: refuseKeys(
    [
      /^yarn\.resourcemanager\.ha\.(automatic-failover\.)?enabled$/,
      'all ResourceManagers must stop for it',
    ],
    [/^yarn\.resourcemanager\.cluster-id$/, 'old and new ResourceManagers would both be active'],
    [
      /^yarn\.resourcemanager\.(store\.class|zk-state-store\.parent-path)$/,
      'the stored applications would have to move',
    ],
  ),
  // Only the active ResourceManager is refreshed. A standby rereads the files when it becomes active.
  refreshedWith(change, host, cluster) {
    if (change.file === QUEUES) return asAdmin('yarn rmadmin -refreshQueues', host, cluster);
    const isList = change.key === undefined && isHostList(change, host, [INCLUDE, EXCLUDE]);
    return isList ? asAdmin('yarn rmadmin -refreshNodes -g -server', host, cluster) : undefined;
  },
  checks(host, cluster) {
    const id = plannedManagerOn(host)?.id;
    const answers = id === undefined ? [] : [`yarn rmadmin -getServiceState ${id} > /dev/null`];
    return [...answers, 'yarn node -list 2>&1 | grep -q RUNNING'].map((line) => ({
      host: host.name,
      run: asAdmin(line, host, cluster),
    }));
  },
  restart(host, rollout) {
    const { name } = host;
    rollout.step(`Restart ${MANAGER} on ${name}`, [
      ...failoverFrom(host, rollout.cluster),
      rollout.stop(name, MANAGER),
      rollout.start(name, MANAGER),
      ...rollout.checks(name, MANAGER),
    ]);
  },
  add: addManager,
  remove(host, rollout) {
    const ids = idsOn(host, IDS).filter((id) => id !== plannedManagerOn(host)?.id);
    if (ids.length < 2) rollout.refuse(`the last ${MANAGER} must stop to run without a standby`);
    retire(host, rollout);
    rollout.edit(`Take ${host.name} out of the ${MANAGER}s`, (other) =>
      editsToSetIds(other, IDS, ids, other),
    );
  },
  move(from, to, rollout) {
    retire(from, rollout);
    addManager(to, rollout);
  },
};

const node: Procedure = {
  stoppedWith: 'yarn --daemon stop nodemanager',
  reads: settingsReadBy(NODE, ...FILES),
  isMemberList: (setting, host) => isHostList(setting, host, [INCLUDE, EXCLUDE]),
  // Also checks the port, because with recovery enabled a stopped node is still listed as running.
  checks(host, cluster) {
    const port = plannedPort(host, yarnKeys['yarn.nodemanager.localizer.address']);
    const lines = [`nc -z ${host.name} ${port}`, asAdmin(isListed(host), host, cluster)];
    return lines.map((run) => ({ host: host.name, run }));
  },
  add(host, rollout) {
    rollout.edit(`Allow ${host.name} as a ${NODE}`, (other) => allowWorker(other, INCLUDE, host));
    rollout.update(MANAGER);
    start(host, NODE, rollout);
  },
  remove: removeNode,
};

export const procedures = { [MANAGER]: manager, [NODE]: node };

/** The new ResourceManager starts last: it must not become active before the NodeManagers know it. */
function addManager(host: HostPlan, rollout: Rollout): void {
  const id = plannedManagerOn(host)?.id;
  const [peer] = hostsWith(MANAGER, rollout.cluster);
  if (!peer || id === undefined) rollout.refuse(`a single ${MANAGER} cannot move while it runs`);
  rollout.prepareClients(`Give the clients of YARN the address of ${host.name}`, (client) =>
    addMasterToClient(client, IDS, id, host),
  );
  rollout.edit(`List ${host.name} among the ${MANAGER}s`, (other) =>
    editsToAddMaster(other, IDS, id, { peer, added: host }),
  );
  rollout.update(NODE);
  start(host, MANAGER, rollout);
}

/** With an exclude file, the node is decommissioned gracefully, so that its containers can finish. */
function removeNode(host: HostPlan, rollout: Rollout): void {
  const pathOn = (other: HostPlan) => plannedKeys(other).get(EXCLUDE)?.trim();
  const [admin] = hostsWith(MANAGER, rollout.cluster).filter(pathOn);
  const stop = rollout.stop(host.name, NODE);
  if (!admin) {
    const why = `Its containers run again elsewhere. With \`${EXCLUDE}\` they could finish first.`;
    rollout.step(`Stop ${NODE} on ${host.name}`, [stop], why);
    return;
  }
  rollout.edit(`Exclude ${host.name} from YARN`, (other) =>
    other.roles.includes(MANAGER) ? listWorker(other, pathOn(other)!, host) : [],
  );
  rollout.update(MANAGER);
  const run = asAdmin(isListed(host, ' -states DECOMMISSIONED'), admin, rollout.cluster);
  rollout.step(`Stop ${NODE} on ${host.name}`, [{ host: admin.name, run, isRepeated: true }, stop]);
}

function start({ name }: HostPlan, role: string, rollout: Rollout): void {
  const commands = [rollout.start(name, role), ...rollout.checks(name, role)];
  rollout.step(`Start ${role} on ${name}`, commands);
}

function retire(host: HostPlan, rollout: Rollout): void {
  rollout.step(`Stop ${MANAGER} on ${host.name}`, [
    ...failoverFrom(host, rollout.cluster),
    rollout.stop(host.name, MANAGER),
  ]);
}

/** The commands for a manual failover. Empty with automatic failover, where stopping the active daemon suffices. */
function failoverFrom(host: HostPlan, cluster: ClusterPlan): ShellCommand[] {
  const peer = hostsWith(MANAGER, cluster).find(({ name }) => name !== host.name);
  const automatic = plannedKeys(host).get('yarn.resourcemanager.ha.automatic-failover.enabled');
  if (!peer || automatic !== 'false') return [];
  const [from, to] = [host, peer].map((other) => plannedManagerOn(other)?.id);
  const line = `if yarn rmadmin -getServiceState ${from} | grep -q active; then yarn rmadmin -transitionToStandby ${from} && yarn rmadmin -transitionToActive ${to}; fi`;
  return [{ host: host.name, run: asAdmin(line, host, cluster) }];
}

function isListed({ name }: HostPlan, options = ''): string {
  return `yarn node -list${options} 2>&1 | grep -q '^ *${name}:'`;
}

function asAdmin(line: string, host: HostPlan, cluster: ClusterPlan): string {
  return isSecured(cluster) ? withTicket(host, LOGIN, line) : line;
}
