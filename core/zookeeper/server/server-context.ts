/** The dependencies that all server roles share. */

import type { System } from '../../simulator/host/system.ts';
import type { ServerMetrics } from '../metrics/server-metrics.ts';
import type { QuorumVerifier } from '../quorum-verifier.ts';
import type { Database } from '../storage/database.ts';
import type { QuorumConfig, ServerSpec } from '../zoo-cfg/quorum-config.ts';
import type { ConnectedClient } from './connected-client.ts';
import type { Logger } from './logger.ts';
import type { ServerStats } from './server-stats.ts';

/** The state that a server process keeps across role changes, such as from follower to leader. */
export interface ServerContext {
  readonly sys: System;
  readonly config: QuorumConfig;
  readonly db: Database;
  readonly clients: ClientRegistry;
  readonly logger: Logger;
  readonly metrics: ServerMetrics;
  /** Undefined for a standalone server. */
  readonly membership?: MembershipView;
}

/** The server's view of its client connections. */
export interface ClientRegistry {
  readonly stats: ServerStats;
  /** Registers a connection whose session was created or resumed. */
  register(client: ConnectedClient): void;
  isConnected(session: bigint): boolean;
  /** @returns whether the session was connected here */
  closeSession(session: bigint): boolean;
}

export interface MembershipView {
  /** The committed membership. */
  readonly current: QuorumVerifier;
  /** The last proposed membership. */
  readonly lastSeen: QuorumVerifier;
  readonly self: ServerSpec | undefined;
}
