/** The interface between a failover controller and the service that it controls. */

import { JavaException } from '../../../../core/stdlib/java/index.ts';
import type { NetAddress, RpcCall } from '../../ipc/types.ts';
import type { HAServiceTarget } from '../ha-service-target.ts';
import type { Health } from '../health-monitor.ts';

export const ZKFC_LOG = 'ha.ZKFailoverController';

export interface ControlledService {
  readonly target: HAServiceTarget;
  /** The other services of the same election. */
  rivals(): readonly HAServiceTarget[];
  /** The name of the election's znode under the parent znode. For HDFS, the nameservice id. */
  readonly scope: string;
  readonly keySuffixes: readonly string[];
  /** Where the controller listens. */
  readonly bind: NetAddress;
  /** The data that identifies the service in the lock and breadcrumb znodes. */
  readonly name: Uint8Array;
  /** Resolves znode data to a service. @throws JavaException if the data is invalid or contradicts the configuration */
  named(name: Uint8Array): HAServiceTarget;
  /** @throws JavaException if the caller may not use the controller's RPC calls */
  admit(call: RpcCall): void;
  /** Called when the service's health changes. The controller awaits the returned promise. */
  healthChanged(health: Health): Promise<void>;
}

export function runtimeException(message: string): JavaException {
  return new JavaException('java.lang.RuntimeException', message);
}
