/** The balancer, which evens out the number of regions per server. It treats `hbase:meta` like any other region. */

import type { ServerName } from '../protocols/regions.ts';
import type { RegionNode } from './assignment/region-states.ts';
import type { MasterContext } from './context.ts';
import type { ProcedureExecutor } from './procedure-executor.ts';
import { regionTransition } from './procedures/transit-region.ts';

interface BalancerContext extends MasterContext {
  readonly executor: ProcedureExecutor;
}

interface Move {
  readonly node: RegionNode;
  readonly to: ServerName;
}

export class Balancer {
  constructor(private readonly master: BalancerContext) {}

  /** @returns false if the balancer is switched off, or regions are in transition */
  async balance(force = false): Promise<boolean> {
    const { assignment, executor, switches, server } = this.master;
    const isMoving = assignment.states.inTransition().length > 0;
    if (!switches.isOn('balancer') || (isMoving && !force)) return false;
    const moves = this.plan();
    for (const { node, to } of moves) await executor.submit(regionTransition(node, 'MOVE', to));
    server.log.info('master.HMaster', `Balancer is going to move ${moves.length} regions`);
    return true;
  }

  /** Returns the region moves to make: none unless a server deviates from the mean by over `hbase.regions.slop`. */
  private plan(): readonly Move[] {
    const { assignment, servers, server } = this.master;
    const counts = servers
      .destinations()
      .map((name) => ({ name, regions: [...assignment.states.on(name)] }))
      .sort((a, b) => b.regions.length - a.regions.length);
    const total = counts.reduce((sum, { regions }) => sum + regions.length, 0);
    const average = total / counts.length;
    const slop = server.read('hbase.regions.slop');
    const [most, least] = [counts[0], counts.at(-1)];
    const ceiling = Math.max(Math.ceil(average), Math.ceil(average * (1 + slop)));
    const floor = Math.min(Math.floor(average), Math.floor(average * (1 - slop)));
    if (!most || !least) return [];
    if (most.regions.length <= ceiling && least.regions.length >= floor) return [];
    const moves: Move[] = [];
    let to = counts.length - 1;
    for (const { regions } of counts) {
      while (regions.length > Math.ceil(average)) {
        while (to > 0 && (counts[to]?.regions.length ?? 0) >= Math.floor(average)) to -= 1;
        const target = counts[to];
        const node = regions.pop();
        if (!target || !node || to === 0) return moves;
        target.regions.push(node);
        moves.push({ node, to: target.name });
      }
    }
    return moves;
  }
}
