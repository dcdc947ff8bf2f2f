/** The keys that connect the daemons of HDFS, from the hosts that run them. For clusters by roles, and for imports. */

import type { ClusterPlan, HostPlan, MissingRole, Wiring } from '../../core/plugin/index.ts';
import { msg } from '../../core/plugin/internal.ts';
import {
  addressConflicts,
  addressOn,
  agreedKey,
  assignHosts,
  hostsOf,
  hostsRunning,
  type Master,
  ownAddresses,
  type Placed,
  plannedKeys,
  portIn,
  quorumOf,
  workersFiles,
} from '../hadoop-common/api.ts';
import { HDFS_FILES } from './keys/index.ts';
import {
  hasOwnNameNode,
  NAMENODE_RPC_PORT,
  nameNodeIds,
  nameserviceIds,
  plannedHostMatcher,
} from './nameservices.ts';
import {
  expectedAddress,
  HTTP_ADDRESS,
  RPC_ADDRESS,
  type WiredNameservice,
  wiredNameservices,
} from './wired-nameservices.ts';

const PROVIDER = 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider';
const CONTROLLER = 'DFSZKFailoverController';
const AUTOMATIC = 'dfs.ha.automatic-failover.enabled';
const FENCING = 'dfs.ha.fencing.methods';
const FILE_SYSTEM = 'fs.defaultFS';
const SHARED_EDITS = 'dfs.namenode.shared.edits.dir';
const PROVIDER_KEY = 'dfs.client.failover.proxy.provider';
const JOURNAL_ADDRESS = 'dfs.journalnode.rpc-address';
const SECONDARY_ADDRESS = 'dfs.namenode.secondary.http-address';
const JOURNAL_PORT = 8485;
const SECONDARY_PORT = 9868;
const USUAL_REPLICAS = 3;

type Keys = Record<string, string>;

/** The nameservice and the ids of its NameNodes: those that the files have, or else the usual ones. */
export function nameserviceOf(cluster: Placed, usual: string) {
  const nameNodes = hostsRunning(cluster, 'NameNode');
  const keys = plannedKeys(nameNodes[0]!, HDFS_FILES);
  const [name = usual] = nameserviceIds(keys);
  const known = nameNodeIds(keys, name);
  return { name, ids: known.length > 0 ? known : nameNodes.map((_, at) => `nn${at + 1}`) };
}

/** The keys of `hdfs-site.xml` for a nameservice with several NameNodes. */
export function nameserviceKeys(cluster: Placed, name: string, ids: readonly string[]) {
  const hosts = hostsRunning(cluster, 'NameNode').slice(0, ids.length);
  const nameNodes = hosts.map((host, at) => [`${name}.${ids[at]}`, host] as const);
  return keysOfNameservices(cluster, [{ name, ids, nameNodes }], (host) => `${host.name}:8020`);
}

function keysOfNameservices(
  cluster: Placed,
  nameservices: readonly WiredNameservice[],
  addressOf: (nameNode: HostPlan) => string,
): Keys {
  const journals = hostsRunning(cluster, 'JournalNode').map((host) =>
    addressOn(host, JOURNAL_ADDRESS, JOURNAL_PORT, HDFS_FILES),
  );
  const isAutomatic = hostsOf(cluster, CONTROLLER).length > 0;
  const own = nameservices.filter(({ nameNodes }) => nameNodes.length > 0);
  const keys: Keys = { 'dfs.nameservices': nameservices.map(({ name }) => name).join() };

  for (const { name, ids, nameNodes } of own) {
    if (ids.length > 0) keys[`dfs.ha.namenodes.${name}`] = ids.join();
    for (const [suffix, host] of nameNodes) keys[`${RPC_ADDRESS}.${suffix}`] = addressOf(host);
    if (isAutomatic && !nameNodes.some(([, host]) => host.roles.includes(CONTROLLER)))
      keys[`${AUTOMATIC}.${name}`] = 'false';
    if (ids.length === 0) continue;

    // A key with a suffix would override the user's key without one.
    const isSet = nameNodes.some(
      ([, host]) => plannedKeys(host, HDFS_FILES).get(SHARED_EDITS) !== undefined,
    );
    const edits = own.length === 1 ? SHARED_EDITS : `${SHARED_EDITS}.${name}`;
    if (own.length === 1 || !isSet) keys[edits] = `qjournal://${journals.join(';')}/${name}`;
    keys[`${PROVIDER_KEY}.${name}`] = PROVIDER;
  }

  if (own.every(({ ids }) => ids.length === 0)) return keys;
  return { ...keys, [AUTOMATIC]: String(isAutomatic), [FENCING]: 'shell(/bin/true)' };
}

