/** `MasterRpcServices`: the calls of administrators to the active master. */

import type { RpcImplementation } from '../../hadoop-common/api.ts';
import type { Bytes } from '../protocols/bytes.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { MasterService, SubmittedProcedure } from '../protocols/master-service.ts';
import { SYSTEM_NAMESPACE, tableParts } from '../protocols/names.ts';
import { EXECUTE_PROCEDURES, type ExecuteProcedures } from '../protocols/servers.ts';
import type { TableDescriptor } from '../protocols/tables.ts';
import { hasReferences } from '../regionserver/reference.ts';
import { encodeThrottleSwitch, readThrottleSwitch } from '../zookeeper/znode-contents.ts';
import type { RegionNode } from './assignment/region-states.ts';
import { needsWarmUp, noteEarlyMove, warmUp } from './assignment/warm-up.ts';
import { clusterStatus } from './cluster-status.ts';
import type { HMaster } from './master.ts';
import { isRunning } from './procedure-executor.ts';
import type { NewProcedure } from './procedure-record.ts';
import { regionTransition } from './procedures/transit-region.ts';
import { masterMaintenanceService } from './server-service.ts';
import { checkServing } from './status-service.ts';
import { TABLE_VALUES } from './system-tables.ts';
import { checkTable } from './table-checks.ts';
import { announceFlush } from './table-flush.ts';

type MasterMethods = Partial<RpcImplementation<MasterService>>;
type Params<M extends keyof MasterService> = Parameters<MasterService[M]>[0];

export function masterService(master: HMaster): RpcImplementation<MasterService> {
  return guarded(master, {
    ...clusterMethods(master),
    ...tableMethods(master),
    ...namespaceMethods(master),
    ...regionMethods(master),
    ...housekeepingMethods(master),
    ...snapshotMethods(master),
    ...quotaMethods(master),
    ...replicationMethods(master),
    ...masterMaintenanceService(master),
    ...procedureMethods(master),
  });
}

function clusterMethods(master: HMaster) {
  const { server } = master;
  return {
    isMasterRunning: () => !server.isStopping,
    getClusterStatus: () => clusterStatus(master),
    stopMaster: () => server.stop('Stopped by RpcServer'),
    shutdown: async () => {
      server.log.info('master.ServerManager', 'Cluster shutdown requested');
      await server.zk.delete(server.zk.paths.running);
      void stopAfterServers(master);
    },
  } satisfies MasterMethods;
}

function tableMethods(master: HMaster) {
  const { tables, namespaces, quotas, server } = master;
  return {
    getTableDescriptors: (request) =>
      [...tables.descriptors.values()]
        .filter((descriptor) => isRequested(descriptor, request))
        .sort((a, b) => (qualifiedName(a) < qualifiedName(b) ? -1 : 1)),
    createTable: ({ descriptor, splitKeys }) => {
      namespaces.find(tableParts(descriptor.tableName)[0]);
      checkTable(server, descriptor);
      tables.requireAbsent(descriptor.tableName);
      quotas.checkNewTable(descriptor.tableName, splitKeys.length + 1);

      return submitted(master.create(withDefaults(descriptor), splitKeys));
    },
    modifyTable: ({ tableName: table, descriptor }) => {
      checkTable(server, descriptor);
      return submit(master, 'ModifyTableProcedure', {
        table,
        descriptor: withDefaults(descriptor),
      });
    },
    deleteTable: ({ tableName: table }) => submit(master, 'DeleteTableProcedure', { table }),
    truncateTable: ({ tableName: table, preserveSplits }) =>
      submit(master, 'TruncateTableProcedure', { table, preserveSplits }),
    enableTable: ({ tableName: table }) => submit(master, 'EnableTableProcedure', { table }),
    disableTable: ({ tableName: table }) => submit(master, 'DisableTableProcedure', { table }),
    announceFlush: ({ tableName }) => announceFlush(master, tableName),
  } satisfies MasterMethods;
}

function isRequested(
  { tableName }: TableDescriptor,
  request: Params<'getTableDescriptors'>,
): boolean {
  if (request.tableNames) return request.tableNames.includes(tableName);

  const [namespace] = tableParts(tableName);
  if (request.namespace !== undefined) return namespace === request.namespace;
  return request.includeSysTables || namespace !== SYSTEM_NAMESPACE;
}

function withDefaults(descriptor: TableDescriptor): TableDescriptor {
  return { ...descriptor, values: { ...TABLE_VALUES, ...descriptor.values } };
}

