/** Tells whether the cluster may still be on its way to a failure that takes minutes to show. */

import { unique } from '../../../base/util/lists.ts';
import type { HostPlan, ProcessView } from '../../../plugin/declarations/define.ts';
import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../../simulator/kernel/trace.ts';
import { endedBySignal } from '../action-log.ts';
import type { WatchContext } from './watch-context.ts';
import { LONG_WATCH_US } from './watchable-checks.ts';

/** The faults and the daemons that were down at one moment. */
export interface Outage {
  isOver(): boolean;
}

interface Daemon {
  readonly host: HostPlan;
  readonly role: string;
}

export class PendingHarm {
  /** When a step last did damage that no fault or daemon shows: it changed a daemon's data, or killed a client. */
  hiddenDamageUs = Number.NEGATIVE_INFINITY;
  /** When a daemon last exited without a signal. */
  crashUs = Number.NEGATIVE_INFINITY;
  /** By lane: the time of the hidden damage after which no daemon has started there. */
  private readonly unrepaired = new Map<number, number>();
  /** The session or lease of a killed client outlives it, whatever starts again. */
  private clientKilledUs = Number.NEGATIVE_INFINITY;
  /** The workloads and the Java programs that are no roles. */
  private readonly clientPrograms: Set<unknown>;

  constructor(private readonly context: WatchContext) {
    const { timeline, actions, registry } = context;
    this.clientPrograms = new Set(registry.workloads.keys());
    timeline.onDaemonDataChanged = (lane) => {
      if (actions.count > 0) this.addDamage(lane, timeline.now);
    };
    timeline.on(EVENT_KIND.started, (record) => {
      const { program, jvm } = record.data;
      if (jvm && !registry.roles.has(String(program))) this.clientPrograms.add(program);
      if (this.isOfDaemon(record)) this.unrepaired.delete(record.lane);
    });
    timeline.on(EVENT_KIND.stopped, (record) => this.onSignal(record));
    timeline.on(EVENT_KIND.exited, (record) => {
      if (endedBySignal(record)) this.onSignal(record);
      else if (this.isOfDaemon(record)) this.crashUs = timeline.now;
    });
  }

  get exists(): boolean {
    const { timeline, faultState, armed } = this.context;
    return (
      faultState.active.size + armed.size > 0 ||
      timeline.now - this.hiddenDamageUs < LONG_WATCH_US ||
      this.daemons.some((daemon) => this.isDown(daemon) || this.isStarting(daemon))
    );
  }

  /** Undefined if there is none that a step could end. Hidden damage counts from `beganUs` on. */
  currentOutage(beganUs: number): Outage | undefined {
    const { active } = this.context.faultState;
    const faults = [...active.keys()];
    const down = this.daemons.filter((daemon) => this.isDown(daemon));
    const damaged = [...this.unrepaired].filter(([, timeUs]) => timeUs >= beganUs);
    if (faults.length + down.length === 0 || this.clientKilledUs >= beganUs) return undefined;
    return {
      isOver: () =>
        !faults.some((id) => active.has(id)) &&
        !down.some((daemon) => this.isDown(daemon)) &&
        !damaged.some(([lane]) => this.unrepaired.has(lane)),
    };
  }

  private get daemons(): Daemon[] {
    return this.context.scenario.cluster.hosts.flatMap((host) =>
      unique(this.rolesOn(host)).map((role) => ({ host, role })),
    );
  }

  private rolesOn(host: HostPlan | undefined): readonly string[] {
    return host ? this.context.viewSources.members.daemonsOn(host) : [];
  }

  private isDown({ host, role }: Daemon): boolean {
    const running = this.context.view.running(role, host.name).filter(({ stopped }) => !stopped);
    return running.length < this.rolesOn(host).filter((one) => one === role).length;
  }

  private isStarting({ host, role }: Daemon): boolean {
    const { view, viewSources } = this.context;
    const { states = [], standing = {} } = viewSources.roles.get(role) ?? {};
    const isUnready = ({ state, published }: ProcessView) =>
      state === undefined
        ? states.length > 0
        : standing[state] === 'seeks' && state !== published.idleState;
    return view.running(role, host.name).some(isUnready);
  }

  private isOfDaemon(record: TraceRecord): boolean {
    const { scenario, view } = this.context;
    const program = String(record.data.program ?? view.event(record).process);
    return this.rolesOn(scenario.cluster.hosts[record.lane - 1]).includes(program);
  }

  private onSignal(record: TraceRecord): void {
    const { actions, scenario, timeline } = this.context;
    if (!actions.isActing || this.isOfDaemon(record)) return;
    const hasDaemons = this.rolesOn(scenario.cluster.hosts[record.lane - 1]).length > 0;
    const isClient = this.clientPrograms.has(record.data.program);
    if (isClient) this.clientKilledUs = timeline.now;
    if (record.data.signal === 'POWER' && hasDaemons && !isClient) return;
    // A shutdown kills its last processes after its daemons, and a check that saw those exit is not early.
    this.addDamage(record.lane, actions.beginAfter(actions.count - 1));
  }

  private addDamage(lane: number, timeUs: number): void {
    this.hiddenDamageUs = Math.max(this.hiddenDamageUs, timeUs);
    this.unrepaired.set(lane, this.hiddenDamageUs);
  }
}
