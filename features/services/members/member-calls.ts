/**
 * Reports the calls that an isolated disk holds to the stand-ins of their processes. The simulated host counts them,
 * fires its faults, and then releases them.
 */

import { type ClusterPlan, hostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { HeldCall } from '../../../core/simulator/host/outside/real-calls.ts';
import type { CallCommand } from '../../../core/simulator/host/outside/real-disk.ts';
import type { RealTimeClock } from '../../live/real-time-clock.ts';
import { standInInput } from '../../live/recording/recording.ts';
import type { IsolatedDisks } from '../../machine/disk/isolated-disks.ts';
import type { ProcessNetwork } from './connections/process-network.ts';
import type { ProcessPacer } from './pace.ts';
import type { ProcessTable } from './process-table.ts';

interface CallContext {
  readonly cluster: ClusterPlan;
  readonly clock: RealTimeClock;
  readonly pace: ProcessPacer;
  readonly table: ProcessTable;
  readonly network: ProcessNetwork;
}

export class MemberCalls {
  constructor(
    private readonly mounts: IsolatedDisks,
    private readonly context: CallContext,
  ) {
    mounts.onHeldCall = (host, call, threadId) => this.report(host, call, threadId);
  }

  onCommand(host: string, command: CallCommand): void {
    if (command.verb === 'release') this.mounts.release(host, command.number);
    // The next step may start the process, whose first call must not be missed.
    else this.context.pace.holdFor(async () => void (await this.mounts.perform(host, command)));
  }

  private report(host: string, call: HeldCall, threadId: number): void {
    const { cluster, clock, table, network } = this.context;
    const id = network.keeperOf(host)?.processIdOf(threadId);
    const caller = id === undefined ? undefined : table.withId(id);
    // It may also be a poll, a healthcheck, or a process of another host that shares a volume.
    if (caller?.host !== host) return this.mounts.release(host, call.number);

    const { name, pid } = caller;
    clock.push(standInInput(hostPlan(cluster, host).index, name, { kind: 'called', call, pid }));
  }
}