function namespaceMethods(master: HMaster) {
  const { namespaces } = master;
  return {
    getNamespaceDescriptor: ({ namespaceName }) => namespaces.find(namespaceName),
    listNamespaceDescriptors: () =>
      [...namespaces.all.values()].sort((a, b) => (a.name < b.name ? -1 : 1)),
    createNamespace: ({ descriptor }) => submit(master, 'CreateNamespaceProcedure', { descriptor }),
    modifyNamespace: ({ descriptor }) => submit(master, 'ModifyNamespaceProcedure', { descriptor }),
    deleteNamespace: ({ namespaceName: name }) =>
      submit(master, 'DeleteNamespaceProcedure', { name }),
  } satisfies MasterMethods;
}

function regionMethods(master: HMaster) {
  const { states } = master.assignment;
  return {
    moveRegion: (params) => moveRegion(master, params),
    assignRegion: ({ region }) => run(master, regionTransition(states.get(region), 'ASSIGN')),
    unassignRegion: ({ region }) => run(master, regionTransition(states.get(region), 'UNASSIGN')),
    splitRegion: (params) => splitRegion(master, params),
    mergeTableRegions: (params) => mergeRegions(master, params),
  } satisfies MasterMethods;
}

async function moveRegion(
  master: HMaster,
  { region, destServerName }: Params<'moveRegion'>,
): Promise<void> {
  const node = master.assignment.states.get(region);
  if (destServerName !== undefined) {
    if (destServerName === node.server) return;
    noteEarlyMove(master, destServerName);
    if (needsWarmUp(master, destServerName)) await warmUp(master, node.info, destServerName);
  }

  return run(master, regionTransition(node, 'MOVE', destServerName));
}

async function splitRegion(
  master: HMaster,
  { regionInfo, splitRow }: Params<'splitRegion'>,
): Promise<SubmittedProcedure> {
  const { assignment, server, tables } = master;
  const { info } = assignment.states.get(regionInfo.encodedName);
  const row = splitRow ?? (await bestSplitRow(master, info.encodedName));

  const refersToParent = await hasReferences(server.fs, info, tables.descriptor(info.tableName));
  if (row === undefined || row === info.startKey || info.split || refersToParent) {
    throw hbaseException('doNotRetry', `${info.encodedName} NOT splittable`);
  }

  const data = { table: info.tableName, region: info.encodedName, splitRow: row };
  return submit(master, 'SplitTableRegionProcedure', data);
}

function mergeRegions(
  master: HMaster,
  { regions, forcible }: Params<'mergeTableRegions'>,
): Promise<SubmittedProcedure> {
  const nodes = regions
    .map((name) => master.assignment.states.get(name))
    .sort((a, b) => (a.info.startKey < b.info.startKey ? -1 : 1));
  const names = nodes.map(({ info }) => info.encodedName);

  if (!forcible && !areAdjacent(nodes)) {
    const quotedNames = names.map((name) => `'${name}'`).join(', ');
    const text = `Unable to merge non-adjacent or non-overlapping regions ${quotedNames} when force=false`;
    throw hbaseException('mergeRegion', text);
  }

  const data = { table: nodes[0]?.info.tableName, regions: names, forcible };
  return submit(master, 'MergeTableRegionsProcedure', data);
}

function areAdjacent(sorted: readonly RegionNode[]): boolean {
  return sorted.every((node, at) => {
    const next = sorted[at + 1];
    return !next || node.info.endKey === next.info.startKey;
  });
}

/** Runs or switches the balancer, splits and merges, the normalizer and the catalog janitor. */
function housekeepingMethods(master: HMaster) {
  const { switches, janitor } = master;
  return {
    balance: async ({ force }) => ({ balancerRan: await master.balancer.balance(force) }),
    setBalancerRunning: ({ on }) => switches.set('balancer', on),
    isBalancerEnabled: () => switches.isOn('balancer'),
    setSplitOrMergeEnabled: ({ switchType, enabled }) =>
      switches.set(switchType === 'SPLIT' ? 'switch/split' : 'switch/merge', enabled),
    isSplitOrMergeEnabled: ({ switchType }) =>
      switches.isOn(switchType === 'SPLIT' ? 'switch/split' : 'switch/merge'),
    setNormalizerRunning: ({ on }) => switches.set('normalizer', on),
    isNormalizerEnabled: () => switches.isOn('normalizer'),
    enableCatalogJanitor: ({ enable }) => {
      const old = janitor.isEnabled;
      janitor.isEnabled = enable;
      return old;
    },
    isCatalogJanitorEnabled: () => janitor.isEnabled,
    runCatalogScan: () => janitor.scan(),
  } satisfies MasterMethods;
}

function snapshotMethods({ snapshots, switches, server }: HMaster) {
  return {
    snapshot: async ({ snapshot }) => {
      await snapshots.take(snapshot);
      return { expectedTimeoutMs: server.read('hbase.snapshot.master.timeout.millis') };
    },
    isSnapshotDone: ({ name }) => snapshots.isDone(name),
    getCompletedSnapshots: () => snapshots.files.list(),
    deleteSnapshot: ({ name }) => snapshots.delete(name),
    restoreSnapshot: ({ name, tableName }) => submitted(snapshots.restore(name, tableName)),
    switchSnapshotCleanup: ({ enabled }) => switches.set('snapshot-cleanup', enabled),
    isSnapshotCleanupEnabled: () => switches.isOn('snapshot-cleanup'),
  } satisfies MasterMethods;
}

