/** Where the real processes of a run live, and how they exchange connections with the simulated hosts. */

import type { ServedRunApi } from '../../../../core/runner/modes/served-controller.ts';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import type { StartRequest } from '../../../../core/simulator/host/outside/stand-ins.ts';
import type { Gateway } from '../../../live/gateway/gateway.ts';
import type { IsolatedDisks } from '../../../machine/disk/isolated-disks.ts';
import type { KeeperLink } from '../../../machine/keeper/link.ts';
import type { Keepers } from '../keepers.ts';
import type { ProcessPacer } from '../pace.ts';
import type { ProcessTable, StartedProcess } from '../process-table.ts';

export interface ProcessNetwork {
  /** Contains the scratch and data directories of the run. */
  readonly directory: string;
  /** How many packets a `delay` has dropped instead of delaying them. */
  readonly delayDrops: number;
  /** Undefined if the host has lost its keeper together with its power. */
  keeperOf(host: string): KeeperLink | undefined;
  /** Lets a new member reach the simulated servers, and returns its connect string. */
  connectToServers(member: StartRequest, servers: ServedRunApi['ports']): Promise<string>;
  /** Forwards the simulated connections that a member gets at `port` to its real port. */
  expose(member: StartRequest, port: number, realPort: number): void;
  /** A container of a Compose project has its names from now on, until this process ends. */
  addContainer(main: StartedProcess): void;
  /** Resolves when no process is left. Their files stay. */
  stop(): Promise<void>;
  /** Like `stop`, and removes the files that it owns. */
  close(): Promise<void>;
}

export interface NetworkContext {
  readonly cluster: ClusterModel;
  readonly gateway: Gateway;
  readonly pace: ProcessPacer;
  readonly table: ProcessTable;
  readonly keepers: Keepers;
  /** Undefined unless the cluster has isolated disks. The keepers must then run in their mount namespace. */
  readonly disks: IsolatedDisks | undefined;
  /** The host whose keeper relays published ports. */
  readonly relayHost: string | undefined;
}
