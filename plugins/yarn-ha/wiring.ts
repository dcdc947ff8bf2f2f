/** The keys that connect the daemons of YARN, from the hosts that run them. For clusters by roles, and for imports. */

import type { ClusterPlan, HostPlan, MissingRole, Wiring } from '../../core/plugin/index.ts';
import { msg } from '../../core/plugin/internal.ts';
import {
  addressConflicts,
  addressOn,
  assignHosts,
  commaSeparatedItems,
  completeIds,
  HADOOP_HOME,
  hadoopSite,
  hostsOf,
  hostsRunning,
  ownAddresses,
  type Placed,
  plannedKeys,
  quorumOf,
  suffixesOf,
  workersFiles,
} from '../hadoop-common/api.ts';
import { PORTS } from './client/rm-addresses.ts';
import { ZK_STORE } from './import/missing-conf.ts';
import { RESOURCEMANAGER_FILES, YARN_FILES } from './keys/index.ts';
import { plannedManagerOn, plannedManagers } from './resourcemanager/placement.ts';

const KEY = 'yarn.resourcemanager';
const IDS = `${KEY}.ha.rm-ids`;
const WEB_ADDRESS = `${KEY}.webapp.address`;
const ADDRESSES = [`${KEY}.address`, `${KEY}.hostname`, WEB_ADDRESS];
const QUORUM = 'hadoop.zk.address';
const SHUFFLE = 'yarn.nodemanager.aux-services';
const FRAMEWORK = 'mapreduce.framework.name';
const HISTORY_ADDRESS = 'mapreduce.jobhistory.address';
const HISTORY_WEB_ADDRESS = 'mapreduce.jobhistory.webapp.address';
/** The MapReduce plugin depends on this one, so its site file is known here only by name. */
const MAPREDUCE_FILES = [...YARN_FILES, hadoopSite('mapred-site.xml', {})];
const JOB_JARS = `${HADOOP_HOME}/share/hadoop/mapreduce`;

/** The keys for several ResourceManagers: those that place them, and those for their web pages and their state. */
export function managerKeys(cluster: Placed) {
  const hosts = hostsRunning(cluster, 'ResourceManager');
  const planned = plannedManagers(hosts[0]!);
  const ids =
    planned.length > 1 ? planned.map(({ id }) => id) : hosts.map((_, at) => `rm${at + 1}`);
  return keysOfManagers(
    ids,
    hosts.map((host, at) => [ids[at], host]),
  );
}

function keysOfManagers<Id>(ids: readonly Id[], hosts: readonly (readonly [Id, HostPlan])[]) {
  const ofEach = (key: string, value: (host: HostPlan) => string) =>
    Object.fromEntries(hosts.map(([id, host]) => [`${key}.${id}`, value(host)]));

  return {
    placing: {
      [`${KEY}.ha.enabled`]: 'true',
      [IDS]: ids.join(),
      ...ofEach(`${KEY}.hostname`, ({ name }) => name),
    },
    usual: {
      ...ofEach(WEB_ADDRESS, (host) => addressOn(host, WEB_ADDRESS, 8088, RESOURCEMANAGER_FILES)),
      [`${KEY}.cluster-id`]: 'yarn-cluster',
      [`${KEY}.recovery.enabled`]: 'true',
      [`${KEY}.store.class`]: ZK_STORE,
    },
  };
}

