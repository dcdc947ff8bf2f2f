/** The NameNode's lifeline port, whose own handlers serve health checks and the lifelines of DataNodes. */

import {
  type Configuration,
  HA_SERVICE_PROTOCOL,
  type HAServiceProtocol,
  RpcServer,
  socketAddressText,
} from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import {
  DATANODE_LIFELINE_PROTOCOL,
  type DatanodeLifelineProtocol,
} from '../../protocols/datanode-protocol.ts';
import type { HAService } from '../ha/ha-service.ts';
import { serveLifelines } from '../namesystem/datanode-protocol.ts';
import { NAMENODE_LOGGER } from './assemble.ts';
import type { NameNodeCore } from './core.ts';

/** Returns undefined if no address is configured. @throws JavaException BindException */
export function startLifelineServer(
  { sys, log, namesystem, node }: NameNodeCore,
  service: HAService,
): RpcServer | undefined {
  if (!node.lifelineRpc) return undefined;

  const { host, port } = node.lifelineRpc;
  const bind = node.lifelineRpcBind || host;
  log.info(NAMENODE_LOGGER, `Lifeline RPC server is binding to ${bind}:${port}`);

  const server = new RpcServer(sys, { name: host, port, bind, handlers: handlerCount(node.conf) });
  server.serve<HAServiceProtocol>(HA_SERVICE_PROTOCOL, service);
  server.serve<DatanodeLifelineProtocol>(DATANODE_LIFELINE_PROTOCOL, serveLifelines(namesystem));
  server.start();

  const address = socketAddressText(sys, node.lifelineRpc);
  log.info(NAMENODE_LOGGER, `Setting lifeline RPC address ${address}`);
  return server;
}

function handlerCount(conf: Configuration): number {
  const count = conf.read(hdfsKeys['dfs.namenode.lifeline.handler.count']) ?? 0;
  if (count > 0) return count;
  const ratio = conf.read(hdfsKeys['dfs.namenode.lifeline.handler.ratio']);
  return Math.max(1, Math.floor(ratio * conf.read(hdfsKeys['dfs.namenode.handler.count'])));
}
