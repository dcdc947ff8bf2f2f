/** `NMProxy`: retries calls to a NodeManager while it is unreachable. */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  type HadoopProcess,
  JAVA,
  JavaException,
  parseAddress,
  type Remote,
  remoteOf,
} from '../../hadoop-common/api.ts';
import { yarnClientKeys } from '../keys/client.ts';
import {
  CONTAINER_MANAGEMENT_PROTOCOL,
  type ContainerManagementProtocol,
} from '../protocols/container-management-protocol.ts';

const UNREACHABLE: readonly string[] = [
  JAVA.eof,
  JAVA.connect,
  JAVA.connectTimeout,
  JAVA.noRoute,
  JAVA.unknownHost,
  JAVA.socket,
];

type AnyProtocol = Record<string, (params: unknown) => unknown>;

export function nodeProxy(
  { conf, rpc, sys }: HadoopProcess,
  nodeId: string,
): Remote<ContainerManagementProtocol> {
  const limit = yarnClientKeys['yarn.rpc.nm-command-timeout'];
  const options = {
    connectRetries: 0,
    connectRetriesOnTimeouts: 0,
    rpcTimeoutMs: conf.read(limit),
    rpcTimeoutKey: limit.name,
  };
  const node = rpc.proxy<AnyProtocol>(CONTAINER_MANAGEMENT_PROTOCOL, parseAddress(nodeId), options);
  const wait = yarnClientKeys['yarn.client.nodemanager-connect.max-wait-ms'];
  const waitMs = conf.read(wait);
  const pause = yarnClientKeys['yarn.client.nodemanager-connect.retry-interval-ms'];
  const pauseMs = conf.read(pause);

  if (waitMs <= 0 && waitMs !== -1) refuse(`${wait.name} should be either positive value or -1.`);
  if (pauseMs <= 0) refuse(`${pause.name}should be a positive value.`);
  const maxRetries = waitMs < 0 ? Infinity : Math.floor(waitMs / pauseMs);

  return remoteOf(async (method, params) => {
    for (let retries = 0; ; retries++) {
      try {
        return await node[method]!(params);
      } catch (error) {
        const isUnreachable =
          error instanceof JavaException && !error.remote && UNREACHABLE.includes(error.javaClass);
        if (!isUnreachable) throw error;
        if (retries >= maxRetries) {
          sys.ranOut(wait.name, waitMs);
          throw error;
        }
        const [awaits] = nodeId.split(':');
        const about = { label: `${nodeId} cannot be reached`, key: pause.name, awaits };
        await sys.promise<void>((resolve) => void sys.timer(pauseMs, resolve, about));
      }
    }
  });
}

function refuse(why: string): never {
  throw illegalArgument(`Invalid Configuration. ${why}`);
}