export function wiring(cluster: ClusterPlan): Wiring {
  const isPlaced = (host: HostPlan) =>
    hasOwnNameNode(plannedKeys(host, HDFS_FILES), plannedHostMatcher(host));
  const placedIn = cluster.hosts.some(isPlaced) ? ['core-site.xml', 'hdfs-site.xml'] : [];
  const [first, standby] = hostsRunning(cluster, 'NameNode');
  if (!first) return { placedIn, missing: [...missingRoles(cluster, [])] };

  const { core, site, shared, nameservices, conflicts } = (standby ? several : single)(
    cluster,
    first,
  );
  const [workers, replication] = [workersFiles(cluster), replicationKeys(cluster)];
  const isForFailover = (key: string) =>
    [SHARED_EDITS, PROVIDER_KEY, FENCING].some((start) => key.startsWith(start));
  const hasOwnFencing = plannedKeys(first, HDFS_FILES).get(FENCING) !== undefined;

  return {
    confOf: (host) => ({
      'core-site.xml': core,
      'hdfs-site.xml': { ...site, ...storageKeys(host), ...replication },
      ...workers,
    }),
    shared,
    placedIn,
    essential: [...Object.keys(core), ...Object.keys(site).filter(isForFailover)],
    missing: [...missingRoles(cluster, nameservices)],
    conflicts,
    // The JournalNodes keep an old NameNode from writing. No other method works for a host without power.
    without: hasOwnFencing ? [] : ['hadoop-common/fencing-does-nothing'],
  };
}

/** Hadoop keeps its data below `hadoop.tmp.dir`. Unless that is set, these keys move them out of `/tmp`. */
function storageKeys(host: HostPlan): Keys {
  if (plannedKeys(host, HDFS_FILES).get('hadoop.tmp.dir') !== undefined) return {};
  return {
    'dfs.namenode.name.dir': '/root/hdfs/namenode',
    'dfs.datanode.data.dir': '/root/hdfs/datanode',
  };
}

function replicationKeys(cluster: ClusterPlan): Keys {
  const replicas = hostsOf(cluster, 'DataNode').length;
  return replicas > 0 && replicas < USUAL_REPLICAS ? { 'dfs.replication': String(replicas) } : {};
}

function single(cluster: ClusterPlan, host: HostPlan) {
  const keys = plannedKeys(host, HDFS_FILES);
  const rpcKey = [RPC_ADDRESS, ...nameserviceIds(keys).slice(0, 1)].join('.');
  const expected = keys.get(FILE_SYSTEM) === undefined ? expectedAddress(host) : undefined;
  const address = addressOn(host, rpcKey, expected?.port ?? NAMENODE_RPC_PORT, HDFS_FILES);
  const isOtherFileSystem = keys.get(FILE_SYSTEM)?.trim().startsWith('hdfs:') === false;
  const [secondary] = hostsRunning(cluster, 'SecondaryNameNode');
  const site: Keys = {
    ...(isOtherFileSystem && { [rpcKey]: address }),
    [HTTP_ADDRESS]: `${host.name}:9870`,
    ...(secondary && { [SECONDARY_ADDRESS]: `${secondary.name}:${SECONDARY_PORT}` }),
  };

  const core: Keys = { [FILE_SYSTEM]: `hdfs://${address}` };
  const conflicts = addressConflicts(cluster, 'SecondaryNameNode', SECONDARY_ADDRESS, HDFS_FILES);
  const ownPort = expectedAddress(host)?.port ?? NAMENODE_RPC_PORT;
  const shared = {
    'core-site.xml': { [FILE_SYSTEM]: `hdfs://${addressOn(host, rpcKey, ownPort, HDFS_FILES)}` },
    'hdfs-site.xml': {
      ...ownAddresses(host, [HTTP_ADDRESS], HDFS_FILES),
      ...(secondary && ownAddresses(secondary, [SECONDARY_ADDRESS], HDFS_FILES)),
    },
  };
  return { core, site, shared, nameservices: [], conflicts };
}

function several(cluster: ClusterPlan, first: HostPlan) {
  const { nameservices, conflicts } = wiredNameservices(cluster, first);
  const keys = plannedKeys(first, HDFS_FILES);
  const usualPort = expectedAddress(first)?.port ?? NAMENODE_RPC_PORT;
  const site = keysOfNameservices(cluster, nameservices, (host) =>
    addressOn(host, RPC_ADDRESS, usualPort, HDFS_FILES),
  );
  const shared: Keys = {};
  for (const [suffix, host] of nameservices.flatMap(({ nameNodes }) => nameNodes)) {
    site[`${HTTP_ADDRESS}.${suffix}`] = addressOn(host, HTTP_ADDRESS, 9870, HDFS_FILES);
    const addresses = [RPC_ADDRESS, HTTP_ADDRESS].map((key) => `${key}.${suffix}`);
    Object.assign(shared, ownAddresses(host, addresses, HDFS_FILES));
  }
  for (const [key, host] of secondariesOf(cluster, nameservices)) {
    site[key] = addressOn(host, SECONDARY_ADDRESS, SECONDARY_PORT, HDFS_FILES);
    Object.assign(shared, ownAddresses(host, [key], HDFS_FILES));
  }
  const [journal] = hostsRunning(cluster, 'JournalNode');
  if (journal) {
    const edits = agreedKey(hostsRunning(cluster, 'NameNode'), SHARED_EDITS, HDFS_FILES);
    Object.assign(site, journalKeys(SHARED_EDITS in edits ? first : journal));
    Object.assign(shared, edits);
  }

  const { name, ids } =
    nameservices.find(({ nameNodes }) => nameNodes.length > 0) ?? nameservices[0]!;
  const rpcKey = `${RPC_ADDRESS}.${name}`;
  const authority = ids.length > 0 ? name : (keys.get(rpcKey)?.trim() ?? site[rpcKey]);
  const core: Keys = { [FILE_SYSTEM]: `hdfs://${authority}` };
  if (hostsOf(cluster, CONTROLLER).length > 0) core['ha.zookeeper.quorum'] = quorumOf(cluster);
  return { core, site, shared: { 'hdfs-site.xml': shared }, nameservices, conflicts };
}

