/**
 * `RMProxy`: a proxy of the active ResourceManager, for clients, NodeManagers and ApplicationMasters.
 * With high availability it tries the ResourceManagers in turn. The first failover is immediate, and each
 * later one waits 0.5 to 1.5 times the retry interval.
 */

import {
  ConfiguredFailoverProxyProvider,
  failoverOnNetworkException,
  type HAContext,
  isDenied,
  JavaException,
  loadClass,
  type ProxyInfo,
  type Remote,
  retryProxy,
  socketAddressText,
} from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import { type AddressKey, addressOfRM, isHaEnabled, resourceManagerIds } from './rm-addresses.ts';

/** @param failingOver called when the next ResourceManager is tried */
export function rmProxy<P>(
  process: HAContext,
  protocol: string,
  key: AddressKey,
  failingOver?: () => void,
): Remote<P> {
  const { conf, rpc, sys, log } = process;
  if (!isHaEnabled(conf)) return singleProxy(process, protocol, key);

  const connectRetries = conf.read(yarnKeys['yarn.client.failover-retries']);
  const onTimeouts = conf.read(yarnKeys['yarn.client.failover-retries-on-socket-timeouts']);
  const options = {
    connectRetries,
    connectRetriesOnTimeouts: onTimeouts,
  };

  const proxies = resourceManagerIds(conf).map((id = '') => ({
    name: id,
    className: clientClass(protocol),
    proxy: rpc.proxy<P>(protocol, addressOfRM(conf, key, id), options),
  }));
  if (proxies.length === 0)
    throw new JavaException('java.lang.ArrayIndexOutOfBoundsException', '0');

  loadClass(conf, yarnKeys['yarn.client.failover-proxy-provider']);
  const provider = new ConfiguredFailoverProxyProvider(proxies);
  const logging = {
    getProxy: () => provider.getProxy(),
    performFailover: () => {
      provider.performFailover();
      failingOver?.();
      const { name } = provider.getProxy();
      log.info('client.ConfiguredRMFailoverProxyProvider', `Failing over to ${name}`);
    },
  };
  return retryProxy(sys, rpc, logging, failoverOnNetworkException(sys, limitsOf(process)));
}

/** The name of the proxy in logs: `ApplicationClientProtocolPBClientImpl`. */
const clientClass = (protocol: string): string => `${protocol.split('.').at(-1)}ClientImpl`;

const MAX_WAIT = yarnKeys['yarn.resourcemanager.connect.max-wait.ms'];

function limitsOf({ conf }: HAContext) {
  const intervalMs = conf.read(yarnKeys['yarn.resourcemanager.connect.retry-interval.ms']);
  const sleepBaseMs = conf.read(yarnKeys['yarn.client.failover-sleep-base-ms']) ?? intervalMs;
  const sleepMaxMs = conf.read(yarnKeys['yarn.client.failover-sleep-max-ms']) ?? intervalMs;
  const waitMs = conf.read(MAX_WAIT);
  const attempts = yarnKeys['yarn.client.failover-max-attempts'];
  const set = conf.read(attempts);
  const keys = { failovers: (set < 0 ? MAX_WAIT : attempts).name };
  const fitting = waitMs < 0 ? Number.MAX_SAFE_INTEGER : Math.floor(waitMs / sleepBaseMs);
  return { maxFailovers: set < 0 ? fitting : set, maxRetries: 0, sleepBaseMs, sleepMaxMs, keys };
}

/** The proxy for a cluster without HA: retries one address, with a fixed pause after each failed connection. */
function singleProxy<P>(process: HAContext, protocol: string, key: AddressKey): Remote<P> {
  const { conf, rpc, sys, log } = process;
  const address = addressOfRM(conf, key);
  const name = socketAddressText(sys, address);
  log.info('client.DefaultNoHARMFailoverProxyProvider', `Connecting to ResourceManager at ${name}`);

  const proxy = rpc.proxy<P>(protocol, address);
  const info: ProxyInfo<P> = { name, className: clientClass(protocol), proxy };
  const delayMs = conf.read(yarnKeys['yarn.resourcemanager.connect.retry-interval.ms']);
  const waitMs = conf.read(MAX_WAIT);
  const maxRetries = waitMs < 0 ? Number.MAX_SAFE_INTEGER : Math.floor(waitMs / delayMs);
  const provider = { getProxy: () => info, performFailover: () => {} };

  return retryProxy(sys, rpc, provider, (error, { retries }) => {
    if (error.remote || isDenied(error)) return { decision: 'fail' };
    if (retries < maxRetries) return { decision: 'retry', delayMs };
    sys.ranOut(MAX_WAIT.name, waitMs);
    return { decision: 'fail' };
  });
}
