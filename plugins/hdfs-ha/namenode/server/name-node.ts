/** `NameNode.initialize`: starts HTTP server, namespace, RPC server and services, in this order. */

import type { Published } from '../../../../core/plugin/index.ts';
import {
  commonKeys,
  HA_SERVICE_PROTOCOL,
  type HAServiceProtocol,
  ioException,
  type NetAddress,
  RpcServer,
  type ServerAlignment,
  socketAddressText,
} from '../../../hadoop-common/api.ts';
import { journalPeers } from '../../../journalnode/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { CLIENT_PROTOCOL, type ClientProtocol } from '../../protocols/client-protocol.ts';
import { DATANODE_PROTOCOL, type DatanodeProtocol } from '../../protocols/datanode-protocol.ts';
import { NAMENODE_PROTOCOL, type NamenodeProtocol } from '../../protocols/namenode-protocol.ts';
import {
  RECONFIGURATION_PROTOCOL,
  type ReconfigurationProtocol,
  serveReconfiguration,
} from '../../reconfiguration.ts';
import { publishNameNodeConditions } from '../conditions/index.ts';
import type { ServingState } from '../ha/ha-context.ts';
import { HAService } from '../ha/ha-service.ts';
import { serveClients } from '../namesystem/client-protocol.ts';
import { serveDatanodes } from '../namesystem/datanode-protocol.ts';
import { checkSuperuser } from '../namesystem/permission-checker.ts';
import { checkLoginToken } from '../security/token-login.ts';
import type { NodeConf } from '../startup/node-conf.ts';
import { observeStorageIds } from '../storage/storage-info.ts';
import { startHttpServer } from '../web/name-node-http-server.ts';
import { NAMENODE_LOGGER } from './assemble.ts';
import { startLifelineServer } from './lifeline-server.ts';
import { serveNameNodes } from './namenode-protocol-server.ts';
import type { NameNodeParts } from './parts.ts';
import { nameNodeKeys } from './reconfigurable-keys.ts';

const FSNAMESYSTEM = 'namenode.FSNamesystem';

/** Returns when the NameNode is serving. @throws JavaException if it cannot start */
export async function startNameNode(
  parts: NameNodeParts,
  first: ServingState,
  isUpgrade: boolean,
): Promise<void> {
  const { core, context } = parts;
  const { log, node, namesystem } = core;
  core.sys.publish(publishedBy(node));
  core.sys.state('initializing');

  const uri = node.conf.read(commonKeys['fs.defaultFS']) ?? 'file:///';
  log.info('namenode.NameNodeUtils', `fs.defaultFS is ${uri}`);

  const service = node.nameserviceId ?? uri.replace('hdfs://', '');
  log.info(NAMENODE_LOGGER, `Clients should use ${service} to access this namenode/service.`);
  startHttpServer(parts);

  try {
    await loadNamesystem(parts, first, isUpgrade);
  } catch (error) {
    const thrown = ioException(error);
    log.warn(FSNAMESYSTEM, 'Encountered exception loading fsimage', thrown);
    throw thrown;
  }

  namesystem.startCommonServices();
  publishNameNodeConditions(core);
  startRpc(parts);
  await context.enterFirst(first);
}

function publishedBy({ nameserviceId, rpc, serviceRpc, sharedEdits }: NodeConf): Published {
  return {
    ...(nameserviceId !== undefined && { group: nameserviceId }),
    ports: serviceRpc ? [rpc.port, serviceRpc.port] : [rpc.port],
    peers: journalPeers(sharedEdits),
  };
}

