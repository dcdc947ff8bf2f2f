/** Starts a DataNode: its data transfer, HTTP and IPC servers, and a link to every NameNode. */

import { SystemError } from '../../../core/plugin/index.ts';
import { noteDifference } from '../../../core/plugin/internal.ts';
import { ioError, JAVA } from '../../../core/stdlib/java/index.ts';
import {
  ALL_METHODS,
  addDefaultPages,
  type Bean,
  bindException,
  Configuration,
  checkWebKeytabIfFiltered,
  FRAMES,
  HADOOP_DIFFERENCES,
  HttpServer,
  JavaException,
  type RpcCall,
  RpcServer,
  rpcActivity,
  socketAddressText,
  TLS_SETTINGS,
  userOf,
  VERSION,
  withJavaIo,
} from '../../hadoop-common/api.ts';
import { groupNamesOf } from '../../zookeeper/api.ts';
import { ABSENT_ROUTES } from '../absent.ts';
import { formerWebPort } from '../former-ports.ts';
import { HDFS_SITE, hdfsKeys } from '../keys/index.ts';
import {
  nameNodeIds,
  nameNodeLifelineAddress,
  nameNodeServiceAddress,
  nameserviceIds,
  orUnsuffixed,
  ownNameserviceIds,
} from '../nameservices.ts';
import {
  CLIENT_DATANODE_PROTOCOL,
  type ClientDatanodeProtocol,
  INTER_DATANODE_PROTOCOL,
  type InterDatanodeProtocol,
} from '../protocols/datanode-protocol.ts';
import {
  RECONFIGURATION_PROTOCOL,
  type ReconfigurationProtocol,
  serveReconfiguration,
} from '../reconfiguration.ts';
import { DataChannel } from '../transfer/channel.ts';
import { serveWebHdfsData } from '../webhdfs/datanode-web-hdfs.ts';
import { WEBHDFS } from '../webhdfs/parameters.ts';
import { dataNodeBeans } from './beans.ts';
import { BlockPool } from './block-pool.ts';
import { executeCommand } from './command-execution.ts';
import { serveConnection } from './data-xceiver.ts';
import type { DataNode, NameNodeAddresses } from './datanode.ts';
import { DATANODE_LOG } from './log.ts';
import { dataNodeKeys } from './reconfigurable-keys.ts';
import { initReplicaRecovery, updateReplicaUnderRecovery } from './replica-recovery.ts';

/** From `core-default.xml` and `hdfs-default.xml`. */
const CONFIG_VERSION = 'core-3.0.0,hdfs-1';

/** @throws JavaException */
export function startDataNode(datanode: DataNode): void {
  const { log, settings } = datanode;
  log.info(DATANODE_LOG, `Configured hostname is ${datanode.hostName}`);
  log.info(DATANODE_LOG, 'Starting DataNode with maxLockedMemory = 0');
  startXceiverServer(datanode);
  log.info(DATANODE_LOG, `Opened streaming server at /0.0.0.0:${settings.xfer.port}`);
  startHttpServer(datanode, () => rpcActivity('DataNode', 'ClientDatanodeProtocolService', ipc));
  log.info('web.DatanodeHttpServer', `Listening HTTP traffic on /0.0.0.0:${settings.http.port}`);
  const ipc = startIpcServer(datanode);
  log.info(DATANODE_LOG, `Opened IPC server at /0.0.0.0:${settings.ipc.port}`);
  updateBlockPools(datanode);
}

/** Makes the block pools and their links match the configuration. @throws JavaException */
function updateBlockPools(datanode: DataNode): void {
  const { conf, log, pools: before } = datanode;
  const all = nameserviceIds(conf).join(',') || 'null';
  log.info(DATANODE_LOG, `Refresh request received for nameservices: ${all}`);

  const ids = orUnsuffixed(ownNameserviceIds(conf));
  const wanted = new Map(ids.map((id) => [id ?? '', addressesOf(datanode, id)]));
  const added = [...wanted.keys()]
    .filter((id) => !before.some(({ nameserviceId }) => nameserviceId === id))
    .map((id) => new BlockPool(datanode, id, executeCommand));
  const isChanged = (id: string) =>
    wanted.has(id) &&
    JSON.stringify(wanted.get(id)) !== JSON.stringify(datanode.nameservices.get(id));
  if (before.some(({ nameserviceId }) => isChanged(nameserviceId)))
    noteDifference(datanode.sys, HADOOP_DIFFERENCES.fixedNameNodes);

  datanode.pools = [...before, ...added];
  datanode.nameservices = wanted;
  if (before.length > 0) datanode.publishNameservices();

  const groups = {
    'Starting BPOfferServices': added,
    'Stopping BPOfferServices': before.filter(({ nameserviceId }) => !wanted.has(nameserviceId)),
    'Refreshing list of NNs': before.filter(({ nameserviceId }) => wanted.has(nameserviceId)),
  };

  for (const [action, pools] of Object.entries(groups)) {
    const names = pools.map(({ nameserviceId }) => nameserviceId || '<default>').join(',');
    if (names) log.info(DATANODE_LOG, `${action} for nameservices: ${names}`);
    for (const pool of pools) pool.setNameNodes(wanted.get(pool.nameserviceId) ?? []);
  }
}

