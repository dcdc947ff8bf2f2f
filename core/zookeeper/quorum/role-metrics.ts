/** Metrics for the time spent electing, synchronizing and unavailable, by the monotonic clock. */

import type { System } from '../../simulator/host/system.ts';
import type { PeerState } from '../election/vote.ts';
import type { ServerMetrics } from '../metrics/server-metrics.ts';

export class RoleMetrics {
  /** When the election began, or 0 outside one. As in ZooKeeper 3.8, a skipped election is then timed from 0. */
  private lookingSinceMs = 0;
  private unavailableSinceMs: number | undefined;
  private syncingSinceMs = 0;

  constructor(
    private readonly sys: System,
    private readonly metrics: ServerMetrics,
  ) {}

  electionStarted(): void {
    this.metrics.looking_count.add();
    this.unavailable();
    if (this.lookingSinceMs === 0) this.lookingSinceMs = this.sys.clock.monotonic();
  }

  /** Records the election time, except on observers. */
  leaderFound(isObserver: boolean): void {
    this.unavailable();
    if (isObserver) return;
    this.metrics.election_time.add(this.sys.clock.monotonic() - this.lookingSinceMs);
    this.lookingSinceMs = 0;
  }

  syncStarted(): void {
    this.syncingSinceMs = this.sys.clock.monotonic();
  }

  servingStarted(state: PeerState): void {
    const { unavailableSinceMs, metrics } = this;
    const nowMs = this.sys.clock.monotonic();
    if (state === 'FOLLOWING') metrics.follower_sync_time.add(nowMs - this.syncingSinceMs);
    if (state === 'OBSERVING') metrics.observer_sync_time.add(nowMs - this.syncingSinceMs);
    if (unavailableSinceMs === undefined) return;
    this.unavailableSinceMs = undefined;
    metrics.unavailable_time.add(nowMs - unavailableSinceMs);
    if (state === 'LEADING') metrics.leader_unavailable_time.add(nowMs - unavailableSinceMs);
  }

  private unavailable(): void {
    this.unavailableSinceMs ??= this.sys.clock.monotonic();
  }
}
