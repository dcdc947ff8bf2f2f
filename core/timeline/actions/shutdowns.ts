/**
 * Shuts hosts down in order, for `fault: reboot` and for commands such as `reboot`.
 *
 * The fault or command first holds the host in `faultState.poweredOff`. `shutDown` then stops its processes group by
 * group, writes back unsynced data, and cuts the power. The host boots when the last hold is released. A forced
 * shutdown skips stopping the processes.
 */

import { msg, render } from '../../base/errors/message.ts';
import type { ProcessView } from '../../plugin/declarations/define.ts';
import type { Span } from '../../plugin/values/source.ts';
import { type CaveatResult, STOP_ORDER } from '../../result/result.ts';
import { sortByDependencies } from '../../scenario/validate/start-roles.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { Signal } from '../../simulator/host/system.ts';
import type { RecordOf, TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { FaultState } from '../view/fault-state.ts';
import { type BoundNames, HIDDEN_PREFIX, type StepHandle } from '../view/names.ts';
import { untilExited } from './stopping.ts';

/** How long a host is off in a reboot, unless the fault has `for`. */
export const REBOOT_US = 60_000_000;
/** Lets the command that asked for the shutdown return, also through ssh. */
const RETURN_US = 100_000;
/** The kind of event that `reboot`, `shutdown` and their kin emit. */
export const SHUTDOWN_ASKED = 'linux/shutdown-asked';
const POWER_CUT_ASKED = 'linux/power-cut-asked';

type ShutdownContext = RunContext & {
  readonly faultState: FaultState;
  readonly names: BoundNames;
  readonly currentAt: Span;
};

/** A power failure that a fencing command has caused. */
interface CommandPowerCut {
  readonly host: string;
  readonly atUs: number;
  /** The place of the step during which it came. */
  readonly at: Span;
}

export class Shutdowns implements RunObserver {
  readonly powerCuts: CommandPowerCut[] = [];
  /** Host -> its shutdown, from the first signal until it is off. */
  private readonly running = new Map<string, Promise<void>>();
  /** Host -> the command whose time has not come yet, and the place of its step. */
  private readonly scheduled = new Map<string, { record: TraceRecord; at: Span }>();
  /** The shutdowns that commands have asked for at once. */
  private readonly immediate = new Set<Promise<void>>();
  /** Host -> how often it has lost power. */
  private readonly powerLossCounts = new Map<string, number>();
  private commandCount = 0;
  /** Host -> when a shutdown first had to assume a stop order there, because the host runs several systems. */
  private readonly orderedAtUs = new Map<string, number>();

  constructor(private readonly context: ShutdownContext) {
    const { timeline, view } = context;
    timeline.on(SHUTDOWN_ASKED, (record) => this.onShutdownAsked(view.hostOf(record.lane), record));
    timeline.on(POWER_CUT_ASKED, ({ data }) => this.cutPower(data.address));
    timeline.on(EVENT_KIND.poweredOff, ({ lane }) => {
      const host = view.hostOf(lane);
      this.scheduled.delete(host);
      this.powerLossCounts.set(host, (this.powerLossCounts.get(host) ?? 0) + 1);
    });
  }

  get caveats(): CaveatResult[] {
    const [firstUs] = this.orderedAtUs.values();
    if (firstUs === undefined) return [];
    const text = msg`[stop-order-assumed] A reboot stops each system before those it depends on. systemd stops units in parallel unless they are ordered.`;
    const place = {
      program: 'systemd',
      hosts: [...this.orderedAtUs.keys()],
      atMs: firstUs / 1_000,
    };
    return [render({ kind: 'not-modelled' as const, name: STOP_ORDER, text, ...place })];
  }

  isGoingDown(host: string): boolean {
    return this.running.has(host);
  }

  /** Resolves when the hosts that were told to go down now are off. Undefined if there are none. */
  untilCommandsDone(): Promise<unknown> | undefined {
    return this.immediate.size > 0 ? Promise.all(this.immediate) : undefined;
  }

  /** Resolves when the host is off. The host then boots at once, unless a fault still keeps it powered off. */
  shutDown(host: string, isForced = false): Promise<void> {
    const shutdown = this.running.get(host) ?? this.stopAndSwitchOff(host, isForced);
    this.running.set(host, shutdown);
    return shutdown;
  }

  afterFinalChecks(): void {
    const { mode, observe } = this.context;
    if (!mode.endsWithTimeline) return;

    for (const [host, { at }] of this.scheduled)
      observe(
        { kind: 'scheduled-shutdown', host, hasBegun: this.isGoingDown(host) },
        { title: 'shutdown', at },
      );
  }

  private onShutdownAsked(host: string, record: RecordOf<'linux/shutdown-asked'>): void {
    const delayUs = Number(record.data.ms) * 1_000;
    this.scheduled.delete(host);
    if (record.data.action === 'cancel') return;
    this.scheduled.set(host, { record, at: this.context.currentAt });
    const shutdown = this.shutDownAfterDelay(host, record, delayUs);
    if (delayUs > 0) return;
    this.immediate.add(shutdown);
    void shutdown.then(() => this.immediate.delete(shutdown));
  }

  private async shutDownAfterDelay(
    host: string,
    record: TraceRecord,
    delayUs: number,
  ): Promise<void> {
    const { timeline } = this.context;
    const isForced = record.data.force === true;
    await timeline.sleepUntil(timeline.now + delayUs + (isForced ? 0 : RETURN_US));
    // Meanwhile, the request may have been cancelled or replaced, or the host may have lost power.
    if (this.scheduled.get(host)?.record !== record) return;
    const switchOn = this.holdOff(host);
    await this.shutDown(host, isForced);
    if (record.data.action === 'reboot') timeline.lane.at(timeline.now + REBOOT_US, switchOn);
  }

  /** Unlike a shutdown, this loses unsynced data. */
  private cutPower(address: string): void {
    const { timeline, view, scenario, faultState } = this.context;
    const host = scenario.cluster.hosts.find(
      ({ name }) => faultState.addresses.current(scenario.cluster, name) === address,
    )?.name;
    if (host === undefined) return;
    // A host that is off already must stay off when its fault is healed.
    this.holdOff(host);
    if (!view.isPowered(host)) return;

    this.powerCuts.push({ host, atUs: timeline.now, at: this.context.currentAt });
    timeline.send(host, { verb: 'power', on: false });
  }

  /** Returns the function that switches the host on again. */
  private holdOff(host: string): () => void {
    const { timeline, faultState, names } = this.context;
    const id = `shutdown ${++this.commandCount}`;
    const handle: StepHandle = { endedAt: undefined };

    const switchOn = () => {
      if (handle.endedAt !== undefined || timeline.endedAt !== undefined) return;
      handle.endedAt = timeline.now;
      if (faultState.poweredOff.release(host, id)) timeline.send(host, { verb: 'power', on: true });
    };

    // Like a lasting fault, so that `heal: all` switches the host on.
    handle.heal = switchOn;
    names.setHandle(HIDDEN_PREFIX + id, handle);
    faultState.poweredOff.hold(host, id, true);
    return switchOn;
  }

  private async stopAndSwitchOff(host: string, isForced: boolean): Promise<void> {
    const { timeline, view, faultState } = this.context;
    const { cause } = timeline.lane;
    const lossesAtStart = this.powerLossCounts.get(host);
    // Compare the count too: if the host loses power and boots meanwhile, its new processes must not be stopped.
    const isUp = () => this.powerLossCounts.get(host) === lossesAtStart && view.isPowered(host);
    if (!isForced && !this.orderedAtUs.has(host) && this.runsSeveralSystems(host))
      this.orderedAtUs.set(host, timeline.now);

    for (const isDue of isForced ? [] : this.stopOrder()) {
      if (isUp()) await this.stopProcesses(host, isDue);
      // Restore the cause, so that reports trace each exit to the step, and not to the previous process's exit.
      timeline.lane.cause = cause;
    }

    if (isUp()) {
      timeline.send(host, { verb: 'write-back' });
      timeline.send(host, { verb: 'power', on: false });
    }

    await timeline.until(() => (isUp() ? undefined : true));
    await timeline.sleepUntil(timeline.now + timeline.roundTripUs);
    this.running.delete(host);
    if (faultState.poweredOff.inForce(host).length === 0)
      timeline.send(host, { verb: 'power', on: true });
  }

  private runsSeveralSystems(host: string): boolean {
    const { view, registry, scenario } = this.context;
    const { roles } = scenario.cluster.hosts.find(({ name }) => name === host)!;
    const running = roles.filter((role) => view.running(role, host).length > 0);
    return new Set(running.map((role) => registry.roles.get(role)?.plugin)).size > 1;
  }

  /**
   * The groups in which processes stop: sshd, so that nobody logs in; each system before its dependencies; then the
   * rest.
   */
  private stopOrder(): ((process: ProcessView) => boolean)[] {
    const plugins = sortByDependencies(this.context.registry.plugins).toReversed();
    const services = plugins.flatMap(({ services = [] }) => services);
    const groups = [services, ...plugins.map(({ roles = {} }) => Object.keys(roles))];
    const isIn = (group: readonly string[]) => (process: ProcessView) =>
      group.includes(process.program);
    return [...groups.map(isIn), () => true];
  }

  private async stopProcesses(host: string, isDue: (process: ProcessView) => boolean) {
    const { timeline, view, registry } = this.context;
    const due = view.processes().filter((process) => process.host === host && isDue(process));

    const send = ({ pid }: ProcessView, signal: Signal) =>
      timeline.send(host, { verb: 'signal', pid, signal });
    for (const process of due) {
      send(process, 'TERM');
      if (process.stopped) send(process, 'CONT');
      // A shell ignores SIGTERM, and ends with its session.
      if (!registry.roles.has(process.program)) send(process, 'HUP');
    }
    await untilExited(this.context, due);
  }
}
