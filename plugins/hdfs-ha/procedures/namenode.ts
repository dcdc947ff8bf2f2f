/** How an operator restarts, adds and removes NameNodes and their failover controllers. */

import type {
  ClusterPlan,
  HostPlan,
  Procedure,
  Rollout,
  Setting,
  ShellCommand,
} from '../../../core/plugin/index.ts';
import {
  addMasterToClient,
  dropsDirectory,
  editsToAddMaster,
  editsToSetIds,
  hostsWith,
  type IdList,
  idsOn,
  isHostList,
  plannedKeys,
  refuseKeys,
  settingsReadBy,
} from '../../hadoop-common/api.ts';
import {
  hasAutomaticFailover,
  nameNodeAddress,
  nameNodeIds,
  orUnsuffixed,
  ownNameserviceIds,
  plannedHostMatcher,
} from '../nameservices.ts';
import { zkfc } from '../zkfc/zkfc.ts';
import { asAdmin } from './admin.ts';

const ROLE = 'NameNode';
const CONTROLLER = 'DFSZKFailoverController';
export const HOST_LISTS = ['dfs.hosts', 'dfs.hosts.exclude'] as const;
/** Keys that `dfsadmin -reconfig` changes in a running NameNode. */
const RECONFIGURABLE = ['dfs.heartbeat.interval', 'dfs.namenode.heartbeat.recheck-interval'];

const reads = settingsReadBy(ROLE, 'hdfs_jaas.conf');
const refusesKey = refuseKeys(
  [/^dfs\.(internal\.)?nameservices$/, 'a nameservice must be formatted or moved'],
  [/^dfs\.ha\.automatic-failover\.enabled/, 'all NameNodes must stop for it'],
);

export function isNameNodeList({ key = '' }: Setting): boolean {
  return /^dfs\.(ha\.namenodes\.|namenode\.[\w-]+-(address|bind-host)\.[^.]+\.)/.test(key);
}

export const nameNode: Procedure = {
  stoppedWith: 'hdfs --daemon stop namenode',
  reads: (setting, host) => reads(setting, host) || isHostList(setting, host, HOST_LISTS),
  isMemberList: isNameNodeList,
  refuses: (change) =>
    /^dfs\.namenode\.(name|edits)\.dir/.test(change.key ?? '') && dropsDirectory(change)
      ? 'the stored namespace would have to move'
      : refusesKey(change),
  refreshedWith(change, host, cluster) {
    const { address } = identityOf(host);
    if (change.key === undefined && isHostList(change, host, HOST_LISTS))
      return asAdmin(`hdfs dfsadmin -fs hdfs://${address} -refreshNodes`, host, cluster);
    if (!RECONFIGURABLE.includes(change.key ?? '')) return undefined;
    const reconfig = `hdfs dfsadmin -reconfig namenode ${address}`;
    const line = `${reconfig} start && sleep 5 && ${reconfig} status | grep -q SUCCESS`;
    return asAdmin(line, host, cluster);
  },
  // Waits for safe mode to end, which shows that the image is loaded and the DataNodes have reported.
  checks(host, cluster) {
    const line = `hdfs dfsadmin -fs hdfs://${identityOf(host).address} -safemode get | grep -q OFF`;
    const shows = `${ROLE} on ${host.name} has left safe mode`;
    return [{ host: host.name, run: asAdmin(line, host, cluster), shows }];
  },
  group: (host) => identityOf(host).nameservice,
  restart: (host, rollout) => restart(host, ROLE, rollout),
  add,
  remove,
  move(from, to, rollout) {
    retire(from, rollout);
    add(to, rollout);
  },
};

export const controller: Procedure = {
  stoppedWith: 'hdfs --daemon stop zkfc',
  reads: settingsReadBy(CONTROLLER, 'hdfs_jaas.conf'),
  checks: (host) => [{ host: host.name, run: `nc -z ${host.name} ${zkfc.port!(host)}` }],
  group: nameNode.group!,
  restart: (host, rollout) => restart(host, CONTROLLER, rollout),
};

/** If both the NameNode and its controller need a restart, one step does both, which saves a failover. */
function restart(host: HostPlan, due: string, rollout: Rollout): void {
  const { name } = host;
  const handOver = failoverFrom(host, rollout.cluster);
  const roles = [ROLE, CONTROLLER].filter(
    (role) => role === due || (handOver.length > 0 && rollout.isOutdated(name, role)),
  );
  rollout.step(
    `Restart ${roles.join(' and ')} on ${name}`,
    [
      ...handOver,
      ...roles.toReversed().map((role) => rollout.stop(name, role)),
      ...roles.flatMap((role) => [rollout.start(name, role), ...rollout.checks(name, role)]),
    ],
    handOver.length > 0 ? 'The failover changes nothing if this NameNode is a standby.' : undefined,
  );
}

