/** How an operator restarts, adds and removes ResourceManagers and NodeManagers. */

import {
  type ClusterPlan,
  type HostPlan,
  type Procedure,
  type Rollout,
  type ShellCommand,
  sh,
} from '../../core/plugin/index.ts';
import type { ShellLine } from '../../core/plugin/internal.ts';
import {
  addMasterToClient,
  addRacks,
  allowWorker,
  canReload,
  editsToAddMaster,
  editsToSetIds,
  excludeWorker,
  hadoopDaemon,
  hostsWith,
  type IdList,
  idsOn,
  ifActive,
  isBeforeHadoop3,
  isHostList,
  isRackTable,
  judgeHadoopChange,
  plannedHostList,
  plannedKeys,
  plannedPort,
  refuseKeys,
  settingsIn,
  TLS_SETTINGS,
  withTicket,
} from '../hadoop-common/api.ts';
import { isSecured, readsBack } from '../hdfs-ha/api.ts';
import { MANAGER_LOGIN } from './install.ts';
import { CAPACITY_SCHEDULER, RESOURCEMANAGER_FILES, YARN_FILES, yarnKeys } from './keys/index.ts';
import { plannedManagerOn } from './resourcemanager/placement.ts';

const MANAGER = 'ResourceManager';
const NODE = 'NodeManager';
const OTHER_FILES = ['yarn-env.sh', 'yarn_jaas.conf'];
const QUEUES = 'capacity-scheduler.xml';
const INCLUDE = 'yarn.resourcemanager.nodes.include-path';
const EXCLUDE = 'yarn.resourcemanager.nodes.exclude-path';
const NODE_LOGIN = ['yarn.nodemanager.keytab', 'yarn.nodemanager.principal'] as const;
/** After this time, a node that is being decommissioned is given up. Without a limit, one container blocks it for ever. */
const DRAIN_SECONDS = 3_600;
const IDS: IdList = {
  key: 'yarn.resourcemanager.ha.rm-ids',
  role: RESOURCEMANAGER_FILES,
  suffixOf: (id) => `.${id}`,
};

const managerReads = settingsIn(RESOURCEMANAGER_FILES, ...OTHER_FILES, QUEUES);