/** Gives each nameservice without a standby one of the SecondaryNameNodes. Maps the key of its address to its host. */
function secondariesOf(cluster: ClusterPlan, nameservices: readonly WiredNameservice[]) {
  const hosts = hostsRunning(cluster, 'SecondaryNameNode');
  if (hosts.length === 0) return [];
  const secondaries = nameservices
    .filter(({ ids, nameNodes }) => ids.length === 0 && nameNodes.length > 0)
    .map(({ name }): Master => {
      const key = `${SECONDARY_ADDRESS}.${name}`;
      return { id: key, addressKeys: [key], ownKeys: { 'dfs.nameservice.id': name }, listedIn: [] };
    });
  return assignHosts(secondaries, hosts, HDFS_FILES).hostOf;
}

/** The JournalNodes listen on the port that the user's `qjournal://` URI gives to all of them. */
function journalKeys(host: HostPlan): Keys {
  const [, , authority = ''] = (plannedKeys(host, HDFS_FILES).get(SHARED_EDITS) ?? '').split('/');
  const [port = JOURNAL_PORT, ...others] = new Set(authority.split(';').map(portIn));
  const isMoved = port !== JOURNAL_PORT && others.length === 0;
  return {
    'dfs.journalnode.edits.dir': '/root/hdfs/journalnode',
    ...(isMoved && { [JOURNAL_ADDRESS]: `0.0.0.0:${port}` }),
  };
}

function* missingRoles(
  cluster: ClusterPlan,
  nameservices: readonly WiredNameservice[],
): Iterable<MissingRole> {
  const has = (role: string) => hostsOf(cluster, role).length > 0;
  const [first] = hostsRunning(cluster, 'NameNode');
  if (!first) {
    const neededBy = ['DataNode', CONTROLLER, 'SecondaryNameNode'].find(has)!;
    yield { role: 'NameNode', neededBy, why: msg`[needs-namenode] HDFS cannot run without one` };
    return;
  }

  if (!has('DataNode')) {
    const why = msg`[needs-datanode] without one, HDFS can store only empty files`;
    yield { role: 'DataNode', neededBy: 'NameNode', why, isOptional: true };
  }
  if (nameservices.every(({ ids }) => ids.length === 0)) {
    const neededBy = [CONTROLLER, 'JournalNode'].find(has);
    const why = msg`[needs-standby] failover and the shared journal require a second one`;
    if (neededBy) yield { role: 'NameNode', neededBy, why };
    return;
  }

  if (!has('JournalNode')) {
    const why = msg`[needs-journal] NameNodes share their edit log through them; most clusters have three`;
    yield { role: 'JournalNode', neededBy: 'NameNode', why };
  }
  if (has(CONTROLLER)) yield* missingForFailover(cluster, nameservices);
  else if (plannedKeys(first, HDFS_FILES).get(AUTOMATIC) === undefined) {
    const why = msg`[needs-controllers] failover is manual unless each NameNode has one on its host`;
    yield { role: CONTROLLER, neededBy: 'NameNode', why, isOptional: true };
  }
}

function* missingForFailover(
  cluster: ClusterPlan,
  nameservices: readonly WiredNameservice[],
): Iterable<MissingRole> {
  if (hostsOf(cluster, 'QuorumPeerMain').length === 0) {
    const why = msg`[needs-election] ZooKeeper is needed to elect the active one`;
    yield { role: 'QuorumPeerMain', neededBy: CONTROLLER, why };
  }

  const manual = nameservices
    .map(({ nameNodes }) => nameNodes.map(([, host]) => host))
    .filter((hosts) => hostsOf({ hosts }, CONTROLLER).length === 0)
    .flat();

  for (const { name: host, roles } of cluster.hosts.filter((one) => !manual.includes(one))) {
    if (roles.includes('NameNode') === roles.includes(CONTROLLER)) continue;
    const neededBy = roles.includes('NameNode') ? 'NameNode' : CONTROLLER;
    const why = msg`[needs-pair] automatic failover requires a NameNode and its failover controller on the same host`;
    yield { role: neededBy === CONTROLLER ? 'NameNode' : CONTROLLER, neededBy, host, why };
  }
}
