/**
 * The restart policies of members that run from an image. Unlike those of simulated daemons, they act during the setup
 * too, start a member when its host boots, and cover every exit that no step has asked for.
 */

import type { HostPlan } from '../../plugin/cluster-plan.ts';
import { imagePrograms } from '../../scenario/real-members.ts';
import type { LateEvent } from '../../simulator/host/control/late-event.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { hostOfLane } from '../../simulator/kernel/host-lanes.ts';
import type { RecordOf, TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunContext } from '../run-context.ts';
import { ContainerRestarts, restartPolicyOf } from './container-restarts.ts';

export interface MemberStarter {
  /** Whether a step has stopped the member, or its host is shutting down. */
  isStoppedOnPurpose(host: HostPlan, role: string): boolean;
  startAt(timeUs: number, host: HostPlan, role: string, isStillDue?: () => boolean): void;
}

interface Container {
  readonly host: HostPlan;
  readonly role: string;
  readonly pid: number;
  readonly restarts: ContainerRestarts;
  /** The status of the exit after which its policy is now starting it. */
  restartedAfter?: number;
}

export class MemberRestarts {
  private readonly containers = new Set<Container>();

  constructor(
    private readonly context: RunContext,
    private readonly starter: MemberStarter,
  ) {}

  watch(): void {
    const { timeline, scenario } = this.context;
    if (imagePrograms(scenario.cluster).length === 0) return;

    timeline.on(EVENT_KIND.started, (record) => this.onStart(record));
    timeline.on(EVENT_KIND.exited, (record) => this.onExit(record));
    timeline.on(EVENT_KIND.booted, (record) => this.onBoot(record));
  }

  hasPolicy(host: string, role: string): boolean {
    return this.find(host, role) !== undefined;
  }

  /** Whether a policy will start the member again after it has exited with this status. */
  covers(host: string, role: string, status: number): boolean {
    return this.find(host, role)?.restarts.covers(status) ?? false;
  }

  private onStart(record: RecordOf<'process/started'>): void {
    const { scenario, view } = this.context;
    const { cluster } = scenario;
    const host = hostOfLane(cluster.hosts, record.lane);
    const role = record.data.program;
    if (!host?.roles.includes(role) || !imagePrograms(cluster).some(({ name }) => name === role))
      return;

    const policy = restartPolicyOf(cluster.restartPolicies, host.name, role);
    const isClient = view.running(role, host.name).some(({ pid }) => pid !== record.pid);
    if (!policy || isClient) return;

    const earlier = this.find(host.name, role);
    const status = earlier?.restartedAfter;
    if (earlier) this.containers.delete(earlier);
    if (status !== undefined) this.announce('process/restarted', earlier!, status);

    // As after `docker start`, any other start resets the count and the back-off.
    const restarts = status === undefined ? new ContainerRestarts(policy) : earlier!.restarts;
    this.containers.add({ host, role, pid: record.pid, restarts });
  }

  private onExit({ lane, pid, data }: RecordOf<'process/exited'>): void {
    const { timeline, view } = this.context;
    const container = this.find(view.hostOf(lane), data.program);
    if (container?.pid !== pid || data.signal === 'POWER') return;

    const { host, role, restarts } = container;
    if (this.starter.isStoppedOnPurpose(host, role)) return;

    const status = Number(data.code);
    if (!restarts.covers(status)) {
      if (status !== 0) this.announce('process/given-up', container, status);
      return;
    }

    this.starter.startAt(restarts.nextStartUs(timeline.now), host, role, () => {
      container.restartedAfter = status;
      return this.containers.has(container);
    });
  }

  private onBoot({ lane }: TraceRecord): void {
    const { timeline, view } = this.context;
    for (const { host, role } of this.containers) {
      if (host.name === view.hostOf(lane) && !this.starter.isStoppedOnPurpose(host, role))
        this.starter.startAt(timeline.now, host, role);
    }
  }

  private announce(
    kind: LateEvent['kind'],
    { host, role: program, pid }: Container,
    status: number,
  ): void {
    const event = { kind, data: { program, status }, pid, program };
    this.context.timeline.deliver(host.name, { verb: 'emit', event });
  }

  private find(hostName: string, roleName: string): Container | undefined {
    return this.containers
      .values()
      .find(({ host, role }) => host.name === hostName && role === roleName);
  }
}