/** Adds a NameNode. Its ZKFC starts last, so that it cannot become active before all hosts are reconfigured. */
function add(host: HostPlan, rollout: Rollout): void {
  const { name } = host;
  const { id = '', nameservice } = identityOf(host);
  const [peer] = peersOf(host, rollout.cluster);
  const list = idListOf(nameservice);
  if (!peer || idsOn(peer, list).length < 2)
    rollout.refuse('a single NameNode must stop to get a standby');
  rollout.prepareClients(`Give the clients of HDFS the address of ${name}`, (client) =>
    addMasterToClient(client, list, id, host),
  );
  rollout.edit(`List ${name} among the NameNodes`, (other) =>
    editsToAddMaster(other, list, id, { peer, added: host }),
  );
  const run = 'hdfs namenode -bootstrapStandby -nonInteractive &> /dev/null';
  rollout.step(`Start ${ROLE} on ${name}`, [{ host: name, run }, rollout.start(name, ROLE)]);
  rollout.update('JournalNode', 'DataNode');
  rollout.step(`Check ${ROLE} on ${name}`, rollout.checks(name, ROLE));
  rollout.updateDependents(ROLE);
  if (!host.roles.includes(CONTROLLER)) return;
  rollout.update(CONTROLLER);
  rollout.step(
    `Start ${CONTROLLER} on ${name}`,
    [rollout.start(name, CONTROLLER), ...rollout.checks(name, CONTROLLER)],
    'A controller that has not restarted since cannot fence this NameNode, and would never take over from it.',
  );
}

function remove(host: HostPlan, rollout: Rollout): void {
  const { id, nameservice } = identityOf(host);
  const list = idListOf(nameservice);
  const ids = idsOn(host, list).filter((other) => other !== id);
  if (ids.length < 2) rollout.refuse('the last NameNode must stop to run without a standby');
  retire(host, rollout);
  rollout.edit(`Take ${host.name} out of the NameNodes`, (other) =>
    editsToSetIds(other, list, ids, other),
  );
}

function retire(host: HostPlan, rollout: Rollout): void {
  const roles = [CONTROLLER, ROLE].filter((role) => host.roles.includes(role));
  rollout.step(`Stop ${roles.toReversed().join(' and ')} on ${host.name}`, [
    ...failoverFrom(host, rollout.cluster),
    ...roles.map((role) => rollout.stop(host.name, role)),
  ]);
}

/** Commands that fail over from `host` to another NameNode; empty if no NameNode can take over. */
function failoverFrom(host: HostPlan, cluster: ClusterPlan): ShellCommand[] {
  const { id, nameservice } = identityOf(host);
  const keys = plannedKeys(host);
  const hasControllers = hasAutomaticFailover(keys, nameservice);
  const peer = peersOf(host, cluster).find(
    ({ roles }) => !hasControllers || roles.includes(CONTROLLER),
  );
  if (!peer) return [];
  const haadmin = `hdfs haadmin${ownNameserviceIds(keys).length > 1 ? ` -ns ${nameservice}` : ''}`;
  const peerId = identityOf(peer).id;
  // Without ZKFCs, uses manual transitions: `-failover` needs a fencing method, which may not be configured.
  const manual = `if ${haadmin} -getServiceState ${id} | grep -q active; then ${haadmin} -transitionToStandby ${id} && ${haadmin} -transitionToActive ${peerId}; fi`;
  const line = hasControllers ? `${haadmin} -failover ${id} ${peerId}` : manual;
  // Retried, because a newly started ZKFC refuses a failover until it has seen its NameNode healthy.
  return [{ host: host.name, run: asAdmin(line, host, cluster), isRepeated: hasControllers }];
}

function peersOf(host: HostPlan, cluster: ClusterPlan): HostPlan[] {
  const { nameservice } = identityOf(host);
  return hostsWith(ROLE, cluster).filter(
    (other) => other.name !== host.name && identityOf(other).nameservice === nameservice,
  );
}

function idListOf(nameservice: string | undefined): IdList {
  return { key: `dfs.ha.namenodes.${nameservice}`, suffixOf: (id) => `.${nameservice}.${id}` };
}

/** The ids and RPC address of the host's NameNode, according to that host's configuration. */
function identityOf(host: HostPlan) {
  const keys = plannedKeys(host);
  const places = orUnsuffixed(ownNameserviceIds(keys)).flatMap((nameservice) =>
    orUnsuffixed(nameNodeIds(keys, nameservice)).flatMap((id) => {
      const address = nameNodeAddress(keys, nameservice, id);
      const isOwn = address && plannedHostMatcher(host)(address.host);
      return isOwn ? { nameservice, id, address: `${address.host}:${address.port}` } : [];
    }),
  );
  return places[0] ?? { nameservice: undefined, id: undefined, address: host.name };
}
