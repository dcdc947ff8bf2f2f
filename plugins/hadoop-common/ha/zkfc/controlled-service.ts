/** The interface between a failover controller and the service that it controls. */

import { JavaException } from '../../../../core/java/index.ts';
import type { NetAddress, RpcCall } from '../../ipc/types.ts';
import type { HAServiceTarget } from '../ha-service-target.ts';
import type { Health } from '../health-monitor.ts';

export const ZKFC_LOG = 'ha.ZKFailoverController';

export interface ControlledService {
  readonly target: HAServiceTarget;
  /** The other services of the same election. */
  rivals(): readonly HAServiceTarget[];
  /** The znode of the election below the parent znode: the nameservice. */
  readonly scope: string;
  readonly keySuffixes: readonly string[];
  /** Where the controller listens. */
  readonly bind: NetAddress;
  /** How the service is named in the lock and the breadcrumb. */
  readonly name: Uint8Array;
  /** @throws JavaException for a name that is invalid, or that the configuration contradicts */
  named(name: Uint8Array): HAServiceTarget;
  /** @throws JavaException if the caller may not use the controller's RPC calls */
  admit(call: RpcCall): void;
  /** Called when the health changes. The controller waits for it. */
  healthChanged(health: Health): Promise<void>;
}

export function runtimeException(message: string): JavaException {
  return new JavaException('java.lang.RuntimeException', message);
}
