/** Everything that the servers of a NameNode process use. */

import type { RpcServer } from '../../../hadoop-common/api.ts';
import type { HAContext } from '../ha/ha-context.ts';
import type { Namesystem } from '../namesystem/namesystem.ts';
import type { NameNodeCore } from './core.ts';

export interface NameNodeParts {
  readonly core: NameNodeCore;
  readonly context: HAContext;
  readonly namesystem: Namesystem;
  /** The client RPC server, and the optional service RPC server for DataNodes and ZKFCs. */
  readonly rpcServers: RpcServer[];
  /** Wall-clock time. */
  readonly startedMs: number;
}