function quotaMethods(master: HMaster) {
  const { quotas } = master;
  return {
    setQuota: ({ owner, throttle }) => quotas.set(owner, throttle),
    removeQuota: ({ owner, type }) => quotas.remove(owner, type),
    switchRpcThrottle: ({ enabled }) => quotas.isEnabled && switchThrottle(master, enabled),
  } satisfies MasterMethods;
}

function replicationMethods({ peers }: HMaster) {
  return {
    listReplicationPeers: () => peers.all(),
    getReplicationPeer: ({ id }) => peers.find(id),
    addReplicationPeer: ({ peer }) => peers.add(peer),
    updateReplicationPeer: ({ id, change }) => peers.update(id, change),
    removeReplicationPeer: ({ id }) => peers.remove(id),
  } satisfies MasterMethods;
}

function procedureMethods({ executor }: HMaster) {
  return {
    getProcedureResult: ({ procId }) => {
      const record = executor.find(procId);
      if (!record) return { state: 'NOT_FOUND' };
      if (isRunning(record)) return { state: 'RUNNING' };
      return { state: 'FINISHED', ...(record.error && { error: record.error }) };
    },
    getProcedures: () => executor.infos(),
    getLocks: () => executor.lockInfos(),
  } satisfies MasterMethods;
}

/** Starts a procedure, whose result the client then polls. */
function submit(
  { executor }: HMaster,
  type: string,
  data: NewProcedure['data'],
): Promise<SubmittedProcedure> {
  return submitted(executor.submit({ type, data }));
}

async function submitted(id: Promise<number>): Promise<SubmittedProcedure> {
  return { procId: await id };
}

/** Starts a procedure and waits for its end. */
async function run({ executor }: HMaster, procedure: NewProcedure): Promise<void> {
  return executor.result(await executor.submit(procedure));
}

/** The names of tables need no initialized master, only the states of the tables, which are in `hbase:meta`. */
function isAnswerableListing(master: HMaster, request: Params<'getTableDescriptors'>): boolean {
  if (!request.wantsNamesOnly) return false;
  const descriptors = [...master.tables.descriptors.values()];
  return master.isMetaLoaded || !descriptors.some((table) => isRequested(table, request));
}

/** Rejects all calls while the master initializes, except status queries, listings and requests to stop. */
function guarded(
  master: HMaster,
  methods: RpcImplementation<MasterService>,
): RpcImplementation<MasterService> {
  const open: readonly string[] = ['isMasterRunning', 'getClusterStatus', 'stopMaster', 'shutdown'];
  const wrapped = Object.entries(methods).map(([name, method]) => {
    const checked = (params: never, call: never): unknown => {
      checkServing(master);
      const isListing = name === 'getTableDescriptors' && isAnswerableListing(master, params);
      if (master.isInitialized || open.includes(name) || isListing) {
        return (method as (params: never, call: never) => unknown)(params, call);
      }
      throw hbaseException('pleaseHold', 'Master is initializing');
    };

    return [name, checked];
  });
  return Object.fromEntries(wrapped) as RpcImplementation<MasterService>;
}

/** Asks the region's server for a split point near the middle of the region. */
async function bestSplitRow(
  { assignment, server }: HMaster,
  region: string,
): Promise<Bytes | undefined> {
  const node = assignment.states.find(region);
  if (node?.server === undefined) return undefined;
  const remote = server.remote<ExecuteProcedures>(EXECUTE_PROCEDURES, node.server);
  return (await remote.getSplitRow({ regionName: node.info.regionName })).row;
}

/** Stops the master once all RegionServers have stopped, as the last step of a cluster shutdown. */
async function stopAfterServers({ server }: HMaster): Promise<void> {
  const { zk, sys } = server;
  while ((await zk.children(zk.paths.servers, false)).length > 0) await sys.sleep(500);
  server.stop('Cluster shutdown');
}

/** Nobody watches this znode: the RegionServers read it when they start, and when they are told. @returns the old value */
async function switchThrottle({ server: { zk }, servers }: HMaster, on: boolean): Promise<boolean> {
  const old = readThrottleSwitch(await zk.read(zk.paths.rpcThrottle));
  if (on === old) return old;
  await zk.set(zk.paths.rpcThrottle, encodeThrottleSwitch(on));
  await servers.calls.sendToAll((remote) => remote.refreshRpcThrottle({}));
  return old;
}

/** Includes the namespace `default`, whose tables are therefore listed together. */
function qualifiedName({ tableName }: TableDescriptor): string {
  return tableParts(tableName).join(':');
}