export function wiring(cluster: ClusterPlan): Wiring {
  const placedIn = cluster.hosts.some(plannedManagerOn) ? ['yarn-site.xml'] : [];
  const missing = [...missingRoles(cluster)];
  const [first, standby] = hostsRunning(cluster, 'ResourceManager');
  if (!first) return { placedIn, missing };

  const { site, ports, conflicts } = standby
    ? several(cluster, first)
    : { site: { [`${KEY}.hostname`]: first.name }, ports: ownPorts(first), conflicts: [] };
  const [history] = hostsRunning(cluster, 'JobHistoryServer');
  const jobs = jobKeys(cluster);

  // Without these keys, jobs would run in their client, and succeed whatever happens to YARN.
  const pages = Object.keys(site).filter((key) => key.startsWith(WEB_ADDRESS));
  const forJobs = [SHUFFLE, ...pages, ...Object.keys(jobs)];
  const needsJobKeys = plannedKeys(first, MAPREDUCE_FILES).get(FRAMEWORK) === undefined;

  return {
    conf: {
      'yarn-site.xml': { ...site, [SHUFFLE]: 'mapreduce_shuffle' },
      'mapred-site.xml': jobs,
      ...workersFiles(cluster),
    },
    shared: {
      'yarn-site.xml': ports,
      'mapred-site.xml': history
        ? ownAddresses(history, [HISTORY_ADDRESS, HISTORY_WEB_ADDRESS], MAPREDUCE_FILES)
        : {},
    },
    placedIn,
    essential: [`${KEY}.cluster-id`, QUORUM, ...(needsJobKeys ? forJobs : [])],
    missing,
    conflicts: [
      ...conflicts,
      ...addressConflicts(cluster, 'JobHistoryServer', HISTORY_ADDRESS, MAPREDUCE_FILES),
    ],
  };
}

function several(cluster: ClusterPlan, first: HostPlan) {
  const hosts = hostsRunning(cluster, 'ResourceManager');
  const listed = commaSeparatedItems(plannedKeys(first, RESOURCEMANAGER_FILES).get(IDS));
  const ids =
    listed.length > 0
      ? listed
      : completeIds(suffixesOf(first, ADDRESSES, RESOURCEMANAGER_FILES), 'rm', hosts.length);

  const masters = ids.map((id) => ({
    id,
    addressKeys: ADDRESSES.map((key) => `${key}.${id}`),
    ownKeys: { [`${KEY}.ha.id`]: id },
    listedIn: [IDS],
  }));
  const { hostOf, misfit } = assignHosts(masters, hosts, RESOURCEMANAGER_FILES);
  const { placing, usual } = keysOfManagers(ids, [...hostOf]);
  const quorum = quorumOf(cluster);

  return {
    site: { ...placing, ...usual, ...(quorum && { [QUORUM]: quorum }) },
    ports: Object.assign({}, ...[...hostOf].map(([id, host]) => ownPorts(host, `.${id}`))),
    conflicts: misfit ? [{ key: misfit, role: 'ResourceManager' }] : [],
  };
}

function ownPorts(manager: HostPlan, suffix = ''): Record<string, string> {
  const keys = Object.keys(PORTS).map((key) => key + suffix);
  return ownAddresses(manager, keys, RESOURCEMANAGER_FILES);
}

function jobKeys(cluster: ClusterPlan): Record<string, string> {
  const [history] = hostsOf(cluster, 'JobHistoryServer');
  return {
    [FRAMEWORK]: 'yarn',
    'mapreduce.application.classpath': `${JOB_JARS}/*,${JOB_JARS}/lib/*`,
    ...(history && {
      [HISTORY_ADDRESS]: `${history}:10020`,
      [HISTORY_WEB_ADDRESS]: `${history}:19888`,
    }),
  };
}

function* missingRoles(cluster: ClusterPlan): Iterable<MissingRole> {
  const count = (role: string) => hostsOf(cluster, role).length;
  const neededBy = 'ResourceManager';
  if (count(neededBy) === 0) {
    const why = msg`[needs-resourcemanager] YARN cannot run without one`;
    yield { role: 'ResourceManager', neededBy: 'NodeManager', why };
    return;
  }

  if (count(neededBy) > 1 && count('QuorumPeerMain') === 0) {
    const why = msg`[needs-election] ZooKeeper is needed to elect the active one`;
    yield { role: 'QuorumPeerMain', neededBy, why };
  }

  if (count('NodeManager') === 0) {
    const why = msg`[needs-nodemanager] without one, no application can start`;
    yield { role: 'NodeManager', neededBy, why, isOptional: true };
  }
  if (count('NameNode') === 0) {
    const why = msg`[needs-job-files] MapReduce jobs store their files in HDFS`;
    yield { role: 'NameNode', neededBy, why, isOptional: true };
  }
}
