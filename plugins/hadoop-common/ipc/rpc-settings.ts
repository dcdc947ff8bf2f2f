/** Connection settings of `org.apache.hadoop.ipc.Client`, which a proxy may override. */

import type { Configuration } from '../conf/configuration.ts';
import { commonKeys } from '../keys.ts';
import { type ExpectedServer, expectedServer } from '../security/protocol-principals.ts';
import type { ClientAlignment } from './alignment.ts';
import type { NetAddress } from './types.ts';

export interface ProxyOptions {
  /** Timeout for data from the server; 0 means no timeout while pings succeed. */
  readonly rpcTimeoutMs?: number;
  readonly rpcTimeoutKey?: string;
  readonly connectTimeoutMs?: number;
  readonly connectTimeoutKey?: string;
  /** Retries after a refused connection or a missing route. */
  readonly connectRetries?: number;
  readonly connectRetriesOnTimeouts?: number;
  readonly retryIntervalMs?: number;
  /** If true, a time-out fails the pending calls but keeps the connection open for later calls. */
  readonly outlivesTimeouts?: boolean;
  readonly maxIdleTimeMs?: number;
  /** If true, the client notices at once when an idle connection closes, instead of on the next call. */
  readonly readsWhileIdle?: boolean;
  /** If true, the server's host name is resolved again for each connection, as in HBase's client. */
  readonly resolvesEachConnection?: boolean;
  /** With Kerberos: the principal that the server must have, as `rm/_HOST@LAB`. Default: that of the protocol. */
  readonly serverPrincipal?: string;
  /** The key that names it, for a protocol that several daemons serve. */
  readonly serverPrincipalKey?: string | undefined;
  readonly alignment?: ClientAlignment | undefined;
}

/** `Client.ConnectionId`: calls with equal ids share a connection. */
export interface ConnectionId
  extends Required<Omit<ProxyOptions, 'serverPrincipal' | 'serverPrincipalKey' | 'alignment'>> {
  readonly address: NetAddress;
  readonly protocol: string;
  /** Called only with Kerberos. Undefined accepts any server. */
  expectedServer(): ExpectedServer | undefined;
  /** 0 disables pings; a silent server then times out after `rpcTimeoutMs`. */
  readonly pingIntervalMs: number;
  /** The keys of the two counts of retries; undefined where the proxy has a count of its own. */
  readonly retriesKey: string | undefined;
  readonly retriesOnTimeoutsKey: string | undefined;
}

export function connectionId(
  conf: Configuration,
  protocol: string,
  address: NetAddress,
  options: ProxyOptions,
): ConnectionId {
  const limit = commonKeys['ipc.client.rpc-timeout.ms'];
  // `Client.getTimeout`, which clients of HDFS use: without pings, their interval limits a call.
  const isPingLimit =
    protocol.endsWith('.hdfs.protocol.ClientProtocol') &&
    conf.read(limit) <= 0 &&
    !conf.read(commonKeys['ipc.client.ping']);
  const limitKey = isPingLimit ? commonKeys['ipc.ping.interval'] : limit;
  const retries = commonKeys['ipc.client.connect.max.retries'];
  const onTimeouts = commonKeys['ipc.client.connect.max.retries.on.timeouts'];

  return {
    address,
    protocol,
    rpcTimeoutMs: options.rpcTimeoutMs ?? conf.read(limitKey),
    rpcTimeoutKey: options.rpcTimeoutKey ?? limitKey.name,
    outlivesTimeouts: options.outlivesTimeouts ?? false,
    connectTimeoutMs:
      options.connectTimeoutMs ?? conf.read(commonKeys['ipc.client.connect.timeout']),
    connectTimeoutKey: options.connectTimeoutKey ?? 'ipc.client.connect.timeout',
    connectRetries: options.connectRetries ?? conf.read(retries),
    retriesKey: options.connectRetries === undefined ? retries.name : undefined,
    connectRetriesOnTimeouts: options.connectRetriesOnTimeouts ?? conf.read(onTimeouts),
    retriesOnTimeoutsKey:
      options.connectRetriesOnTimeouts === undefined ? onTimeouts.name : undefined,
    retryIntervalMs:
      options.retryIntervalMs ?? conf.read(commonKeys['ipc.client.connect.retry.interval']),
    expectedServer: () =>
      options.serverPrincipal === undefined
        ? expectedServer(conf, protocol, options.serverPrincipalKey)
        : { template: options.serverPrincipal },
    maxIdleTimeMs:
      options.maxIdleTimeMs ?? conf.read(commonKeys['ipc.client.connection.maxidletime']),
    resolvesEachConnection: options.resolvesEachConnection ?? false,
    readsWhileIdle: options.readsWhileIdle ?? false,
    pingIntervalMs: conf.read(commonKeys['ipc.client.ping'])
      ? conf.read(commonKeys['ipc.ping.interval'])
      : 0,
  };
}

export function connectionKey(id: ConnectionId): string {
  const { address, protocol, rpcTimeoutMs, connectTimeoutMs } = id;
  const retries = `${id.connectRetries} ${id.connectRetriesOnTimeouts} ${id.retryIntervalMs}`;
  return `${address.host} ${address.port} ${protocol} ${rpcTimeoutMs} ${connectTimeoutMs} ${retries}`;
}
