/** Restarts daemons that are down: for `heal`, and for clusters with `systemd` or `restart-policies`. */

import type { HostPlan } from '../../plugin/cluster-plan.ts';
import type { ProcessView } from '../../plugin/declarations/define.ts';
import type { BrokenDaemon } from '../../result/failure.ts';
import type { Systemd } from '../../scenario/cluster-model.ts';
import type { Step } from '../../scenario/model.ts';
import { GOALS_PATH } from '../../scenario/step-path.ts';
import { sortByDependencies, startCommand } from '../../scenario/validate/start-roles.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { annotateGap } from '../../simulator/host/records/gaps.ts';
import { hostOfLane } from '../../simulator/kernel/host-lanes.ts';
import type { RecordOf, TraceRecord } from '../../simulator/kernel/trace.ts';
import { TYPING_VERBS } from '../assertions/step-order.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { StepScope } from '../step-scope.ts';
import type { Members } from '../view/members.ts';
import type { ViewSources } from '../view/step-view.ts';
import { type Commands, PATIENCE_US, type TypedCommand, untilExitOrPrompt } from './commands.ts';
import { ContainerRestarts, restartPolicyOf } from './container-restarts.ts';
import { MemberRestarts } from './member-restarts.ts';
import type { Shutdowns } from './shutdowns.ts';
import { hasUnit } from './systemd-units.ts';

export const SUPERVISOR_TERMINAL = 'init';
/** The kind of event that `systemctl` emits. */
const UNIT_CONTROLLED = 'linux/unit-controlled';
/** Microseconds to wait after a start command, which may return before its daemon is visible. */
const START_DELAY_US = 50_000;
/** The signals and exit codes that systemd does not count as a failure; 143 is a JVM after SIGTERM. */
const CLEAN_EXITS: readonly unknown[] = ['TERM', 'INT', 'HUP', 0, 143];

/** SIGTERM stands for an operator who stops the container, which no policy undoes. A JVM then exits with 143. */
const CONTAINER_STOPS: readonly unknown[] = ['TERM', 143, 'POWER'];

/** The start command that has not ended in time, if there is one. */
export type HungStart = TypedCommand | undefined;

interface RestartRule {
  /** Microseconds between a daemon's exit and its restart. */
  readonly after: number;
  /** The supervisor gives up after this many starts within `window` microseconds. */
  readonly maxStarts: number;
  readonly window: number;
}

interface PendingStart {
  readonly host: HostPlan;
  isWanted(role: string): boolean;
}

/** systemd's defaults for `StartLimitBurst` and `StartLimitIntervalSec`. */
const START_LIMIT = { maxStarts: 5, window: 10_000_000 };
const AFTER_HEALING: RestartRule = {
  after: 5_000_000,
  maxStarts: 5,
  window: Number.POSITIVE_INFINITY,
};

/** Identifies a daemon, and its unit or container: `m1 NameNode`. */
function daemonKey(host: Pick<HostPlan, 'name'> | undefined, role: string): string {
  return `${host?.name} ${role}`;
}

export class Supervisor implements RunObserver {
  /** Host -> the tail of its queue of start commands. */
  private readonly startQueues = new Map<string, Promise<unknown>>();
  /** `daemonKey` -> the times of its restarts. */
  private readonly restartTimesUs = new Map<string, readonly number[]>();
  /** The units, by `daemonKey`, that `systemctl` or a fault has stopped or is restarting. */
  private readonly stoppedUnits = new Map<string, 'stopped' | 'restarting'>();
  /** Unit -> whether it starts at boot, if `systemctl` has changed that. */
  private readonly enabledAtBoot = new Map<string, boolean>();
  /** By `daemonKey`. */
  private readonly containers = new Map<string, ContainerRestarts>();
  /** The starts that are scheduled, queued or running. */
  private readonly pendingStarts = new Set<PendingStart>();
  /** Whether daemons that exit are restarted by the rule `AFTER_HEALING`. Set by `keepRunning`. */
  private isHealing = false;
  private systemd: Systemd | undefined;
  readonly memberRestarts: MemberRestarts;

  constructor(
    private readonly context: RunContext & {
      readonly commands: Commands;
      readonly shutdowns: Shutdowns;
      readonly viewSources: ViewSources;
    },
  ) {
    this.memberRestarts = new MemberRestarts(context, {
      isStoppedOnPurpose: (host, role) =>
        this.stoppedUnits.has(daemonKey(host, role)) || context.shutdowns.isGoingDown(host.name),
      startAt: (...start) => this.startAt(...start),
    });
  }

  /** Starts supervising. Called once the cluster has started, so that nothing is restarted during the setup. */
  begin(): void {
    const { timeline, scenario, mode } = this.context;
    this.systemd = scenario.cluster.systemd;

    if (mode.appliesRestartTimes) this.applyRestartTimes();
    timeline.on(EVENT_KIND.exited, (record) => this.onExited(record));
    this.members.onReturn = (host, role) => {
      if (this.isHealing) void this.start(host, (name) => name === role);
    };
    if (this.systemd) this.watchUnits();
  }

