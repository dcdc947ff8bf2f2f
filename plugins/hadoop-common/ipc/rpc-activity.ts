/** `RpcMetrics`: the bean `RpcActivityForPort9000` of an RPC server. */

import { type Bean, metricsBean } from '../http/metrics.ts';
import type { RpcServer } from './rpc-server.ts';

const RPC = {
  name: 'rpc',
  counters: [
    'RpcAuthorizationFailures',
    'RpcAuthorizationSuccesses',
    'RpcProcessingTimeNumOps',
    'RpcQueueTimeNumOps',
  ],
};

/**
 * @param daemon `NameNode`
 * @param name the server's name, which comes from its first protocol: `ClientNamenodeProtocol`
 */
export function rpcActivity(daemon: string, name: string, server: RpcServer): Bean {
  const { hostName, port } = server;
  return metricsBean(`Hadoop:service=${daemon},name=RpcActivityForPort${port}`, RPC, () => {
    const { answered, open, queued, received, started, authorized, unauthorized } = server.activity;
    const users: Record<string, number> = {};
    for (const user of open) if (user !== undefined) users[user] = (users[user] ?? 0) + 1;

    return {
      'tag.port': `${port}`,
      'tag.serverName': name,
      'tag.Context': 'rpc',
      'tag.NumOpenConnectionsPerUser': JSON.stringify(users),
      'tag.Hostname': hostName,
      RpcAuthorizationFailures: unauthorized,
      RpcAuthorizationSuccesses: authorized,
      RpcProcessingTimeNumOps: answered,
      RpcQueueTimeNumOps: started,
      TotalRequests: received,
      NumOpenConnections: open.length,
      CallQueueLength: queued,
    };
  });
}
