/** `org.apache.hadoop.ha.HAServiceTarget`: an HA service as its controllers reach it. */

import { JAVA, JavaException } from '../../../core/java/index.ts';
import { socketAddressText } from '../ipc/net-utils.ts';
import type { NetAddress, Remote } from '../ipc/types.ts';
import { commonKeys } from '../keys.ts';
import type { HAContext } from './ha-context.ts';
import {
  HA_SERVICE_PROTOCOL,
  type HAServiceProtocol,
  type HAServiceState,
  ZKFC_PROTOCOL,
  type ZKFCProtocol,
} from './ha-service-protocol.ts';
import { haMutant } from './mutants.ts';

export interface CallLimit {
  readonly timeoutMs: number;
  readonly key: string;
}

/** Fences a service; returns whether it succeeded. */
export interface Fencer {
  fence(from: HAServiceTarget, to?: HAServiceTarget): Promise<boolean>;
}

/** Every proxy of a target retries a failed connect once. */
const CONNECT_RETRIES = 1;

/** By default a service with an embedded elector: no separate controller or external fencing. */
export abstract class HAServiceTarget {
  /** Address of {@link HAServiceProtocol}. */
  abstract readonly address: NetAddress;
  abstract readonly isAutoFailoverEnabled: boolean;
  /** Address for health checks, if different. */
  readonly healthMonitorAddress: NetAddress | undefined;
  readonly supportsObserver: boolean = false;
  /** The state that a manual failover is about to set. */
  transitionTargetState: HAServiceState | undefined;

  readonly fencer: Fencer | undefined;

  constructor(protected readonly context: HAContext) {}

  /** Why it has no fencer although it needs one. */
  get fencingProblem(): JavaException | undefined {
    return undefined;
  }

  get zkfcAddress(): NetAddress {
    throw new JavaException(JAVA.unsupported, `${this} has no failover controller`);
  }

  /** `NameNode at m1/192.168.0.2:9000` */
  toString(): string {
    return this.addressText;
  }

  proxy({ timeoutMs, key }: CallLimit): Remote<HAServiceProtocol> {
    return this.context.rpc.proxy<HAServiceProtocol>(HA_SERVICE_PROTOCOL, this.address, {
      rpcTimeoutMs: timeoutMs,
      rpcTimeoutKey: key,
      connectRetries: CONNECT_RETRIES,
    });
  }

  /** For the old active, with few retries on connect timeouts. */
  gracefulFenceProxy({ timeoutMs, key }: CallLimit): Remote<HAServiceProtocol> {
    const { conf, rpc, sys } = this.context;
    const retries = haMutant(sys, 'hdfs-3561')
      ? commonKeys['ipc.client.connect.max.retries.on.timeouts']
      : commonKeys['ha.failover-controller.graceful-fence.connection.retries'];
    return rpc.proxy<HAServiceProtocol>(HA_SERVICE_PROTOCOL, this.address, {
      rpcTimeoutMs: timeoutMs,
      rpcTimeoutKey: key,
      connectRetries: CONNECT_RETRIES,
      connectRetriesOnTimeouts: conf.read(retries),
    });
  }

  healthMonitorProxy({ timeoutMs, key }: CallLimit): Remote<HAServiceProtocol> {
    const address = this.healthMonitorAddress ?? this.address;
    return this.context.rpc.proxy<HAServiceProtocol>(HA_SERVICE_PROTOCOL, address, {
      rpcTimeoutMs: timeoutMs,
      rpcTimeoutKey: key,
      connectRetries: this.context.conf.read(
        commonKeys['ha.health-monitor.rpc.connect.max.retries'],
      ),
    });
  }

  zkfcProxy({ timeoutMs, key }: CallLimit): Remote<ZKFCProtocol> {
    return this.context.rpc.proxy<ZKFCProtocol>(ZKFC_PROTOCOL, this.zkfcAddress, {
      rpcTimeoutMs: timeoutMs,
      rpcTimeoutKey: key,
      connectRetries: CONNECT_RETRIES,
    });
  }

  /** Parameters for fencing scripts: name without `target_` -> value. */
  fencingParameters(): Map<string, string> {
    const { host, port } = this.address;
    return new Map([
      ['address', this.addressText],
      ['host', host],
      ['port', String(port)],
    ]);
  }

  /** `m1/192.168.0.2:9000` */
  protected get addressText(): string {
    return socketAddressText(this.context.sys, this.address);
  }
}

export function sameAddress(a: HAServiceTarget, b: HAServiceTarget): boolean {
  return a.address.host === b.address.host && a.address.port === b.address.port;
}