const manager: Procedure = {
  ...hadoopDaemon('yarn', 'resourcemanager'),
  ...readsYarnKeysBack(MANAGER, { http: 8088, https: TLS_SETTINGS.ResourceManager.port }),
  judges: judgeHadoopChange,
  reliesOn: {
    step: [
      'yarn.resourcemanager.store.class',
      'yarn.resourcemanager.configuration.provider-class',
      'yarn.scheduler.configuration.store.class',
    ],
  },
  reads: (setting, host) =>
    managerReads(setting, host) ||
    isRackTable(setting, host) ||
    isHostList(setting, host, [INCLUDE, EXCLUDE]),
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
    const key = CAPACITY_SCHEDULER.keys[change.key ?? ''];
    if (key && !canReload(MANAGER, key, host.release)) return undefined;
    if (change.file === QUEUES) return asAdmin(sh`yarn rmadmin -refreshQueues`, host, cluster);
    const isList = change.key === undefined && isHostList(change, host, [INCLUDE, EXCLUDE]);
    const gracefully = isBeforeHadoop3(host) ? [] : sh` -g ${DRAIN_SECONDS} -server`;
    return isList ? asAdmin(sh`yarn rmadmin -refreshNodes${gracefully}`, host, cluster) : undefined;
  },
  checksBeforeStop: (host, cluster) =>
    hostsWith(MANAGER, cluster)
      .filter(({ name }) => name !== host.name)
      .flatMap((peer) => answers(peer, host, cluster))
      .map((check) => ({
        ...check,
        otherwise: `Repair that ${MANAGER} first: it must take over.`,
      })),
  handOver: (host, cluster) => failoverFrom(host, cluster, true),
  lostByStop: (host) =>
    isOn(host, 'yarn.resourcemanager.recovery.enabled')
      ? undefined
      : `Without \`yarn.resourcemanager.recovery.enabled\`, a stop of the active ${MANAGER} ends all applications.`,
  checks: (host, cluster) => [
    ...answers(host, host, cluster),
    {
      host: host.name,
      run: asAdmin(sh`yarn node -list 2>&1 | grep -q RUNNING`, host, cluster),
      shows: `a ${MANAGER} is active, and has a node`,
    },
  ],
  restart(host, rollout) {
    const { name } = host;
    const typed = (line: ShellLine) => ({ host: name, run: asAdmin(line, host, rollout.cluster) });
    const file = sh`~/runbook-nodes`;
    rollout.step(`Restart ${MANAGER} on ${name}`, [
      typed(sh`count_nodemanagers > ${file}`),
      ...failoverFrom(host, rollout.cluster),
      rollout.stop(name, MANAGER),
      rollout.start(name, MANAGER),
      ...rollout.checks(name, MANAGER),
      {
        ...typed(sh`test "$(count_nodemanagers)" -ge "$(cat ${file})"`),
        isRepeated: true,
        shows: `all ${NODE}s have registered again`,
        otherwise: 'Find the missing nodes with `yarn node -list -all`, and read their logs.',
      },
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
  ...hadoopDaemon('yarn', 'nodemanager'),
  ...readsYarnKeysBack(NODE, { http: 8042, https: TLS_SETTINGS.NodeManager.port }),
  reads: settingsIn(YARN_FILES, ...OTHER_FILES),
  reliesOn: { members: ['yarn.resourcemanager.configuration.provider-class'] },
  isMemberList: (setting, host) => isHostList(setting, host, [INCLUDE, EXCLUDE]),
  lostByStop: (host) =>
    isOn(host, 'yarn.nodemanager.recovery.enabled') &&
    isOn(host, 'yarn.nodemanager.recovery.supervised')
      ? undefined
      : `A stop of a ${NODE} kills its running containers, unless \`yarn.nodemanager.recovery.enabled\` and \`yarn.nodemanager.recovery.supervised\` are on.`,
  // Also checks the port, because with recovery enabled a stopped node is still listed as running.
  checks(host, cluster) {
    const { name } = host;
    const port = plannedPort(host, yarnKeys['yarn.nodemanager.localizer.address'], YARN_FILES);
    const shows = `${NODE} on ${name} has registered`;
    return [
      {
        host: name,
        run: String(sh`nc -z ${name} ${port ?? 0}`),
        shows: `${NODE} on ${name} listens`,
      },
      { host: name, run: asAdmin(isListed(host), host, cluster), shows },
    ];
  },
  restart: restartNode,
  add(host, rollout) {
    rollout.edit(`Allow ${host.name} as a ${NODE}`, (other, wanted) => [
      ...allowWorker(plannedHostList(other, INCLUDE, RESOURCEMANAGER_FILES), host, rollout),
      ...addRacks(other, wanted),
    ]);
    rollout.update(MANAGER);
    start(host, NODE, rollout);
  },
  remove: removeNode,
};

export const procedures = { [MANAGER]: manager, [NODE]: node };

function readsYarnKeysBack(role: string, ports: Readonly<Record<'http' | 'https', number>>) {
  const serverOf = (host: HostPlan) => {
    const id = role === MANAGER ? plannedManagerOn(host)?.id : undefined;
    const keysOf = (scheme: string) => [
      `yarn.${role.toLowerCase()}.webapp.${scheme === 'https' ? 'https.' : ''}address${id ? `.${id}` : ''}`,
    ];
    return { role, host, name: host.name, policy: 'yarn.http.policy', ports, keysOf };
  };
  return readsBack(serverOf, 'yarn-site.xml', 'core-site.xml');
}

/** Checks, from the host `on`, that a ResourceManager of an HA pair answers. */
function answers(manager: HostPlan, on: HostPlan, cluster: ClusterPlan): ShellCommand[] {
  const id = plannedManagerOn(manager)?.id;
  if (id === undefined || !idsOn(on, IDS).includes(id)) return [];
  const run = asAdmin(sh`yarn rmadmin -getServiceState ${id} > /dev/null`, on, cluster);
  return [{ host: on.name, run, shows: `${MANAGER} on ${manager.name} answers` }];
}

function isOn(host: HostPlan, key: string): boolean {
  return plannedKeys(host, RESOURCEMANAGER_FILES).get(key) === 'true';
}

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

/** The ResourceManager may still list the stopped process, and the new one opens its ports before it registers. */
function restartNode(host: HostPlan, rollout: Rollout): void {
  const { name } = host;
  const typed = (line: ShellLine) => ({ host: name, run: asAdmin(line, host, rollout.cluster) });
  const file = sh`~/runbook-health-${name}`;
  rollout.step(`Restart ${NODE} on ${name}`, [
    rollout.stop(name, NODE),
    typed(sh`last_of_nodemanager ${name} > ${file} || true`),
    rollout.start(name, NODE),
    ...rollout.checks(name, NODE),
    {
      ...typed(sh`last_of_nodemanager ${name} | differs_from "$(cat ${file})"`),
      isRepeated: true,
      shows: `the new ${NODE} on ${name} has reported to the ${MANAGER}`,
    },
  ]);
}

/** With an exclude file, the node is decommissioned gracefully, so that its containers can finish. */
function removeNode(host: HostPlan, rollout: Rollout): void {
  const pathOn = (other: HostPlan) =>
    plannedKeys(other, RESOURCEMANAGER_FILES).get(EXCLUDE)?.trim();
  const [admin] = hostsWith(MANAGER, rollout.cluster).filter(pathOn);
  const stop = rollout.stop(host.name, NODE);

  if (!admin) {
    const why = `Its containers run again elsewhere. With \`${EXCLUDE}\` they could finish first.`;
    rollout.step(`Stop ${NODE} on ${host.name}`, [stop], why);
    return;
  }

  rollout.edit(`Exclude ${host.name} from YARN`, (other) =>
    other.roles.includes(MANAGER)
      ? excludeWorker(plannedHostList(other, EXCLUDE, RESOURCEMANAGER_FILES), host, rollout)
      : [],
  );
  rollout.update(MANAGER);

  const run = asAdmin(isListed(host, sh` -states DECOMMISSIONED`), admin, rollout.cluster);
  rollout.step(`Stop ${NODE} on ${host.name}`, [
    {
      host: admin.name,
      run,
      isRepeated: true,
      shows: `the containers on ${host.name} have finished`,
      otherwise: `Type this step again: after ${DRAIN_SECONDS} s, YARN kills the remaining ones.`,
    },
    stop,
  ]);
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
function failoverFrom(host: HostPlan, cluster: ClusterPlan, mayBeDown = false): ShellCommand[] {
  const peer = hostsWith(MANAGER, cluster).find(({ name }) => name !== host.name);
  const automatic = plannedKeys(host, RESOURCEMANAGER_FILES).get(
    'yarn.resourcemanager.ha.automatic-failover.enabled',
  );
  if (!peer || automatic !== 'false') return [];
  const [from = '', to = ''] = [host, peer].map((other) => plannedManagerOn(other)?.id);
  const failover = sh`yarn rmadmin -transitionToStandby ${from} && yarn rmadmin -transitionToActive ${to}`;
  const line = mayBeDown
    ? sh`yarn rmadmin -getServiceState ${to} | grep -qx active || { ${failover}; }`
    : ifActive(sh`yarn rmadmin -getServiceState ${from}`, failover);
  return [{ host: host.name, run: asAdmin(line, host, cluster) }];
}

function isListed(host: HostPlan, options = sh``): ShellLine {
  return sh`yarn node -list${options} 2>&1 | lists_host ${host.name}`;
}

/** Logs in with a keytab that the host has. */
function asAdmin(line: ShellLine, host: HostPlan, cluster: ClusterPlan): string {
  const login =
    host.roles.includes(NODE) && !host.roles.includes(MANAGER) ? NODE_LOGIN : MANAGER_LOGIN;
  return String(isSecured(cluster) ? withTicket(host, RESOURCEMANAGER_FILES, login, line) : line);
}