  /** Tells every host how long its daemons take to start from now on. */
  private applyRestartTimes(): void {
    const { timeline, scenario } = this.context;
    for (const [program, time] of Object.entries(scenario.cluster.restartTimes ?? {})) {
      for (const { name } of scenario.cluster.hosts)
        timeline.send(name, { verb: 'startup', program, ...time });
    }
  }

  /** Tracks which systemd units are stopped or enabled, and starts the enabled ones at boot. */
  private watchUnits(): void {
    const { timeline } = this.context;
    timeline.on(UNIT_CONTROLLED, (record) => this.onUnitControlled(record));
    timeline.on(EVENT_KIND.started, (record) => {
      // A daemon that is started by hand runs outside its stopped unit, so nothing would restart it.
      const key = daemonKey(this.hostOf(record), record.data.program);
      if (this.stoppedUnits.get(key) === 'restarting') this.stoppedUnits.delete(key);
    });
    timeline.on(EVENT_KIND.booted, (record) => {
      const host = this.hostOf(record);
      if (!host) return;
      const isEnabled = (role: string) => this.startsAtBoot(host, role);
      if (host.roles.some(isEnabled)) void this.start(host, isEnabled);
    });
  }

  /** When a daemon that is down will start without a further step. Undefined if it will not. */
  nextStartOf(host: HostPlan, role: string): BrokenDaemon['nextStart'] {
    if (!this.isUp(host)) return this.startsAtBoot(host, role) ? 'at-boot' : undefined;
    const isPending = [...this.pendingStarts].some(
      (start) => start.host.name === host.name && start.isWanted(role),
    );
    return isPending ? 'pending' : undefined;
  }

  private startsAtBoot(host: HostPlan, role: string): boolean {
    if (!hasUnit(this.systemd, host, role)) return false;
    return this.enabledAtBoot.get(daemonKey(host, role)) ?? this.systemd!.enabled;
  }

  private onUnitControlled(record: TraceRecord): void {
    const { role, action } = record.data;
    const key = daemonKey(this.hostOf(record), String(role));
    if (action === 'enable' || action === 'disable')
      this.enabledAtBoot.set(key, action === 'enable');
    else if (action === 'start') this.stoppedUnits.delete(key);
    else this.stoppedUnits.set(key, action === 'stop' ? 'stopped' : 'restarting');
  }

  /** Starts the daemons that are down, optionally limited to `roles`. Resolves when all start commands have exited. */
  async startAll(roles?: readonly string[]): Promise<HungStart> {
    const isWanted = (role: string) => roles?.includes(role) ?? true;
    const { hosts } = this.context.scenario.cluster;
    const starts = await Promise.all(
      hosts.map((host) =>
        this.start(host, (role) => isWanted(role) && this.isStartedByHeal(host, role)),
      ),
    );
    return starts.find(Boolean);
  }

  private get members(): Members {
    return this.context.viewSources.members;
  }

  /**
   * Whether `heal` starts this daemon. A decommissioned daemon stays down, unless its role rejoins by being started.
   */
  private isStartedByHeal(host: HostPlan, role: string): boolean {
    const membership = this.context.registry.roles.get(role)?.definition.membership;
    return membership?.returnsByStart === true || !this.members.hasLeft(host, role);
  }

  /** Keeps a daemon's unit from restarting it until it is started again, as `systemctl stop` does. */
  stopUnit({ host, program }: ProcessView): void {
    this.stoppedUnits.set(daemonKey({ name: host }, program), 'stopped');
  }

  /** Starts a daemon again that has exited. */
  startAgain({ host, program }: ProcessView): Promise<HungStart> {
    const { scenario } = this.context;
    return this.start(
      scenario.cluster.hosts.find(({ name }) => name === host)!,
      (role) => role === program,
    );
  }

  /**
   * Turns automatic restarts on or off. `heal: everything` turns them on, because a daemon may exit only later, on
   * finding that it was replaced. The next fault or command turns them off, since it may stop a daemon on purpose.
   */
  keepRunning(isOn: boolean): void {
    this.isHealing = isOn;
    if (isOn) this.restartTimesUs.clear();
  }

  onStepBegin({ verb }: Step, { path }: StepScope): void {
    const mayStopDaemon = verb === 'fault' || TYPING_VERBS.includes(verb);
    if (mayStopDaemon && path !== GOALS_PATH) this.keepRunning(false);
  }

