/** Runs hosts on the real software, behind the same `Executor` interface as simulated hosts. */

import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { DaemonErrors } from '../../../core/result/result.ts';
import { buildHostImage } from '../../../core/runner/machines.ts';
import type {
  Executor,
  WindowRequest,
  WindowResult,
} from '../../../core/simulator/kernel/executor.ts';
import { unitFiles } from '../../../core/timeline/actions/systemd-units.ts';
import { takeWindowResult } from '../../../core/workers/outside-executor.ts';
import { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';
import { copyLogs } from '../../machine/tools/kept-logs.ts';
import { DaemonStates } from './daemons.ts';
import { HostDisks } from './host-disks.ts';
import { buildRealImage } from './image.ts';
import { RealHost, type RealRunContext } from './real-host.ts';
import type { WallClock } from './wall-clock.ts';

const POLL_INTERVAL_MS = 50;

export interface RealHostsOptions
  extends Pick<RealRunContext, 'spec' | 'plugins' | 'mounts' | 'equipment'> {
  readonly registry: Registry;
  readonly clock: WallClock;
  readonly slackMs: number;
  /** The folder that gets the logs of all hosts when the run ends. */
  readonly logs: string | undefined;
}

export class RealExecutor implements Executor {
  /** Known when the run has stopped. */
  errors: readonly DaemonErrors[] = [];
  /** Set by `start`, if the cluster has isolated disks. */
  isolatedDisks: HostDisks | undefined;
  private hosts: readonly RealHost[] = [];
  private isolation: IsolatedNetwork | undefined;
  /** The latest command, and its wait for starting daemons. */
  private lastCommand = { text: '', daemonsUp: Promise.resolve() };

  constructor(private readonly options: RealHostsOptions) {}

  /** @throws QuorateError real/no-isolation, real/host-lost */
  async start(): Promise<readonly WindowResult[]> {
    const { spec, registry, plugins, clock } = this.options;
    const isolation = await IsolatedNetwork.open();
    this.isolation = isolation;
    if (spec.cluster.disk.isolated) this.isolatedDisks = await HostDisks.open(spec, isolation);

    const roles = new Map(plugins.flatMap((real) => Object.entries(real.roles ?? {})));
    let rank = 0;
    const context = {
      ...this.options,
      isolation,
      isolatedDisks: this.isolatedDisks,
      wake: (lane: number) => clock.wake(lane),
      nowMs: () => Math.round(clock.now() / 1_000),
      untilCommandMayRun: (text: string) => this.untilDaemonsUp(text),
    };

    const { hosts: plans, systemd } = spec.cluster;
    this.hosts = plans.map(
      (plan) => new RealHost(plan, new DaemonStates(roles, () => ++rank), context),
    );

    const boots = plans.map(async (plan, at) => {
      const trees = buildHostImage(spec, plan, registry);
      const units = systemd ? unitFiles(systemd, plan, registry, trees) : {};
      const image = buildRealImage([...trees, units], plugins);
      await this.hosts[at]!.powerOn(image).catch(({ message }: Error) => {
        throw new QuorateError('real/host-lost', { host: plan.name, why: message });
      });
    });
    await Promise.all(boots);
    // As in the simulation, the files of the image are on the disk.
    await this.isolatedDisks?.mounts.settleAll();
    return this.hosts.map(({ lane }) => takeWindowResult(lane));
  }

  window(requests: readonly WindowRequest[]): Promise<readonly WindowResult[]> {
    return Promise.all(
      requests.map(async ({ lane: index, end, inbox }) => {
        // Lane 0 is the timeline, so the hosts' lanes start at 1.
        const { lane } = this.hosts[index - 1]!;
        for (const message of inbox) lane.deliver(message);
        await lane.run(end);
        return takeWindowResult(lane);
      }),
    );
  }

  async stop(): Promise<void> {
    const { hosts, isolation, isolatedDisks } = this;
    const { logs } = this.options;
    this.hosts = [];
    await isolatedDisks?.mounts.haltAll();
    await Promise.all(hosts.map((host) => host.kill()));
    this.errors = [...this.errors, ...hosts.flatMap(({ errors }) => errors)];
    try {
      if (logs === undefined || !isolation) return;
      for (const { name } of hosts.map(({ lane }) => lane))
        copyLogs(isolation.seenFromOutside(isolation.rootOf(name)), join(logs, name));
    } finally {
      await isolatedDisks?.mounts.close();
      await isolation?.close();
    }
  }

  /**
   * Delays a command until starting daemons are up, since scenarios assume a daemon is up when its start script exits.
   * Consecutive identical commands, as from one step on several hosts, share a single wait.
   */
  private untilDaemonsUp(text: string): Promise<void> {
    if (text !== this.lastCommand.text) this.lastCommand = { text, daemonsUp: this.allUp() };
    return this.lastCommand.daemonsUp;
  }

  private async allUp(): Promise<void> {
    const { slackMs } = this.options;
    while (this.hosts.some(({ daemons }) => daemons.isStarting(slackMs))) {
      await setTimeout(POLL_INTERVAL_MS);
    }
  }
}