/** @throws JavaException AccessControlException */
function checkSuperuser({ conf, sys }: DataNode, { user }: RpcCall): void {
  if (!conf.read(hdfsKeys['dfs.permissions.enabled']) || user === userOf(sys)) return;
  if (groupNamesOf(sys, user).includes(conf.read(hdfsKeys['dfs.permissions.superusergroup'])))
    return;
  throw new JavaException(JAVA.accessControl, 'Permission denied.');
}

/** @throws JavaException BindException */
function startXceiverServer(datanode: DataNode): void {
  const { sys, settings } = datanode;
  const { port } = settings.xfer;
  try {
    sys.net.listen(port, (connection) => {
      const channel = new DataChannel(sys, connection);
      if (datanode.stopping === 'for an upgrade') return channel.close();
      if (datanode.xceiverCount >= settings.maxXceivers) return refuse(datanode, channel);
      datanode.xceiverCount++;
      void serveConnection(datanode, channel).finally(() => datanode.xceiverCount--);
    });
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    throw bindException(settings.xfer, error);
  }
}

/** @throws JavaException BindException */
function startHttpServer(datanode: DataNode, rpcBean: () => Bean): void {
  const { conf, sys } = datanode;
  const keytab = checkWebKeytabIfFiltered(datanode);

  const server = new HttpServer(sys, {
    port: datanode.settings.http.port,
    bind: datanode.settings.http.host,
    extraPort: formerWebPort(sys, conf, datanode.settings.http.port),
    keytab,
    daemon: 'DataNode',
    absent: ABSENT_ROUTES.DataNode,
    policy: { ...TLS_SETTINGS.DataNode, policyKey: 'dfs.http.policy', conf },
  });

  const startedMs = sys.clock.wall();
  addDefaultPages(server, sys, {
    conf,
    beans: () => [...dataNodeBeans(datanode, startedMs), rpcBean()],
    home: 'datanode.html',
    title: 'DataNode Information',
    headers: FRAMES,
  });
  server.handle(`${WEBHDFS}/*`, (request) => serveWebHdfsData(sys, conf, request), ALL_METHODS);
  server.start();
}

function refuse(datanode: DataNode, channel: DataChannel): void {
  const limit = `Xceiver count ${datanode.xceiverCount + 1} exceeds the limit of concurrent xcievers: ${datanode.settings.maxXceivers}`;
  datanode.log.warn(DATANODE_LOG, `${datanode.displayName}:DataXceiverServer: ${limit}`);
  channel.close();
}

/** @throws JavaException BindException */
function startIpcServer(datanode: DataNode): RpcServer {
  const { dataset, settings, sys } = datanode;
  const startedMs = sys.clock.monotonic();
  const server = new RpcServer(sys, {
    name: '0.0.0.0',
    port: settings.ipc.port,
    handlers: settings.handlers,
  });
  server.serve<ClientDatanodeProtocol>(CLIENT_DATANODE_PROTOCOL, {
    getBalancerBandwidth: () => datanode.balancing.bytesPerSecond,
    getDatanodeInfo: () => ({
      uptimeSeconds: Math.floor((sys.clock.monotonic() - startedMs) / 1_000),
      softwareVersion: VERSION,
      configVersion: CONFIG_VERSION,
    }),
    shutdownDatanode: ({ forUpgrade }, call) => {
      checkSuperuser(datanode, call);
      datanode.stopOnRequest(forUpgrade);
      return null;
    },
    getReplicaVisibleLength: ({ block }) => dataset.visibleLength(block),
    refreshNamenodes: (_, call) => {
      checkSuperuser(datanode, call);
      // Reloads all keys, as Hadoop does. A later `-reconfig` therefore misses changes made before this call.
      datanode.conf = Configuration.load(sys, HDFS_SITE);
      updateBlockPools(datanode);
      return null;
    },
    triggerBlockReport: ({ incremental, namenode }) => {
      const only = namenode && socketAddressText(sys, namenode);
      for (const link of datanode.pools.flatMap(({ links }) => links)) {
        if (!only || only === link.addressText) link.triggerBlockReport(incremental);
      }
      return null;
    },
  });

  server.serve<ReconfigurationProtocol>(
    RECONFIGURATION_PROTOCOL,
    serveReconfiguration({
      role: 'DataNode',
      sys,
      log: datanode.log,
      conf: () => datanode.conf,
      keys: dataNodeKeys(datanode),
      checkSuperuser: (call) => checkSuperuser(datanode, call),
    }),
  );

  server.serve<InterDatanodeProtocol>(INTER_DATANODE_PROTOCOL, {
    initReplicaRecovery: ({ recovering: { block, newStamp } }) =>
      initReplicaRecovery(dataset, block, newStamp),
    updateReplicaUnderRecovery: ({ block, recoveryId, newLength }) =>
      withJavaIo(async () => {
        const replica = await updateReplicaUnderRecovery(dataset, block, recoveryId, newLength);
        datanode.announce(replica, 'RECEIVED_BLOCK');
        return { storageId: replica.volume.storageId };
      }),
  });
  server.start();
  return server;
}

/** The NameNode addresses of a nameservice. @throws JavaException if none is configured */
function addressesOf({ conf }: DataNode, nameserviceId: string | undefined): NameNodeAddresses[] {
  const addresses = orUnsuffixed(nameNodeIds(conf, nameserviceId)).flatMap((id) => {
    const service = nameNodeServiceAddress(conf, nameserviceId, id);
    return service ? { service, lifeline: nameNodeLifelineAddress(conf, nameserviceId, id) } : [];
  });
  if (addresses.length > 0) return addresses;
  throw ioError('No services to connect, missing NameNode address.');
}
