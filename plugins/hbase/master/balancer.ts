/** The balancer, which evens out the number of regions per server. It treats `hbase:meta` like any other region. */

import type { Lock } from '../../../core/plugin/index.ts';
import { withLock } from '../../hadoop-common/api.ts';
import { CAVEATS } from '../caveats.ts';
import { META_TABLE } from '../protocols/names.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { RegionNode } from './assignment/region-states.ts';
import { imbalanceCost, imbalanceOf, mayNeedBalance, planMoves } from './balance-plan.ts';
import type { MasterContext } from './context.ts';
import type { ProcedureExecutor } from './procedure-executor.ts';
import { regionTransition } from './procedures/transit-region.ts';

const LOG = 'balancer.StochasticLoadBalancer';
const MASTER_LOG = 'master.HMaster';
const POLL_MS = 100;

interface BalancerContext extends MasterContext {
  readonly executor: ProcedureExecutor;
}

interface Move {
  readonly node: RegionNode;
  readonly from: ServerName | undefined;
  readonly to: ServerName;
}

export class Balancer {
  private readonly running: Lock;

  constructor(private readonly master: BalancerContext) {
    this.running = master.server.sys.lock('balancer');
  }

  /** Resolves after the last move. @returns false if the balancer is switched off or has to wait */
  async balance(force = false): Promise<boolean> {
    if (!this.master.switches.isOn('balancer')) return false;
    return withLock(this.running, async () => {
      if (this.mustWait(force)) return false;
      const moves = this.plan();
      if (moves.length > 0) await this.execute(moves);
      return true;
    });
  }

  /** `force` overrides regions in transition, but neither `hbase:meta` nor the recovery of a dead server. */
  private mustWait(force: boolean): boolean {
    const { assignment, executor } = this.master;
    return (
      assignment.states
        .inTransition()
        .some(({ info }) => !force || info.tableName === META_TABLE) ||
      executor.runs('ServerCrashProcedure')
    );
  }

  private plan(): readonly Move[] {
    const { assignment, servers, server } = this.master;
    const loads = servers
      .inService()
      .map((name) => ({ name, regions: assignment.states.on(name) }));
    const counts = loads.map(({ regions }) => regions.length);
    const imbalance = imbalanceOf(counts, server.read('hbase.regions.slop'));

    const minCost = server.read('hbase.master.balancer.stochastic.minCostNeedBalance');
    const cost = imbalanceCost(loads);
    if (!imbalance && cost < minCost) {
      if (mayNeedBalance(cost, minCost)) server.sys.caveat(CAVEATS.balancerCosts);
      const text = `Cluster wide - skipping load balancing because weighted average imbalance=${cost} <= threshold(${minCost}).`;
      server.log.info(LOG, text);
      return [];
    }

    const why = imbalance && `Running balancer because cluster has ${imbalance} server(s).`;
    server.log.info(LOG, why ?? 'Cluster wide - Calculating plan.');
    server.sys.caveat(CAVEATS.balancerChoice);
    return [...planMoves(loads)].map(([node, to]) => ({ node, from: node.server, to }));
  }

  /** `executeRegionPlansWithThrottling`: a move waits for the one before it, but only for its share of the period. */
  private async execute(moves: readonly Move[]): Promise<void> {
    const { executor, server } = this.master;
    const { clock } = server.sys;
    const startMs = clock.monotonic();
    const shareMs = Math.floor(server.read('hbase.balancer.period') / moves.length);
    const text = `Balancer plans size is ${moves.length}, the balance interval is ${shareMs} ms`;
    server.log.info(MASTER_LOG, text);

    for (const [at, { node, from, to }] of moves.entries()) {
      if (server.isStopping) return;
      const route = `hri=${node.info.encodedName}, source=${from}, destination=${to}`;
      server.log.info(MASTER_LOG, `balance ${route}`);
      // The region may have moved, split or lost its server since the plan was made.
      if (node.server !== from || node.state !== 'OPEN' || node.procedure !== undefined) continue;
      await executor.submit(regionTransition(node, 'MOVE', to));
      await this.awaitTransitions(startMs + (at + 1) * shareMs);
    }
  }

  /** `balanceThrottling` */
  private async awaitTransitions(untilMs: number): Promise<void> {
    const { assignment, server } = this.master;
    do await server.sys.sleep(POLL_MS);
    while (server.sys.clock.monotonic() < untilMs && assignment.states.inTransition().length > 0);
  }
}