  private onExited(record: RecordOf<'process/exited'>): void {
    const host = this.hostOf(record);
    const role = record.data.program;
    if (!host || !this.members.installedOn(host).includes(role)) return;
    if (this.context.shutdowns.isGoingDown(host.name)) return;
    if (this.memberRestarts.hasPolicy(host.name, role)) return;

    this.restartContainer(host, role, record);
    const rule = this.ruleFor(host, role, record);
    if (!rule) return;

    const { timeline } = this.context;
    const key = daemonKey(host, role);
    const recent = (this.restartTimesUs.get(key) ?? []).filter(
      (at) => timeline.now - at < rule.window,
    );
    if (recent.length >= rule.maxStarts) return;

    this.restartTimesUs.set(key, [...recent, timeline.now]);
    const isStillDue = () =>
      rule === AFTER_HEALING ? this.isHealing : !this.stoppedUnits.has(key);
    this.startAt(timeline.now + rule.after, host, role, isStillDue);
  }

  private startAt(timeUs: number, host: HostPlan, role: string, isStillDue = () => true): void {
    const pending = { host, isWanted: (name: string) => name === role };
    this.pendingStarts.add(pending);
    void this.context.timeline.sleepUntil(timeUs).then(() => {
      this.pendingStarts.delete(pending);
      if (isStillDue()) void this.start(host, pending.isWanted);
    });
  }

  private restartContainer(host: HostPlan, role: string, { data }: TraceRecord): void {
    const { timeline, scenario } = this.context;
    const policy = restartPolicyOf(scenario.cluster.restartPolicies, host.name, role);
    if (!policy) return;
    const restarts = this.containers.getOrInsertComputed(
      daemonKey(host, role),
      () => new ContainerRestarts(policy),
    );
    const exit = data.signal || data.code;
    if (restarts.covers(exit) && !CONTAINER_STOPS.includes(exit))
      this.startAt(restarts.nextStartUs(timeline.now), host, role);
  }

  /**
   * The rule that restarts a daemon after this exit: its systemd unit's if that applies, or else `AFTER_HEALING`. None
   * applies after a power loss. Container policies are separate (`restartContainer`).
   */
  private ruleFor(host: HostPlan, role: string, { data }: TraceRecord): RestartRule | undefined {
    const { systemd } = this;
    if (data.signal === 'POWER') return undefined;
    if (systemd && hasUnit(systemd, host, role) && !this.stoppedUnits.has(daemonKey(host, role))) {
      const hasFailed = !CLEAN_EXITS.includes(data.signal || data.code);
      if (systemd.restart === 'always' || (systemd.restart === 'on-failure' && hasFailed))
        return { ...START_LIMIT, after: systemd.after };
    }
    return this.isHealing && this.isStartedByHeal(host, role) ? AFTER_HEALING : undefined;
  }

  /**
   * Types the start commands of a host's wanted daemons, in dependency order. Calls for one host share a terminal, so
   * they queue. Whether a daemon is missing is tested only when its turn comes, so overlapping calls do not start it
   * twice. A command that hangs is returned, and the remaining daemons are skipped.
   */
  private start(host: HostPlan, isWanted = (_role: string) => true): Promise<HungStart> {
    const queue = this.startInOrder(host, isWanted, this.startQueues.get(host.name));
    this.startQueues.set(host.name, queue);

    const pending = { host, isWanted };
    this.pendingStarts.add(pending);
    void queue.then(() => this.pendingStarts.delete(pending));
    return queue;
  }

  private async startInOrder(
    host: HostPlan,
    isWanted: (role: string) => boolean,
    previousStart: Promise<unknown> | undefined,
  ): Promise<HungStart> {
    const { timeline, registry, view } = this.context;
    const plugins = sortByDependencies(registry.plugins);
    const roles = plugins.flatMap((plugin) => Object.entries(plugin.roles ?? {}));
    const installed = this.members.installedOn(host);
    await Promise.all([previousStart, timeline.sleepUntil(timeline.now)]);

    for (const [role, definition] of roles.filter(([name]) => isWanted(name))) {
      const instanceCount = installed.filter((candidate) => candidate === role).length;
      for (let instance = 0; instance < instanceCount; instance++) {
        if (!this.isUp(host) || view.running(role, host.name).length >= instanceCount) break;

        const line = startCommand(role, definition, { hosts: [host] });
        const command = this.typeStartCommand(host, role, line);
        const deadline = timeline.now + PATIENCE_US;
        if (!(await untilExitOrPrompt(timeline, command, deadline))) return command;

        await timeline.sleepUntil(timeline.now + START_DELAY_US);
      }
    }

    return undefined;
  }

  private typeStartCommand(host: HostPlan, role: string, line: string): TypedCommand {
    const { commands, timeline } = this.context;
    this.stoppedUnits.delete(daemonKey(host, role));
    const command = commands.type(host.name, line, SUPERVISOR_TERMINAL, { isGenerated: true });
    command.gaps.take((gap) => annotateGap(timeline.lane, role, gap));
    return command;
  }

  private isUp({ name }: HostPlan): boolean {
    const { view, shutdowns } = this.context;
    return view.isPowered(name) && !shutdowns.isGoingDown(name);
  }

  private hostOf({ lane }: TraceRecord): HostPlan | undefined {
    return hostOfLane(this.context.scenario.cluster.hosts, lane);
  }
}