/** Opens the storage, and loads the image and the edits. */
async function loadNamesystem(
  { core }: NameNodeParts,
  first: ServingState,
  isUpgrade: boolean,
): Promise<void> {
  const { sys, log, node, image, namesystem } = core;
  const { storage, editLog } = image;

  if (node.nameDirs.length === 1) {
    log.warn(
      FSNAMESYSTEM,
      'Only one image storage directory (dfs.namenode.name.dir) configured. Beware of data loss due to lack of redundant storage directories!',
    );
  }

  log.info('namenode.FSEditLog', 'Edit logging is async:true');
  log.info(FSNAMESYSTEM, 'fsOwner                = root (auth:SIMPLE)');

  if (node.nameserviceId !== undefined) {
    log.info(FSNAMESYSTEM, `Determined nameservice ID: ${node.nameserviceId}`);
  }
  log.info(FSNAMESYSTEM, `HA Enabled: ${node.haEnabled}`);

  const start = sys.clock.monotonic();
  const hasNewDirs = await storage.open(isUpgrade);
  if (first === 'active') await editLog.openForWrite();
  else editLog.openForRead();

  const toAtLeastTxId = first === 'active' ? storage.maxSeenTxId() : 0;
  await image.load(namesystem, { toAtLeastTxId });
  observeStorageIds(sys, storage.namespaceInfo);

  const mustSave = hasNewDirs && !node.haEnabled && !namesystem.upgrade.isRunning;
  log.info(
    FSNAMESYSTEM,
    `Need to save fs image? ${mustSave} (staleImage=${hasNewDirs}, haEnabled=${node.haEnabled}, isRollingUpgrade=${namesystem.upgrade.isRunning})`,
  );

  if (mustSave) {
    await image.saveImage(namesystem, namesystem.lastAppliedTxId);
    await storage.writeSeenTxId(namesystem.lastAppliedTxId);
  }

  const elapsed = Math.round(sys.clock.monotonic() - start);
  log.info(FSNAMESYSTEM, `Finished loading FSImage in ${elapsed} msecs`);
}

/** `NameNodeRpcServer`: starts the client RPC port, and the optional service and lifeline ports for DataNodes and ZKFCs. */
function startRpc(parts: NameNodeParts): void {
  const { core, context, rpcServers } = parts;
  const { sys, log, namesystem, node } = core;
  log.info(NAMENODE_LOGGER, `RPC server is binding to ${node.rpc.host}:${node.rpc.port}`);
  log.info(NAMENODE_LOGGER, `Enable NameNode state context:${namesystem.settings.hasStateIds}`);

  const service = new HAService(core, context);
  const handlers = node.conf.read(hdfsKeys['dfs.namenode.handler.count']);
  const reconfiguration = serveReconfiguration({
    role: 'NameNode',
    sys,
    log,
    conf: () => node.conf,
    keys: nameNodeKeys(namesystem.settings, node.rpc.port),
    checkSuperuser: (call) => checkSuperuser(namesystem, call),
  });

  const serve = (
    { host, port }: NetAddress,
    bindHost: string | undefined,
    handlers: number,
    alignment?: ServerAlignment,
  ) => {
    const server = new RpcServer(sys, {
      name: host,
      port,
      handlers,
      alignment,
      bind: bindHost ?? host,
      resolvesCallers: true,
      checkToken: (token) => checkLoginToken(parts, token),
    });

    server.serve<HAServiceProtocol>(HA_SERVICE_PROTOCOL, service);
    server.serve<NamenodeProtocol>(NAMENODE_PROTOCOL, serveNameNodes(core, context));
    server.serve<ClientProtocol>(CLIENT_PROTOCOL, serveClients(namesystem));
    server.serve<DatanodeProtocol>(DATANODE_PROTOCOL, serveDatanodes(namesystem));
    server.serve<ReconfigurationProtocol>(RECONFIGURATION_PROTOCOL, reconfiguration);
    server.start();
    rpcServers.push(server);
  };

  serve(node.rpc, node.rpcBind, handlers, context.stateIds);
  if (node.serviceRpc) {
    const count = node.conf.read(hdfsKeys['dfs.namenode.service.handler.count']);
    serve(node.serviceRpc, node.serviceRpcBind, count);
    const text = socketAddressText(sys, node.serviceRpc);
    log.info(NAMENODE_LOGGER, `NameNode service RPC up at: ${text}`);
  }

  const lifeline = startLifelineServer(core, service);
  if (lifeline) rpcServers.push(lifeline);
  log.info(NAMENODE_LOGGER, `NameNode RPC up at: ${socketAddressText(sys, node.rpc)}`);
}
