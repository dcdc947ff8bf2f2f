/** `MasterRpcServices`: the calls of administrators to the active master. */

import type { RpcImplementation } from '../../hadoop-common/api.ts';
import type { Bytes } from '../protocols/bytes.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { MasterService } from '../protocols/master-service.ts';
import { SYSTEM_NAMESPACE, tableParts } from '../protocols/names.ts';
import { EXECUTE_PROCEDURES, type ExecuteProcedures } from '../protocols/servers.ts';
import { hasReferences } from '../regionserver/reference.ts';
import { encodeThrottleSwitch, readThrottleSwitch } from '../zookeeper/znode-contents.ts';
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

export function masterService(master: HMaster): RpcImplementation<MasterService> {
  const { tables, executor, namespaces, switches, assignment, server } = master;
  const { quotas, snapshots, peers, janitor } = master;
  const { states } = assignment;
  const submitted = async (id: Promise<number>) => ({ procId: await id });
  const submit = (type: string, data: NewProcedure['data']) =>
    submitted(executor.submit({ type, data }));

  const run = async (procedure: NewProcedure) => executor.result(await executor.submit(procedure));
  const methods: RpcImplementation<MasterService> = {
    isMasterRunning: () => !server.isStopping,
    getClusterStatus: () => clusterStatus(master),
    stopMaster: () => server.stop('Stopped by RpcServer'),
    shutdown: async () => {
      server.log.info('master.ServerManager', 'Cluster shutdown requested');
      await server.zk.delete(server.zk.paths.running);
      void stopAfterServers(master);
    },

    getTableDescriptors: ({ tableNames, namespace, includeSysTables }) =>
      [...tables.descriptors.values()]
        .filter(({ tableName }) => {
          if (tableNames) return tableNames.includes(tableName);
          const [own] = tableParts(tableName);
          if (namespace !== undefined) return own === namespace;
          return includeSysTables || own !== SYSTEM_NAMESPACE;
        })
        .sort((a, b) => (a.tableName < b.tableName ? -1 : 1)),
    createTable: ({ descriptor, splitKeys }) => {
      namespaces.find(tableParts(descriptor.tableName)[0]);
      checkTable(server, descriptor);
      tables.requireAbsent(descriptor.tableName);
      const values = { ...TABLE_VALUES, ...descriptor.values };
      quotas.checkNewTable(descriptor.tableName, splitKeys.length + 1);
      return submitted(master.create({ ...descriptor, values }, splitKeys));
    },
    modifyTable: ({ tableName: table, descriptor }) => {
      checkTable(server, descriptor);
      const values = { ...TABLE_VALUES, ...descriptor.values };
      return submit('ModifyTableProcedure', { table, descriptor: { ...descriptor, values } });
    },
    deleteTable: ({ tableName: table }) => submit('DeleteTableProcedure', { table }),
    truncateTable: ({ tableName: table, preserveSplits }) =>
      submit('TruncateTableProcedure', { table, preserveSplits }),
    enableTable: ({ tableName: table }) => submit('EnableTableProcedure', { table }),
    disableTable: ({ tableName: table }) => submit('DisableTableProcedure', { table }),

    getNamespaceDescriptor: ({ namespaceName }) => namespaces.find(namespaceName),
    listNamespaceDescriptors: () =>
      [...namespaces.all.values()].sort((a, b) => (a.name < b.name ? -1 : 1)),
    createNamespace: ({ descriptor }) => submit('CreateNamespaceProcedure', { descriptor }),
    modifyNamespace: ({ descriptor }) => submit('ModifyNamespaceProcedure', { descriptor }),
    deleteNamespace: ({ namespaceName: name }) => submit('DeleteNamespaceProcedure', { name }),

    moveRegion: async ({ region, destServerName }) => {
      const node = states.get(region);
      if (destServerName !== undefined && destServerName === node.server) return;
      if (destServerName !== undefined) {
        noteEarlyMove(master, destServerName);
        if (needsWarmUp(master, destServerName)) await warmUp(master, node.info, destServerName);
      }
      return run(regionTransition(node, 'MOVE', destServerName));
    },
    assignRegion: ({ region }) => run(regionTransition(states.get(region), 'ASSIGN')),
    unassignRegion: ({ region }) => run(regionTransition(states.get(region), 'UNASSIGN')),
    splitRegion: async ({ regionInfo, splitRow }) => {
      const { info } = states.get(regionInfo.encodedName);
      const row = splitRow ?? (await bestSplitRow(master, info.encodedName));
      const isNew = await hasReferences(
        master.server.fs,
        info,
        master.tables.descriptor(info.tableName),
      );
      if (row === undefined || row === info.startKey || info.split || isNew) {
        throw hbaseException('doNotRetry', `${info.encodedName} NOT splittable`);
      }

      const data = { table: info.tableName, region: info.encodedName, splitRow: row };
      return submit('SplitTableRegionProcedure', data);
    },
    mergeTableRegions: ({ regions, forcible }) => {
      const nodes = regions
        .map((name) => states.get(name))
        .sort((a, b) => (a.info.startKey < b.info.startKey ? -1 : 1));
      const areNeighbours = nodes.every((node, at) => {
        const next = nodes[at + 1];
        return !next || node.info.endKey === next.info.startKey;
      });
      const names = nodes.map(({ info }) => info.encodedName);

      if (!areNeighbours && !forcible) {
        const which = names.map((name) => `'${name}'`).join(', ');
        const text = `Unable to merge non-adjacent or non-overlapping regions ${which} when force=false`;
        throw hbaseException('mergeRegion', text);
      }

      const data = { table: nodes[0]?.info.tableName, regions: names, forcible };
      return submit('MergeTableRegionsProcedure', data);
    },

    announceFlush: ({ tableName }) => announceFlush(master, tableName),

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

    setQuota: ({ owner, throttle }) => quotas.set(owner, throttle),
    removeQuota: ({ owner, type }) => quotas.remove(owner, type),
    switchRpcThrottle: ({ enabled }) => quotas.isEnabled && switchThrottle(master, enabled),

    listReplicationPeers: () => peers.all(),
    getReplicationPeer: ({ id }) => peers.find(id),
    addReplicationPeer: ({ peer }) => peers.add(peer),
    updateReplicationPeer: ({ id, change }) => peers.update(id, change),
    removeReplicationPeer: ({ id }) => peers.remove(id),

    ...masterMaintenanceService(master),

    getProcedureResult: ({ procId }) => {
      const record = executor.find(procId);
      if (!record) return { state: 'NOT_FOUND' };
      if (isRunning(record)) return { state: 'RUNNING' };
      return { state: 'FINISHED', ...(record.error && { error: record.error }) };
    },
    getProcedures: () => executor.infos(),
    getLocks: () => executor.lockInfos(),
  };
  return guarded(master, methods);
}

/** Rejects all calls while the master initializes, except status queries and requests to stop. */
function guarded(
  master: HMaster,
  methods: RpcImplementation<MasterService>,
): RpcImplementation<MasterService> {
  const open: readonly string[] = ['isMasterRunning', 'getClusterStatus', 'stopMaster', 'shutdown'];
  const wrapped = Object.entries(methods).map(([name, method]) => {
    const checked = (params: never, call: never): unknown => {
      checkServing(master);
      if (master.isInitialized || open.includes(name)) {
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
  await servers.callAll((remote) => remote.refreshRpcThrottle({}));
  return old;
}
