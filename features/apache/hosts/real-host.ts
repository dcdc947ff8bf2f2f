/**
 * A real host as a lane of the run. It executes the timeline's commands, and emits the same events as
 * a simulated host.
 *
 * An agent process inside the host's sandbox does the work. Its reports arrive at any time, so `enqueue` keeps their
 * trace writes in `pending` and wakes the lane. A message with a null body is such a wake-up; any other is a command.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { DaemonErrors } from '../../../core/result/result.ts';
import type { RunSpecification } from '../../../core/runner/specification.ts';
import {
  decodeHostCommand,
  type HostCommand,
} from '../../../core/simulator/host/control/control.ts';
import { emitLateEvent } from '../../../core/simulator/host/control/late-event.ts';
import type { FileTree } from '../../../core/simulator/host/disk/image.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import {
  type MemberReport,
  sendMemberReport,
} from '../../../core/simulator/host/member-reports.ts';
import type { AddressChange } from '../../../core/simulator/host/network/address-change.ts';
import {
  type Published,
  sendPublished,
  withHostNames,
} from '../../../core/simulator/host/published.ts';
import { LogWarnings } from '../../../core/simulator/host/records/log-warnings.ts';
import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import type { KindAndData } from '../../../core/simulator/kernel/events.ts';
import { Lane } from '../../../core/simulator/kernel/lane.ts';
import type { EventRef } from '../../../core/simulator/kernel/trace.ts';
import { STOP_COMMAND, SUBJECT_PREFIX } from '../../../core/timeline/workloads/operations.ts';
import type { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';
import type { Mounts } from '../../machine/namespaces/sandbox.ts';
import { HostNetwork } from '../../machine/network/host-network.ts';
import { EPHEMERAL_PORTS_SCRIPT } from '../../machine/network/scripts.ts';
import type { LogLines } from '../agent/protocol.ts';
import {
  type AgentReport,
  type AgentRequest,
  type HostEvent,
  SANDBOX_PATHS,
} from '../agent/protocol.ts';
import type { RealPlugin } from '../plugins.ts';
import { AgentConnection } from './agent-link.ts';
import { complaintsIn, LastErrors } from './complaints.ts';
import type { DaemonStates } from './daemons.ts';
import type { Equipment } from './equipment.ts';
import { Disks } from './fillable-disks.ts';
import type { HostDisks } from './host-disks.ts';
import { LogGrowth } from './log-growth.ts';
import { PendingActions } from './pending-actions.ts';

/** The time in which the views of daemons show what a command has done. */
const VIEW_DELAY_MS = 500;
const LIMITS = { instant: Number.MAX_SAFE_INTEGER, events: Number.MAX_SAFE_INTEGER };

export interface RealRunContext {
  readonly spec: RunSpecification;
  readonly plugins: readonly RealPlugin[];
  readonly isolation: IsolatedNetwork;
  readonly isolatedDisks: HostDisks | undefined;
  readonly mounts: Mounts;
  readonly equipment: Equipment;
  /** Schedules an event of this lane at the current time. */
  wake(lane: number): void;
  nowMs(): number;
  untilCommandMayRun(text: string): Promise<void>;
}

export class RealHost {
  readonly lane: Lane;
  /** Undefined while the host is powered off. */
  private agent: AgentConnection | undefined;
  private readonly network: HostNetwork;
  private readonly pending: PendingActions;
  /** Maps the id of each running command line to its terminal. */
  private readonly runningLines = new Map<number, string>();
  private readonly probes = new Map<number, Extract<HostCommand, { verb: 'probe' }>>();
  private readonly programs = new Map<number, string>();
  private readonly starts = new Map<number, { role: string; event: EventRef }>();
  private readonly complaints = new LogWarnings();
  private readonly logGrowth = new LogGrowth();
  private readonly lastErrors = new Map<string, LastErrors>();
  /** Changes that are not in `/etc/hosts` yet, because the host is off. */
  private readonly pendingChanges: AddressChange[] = [];
  /** Only in a run with a fault of a disk. */
  private disks: Disks | undefined;
  /** Chains the command lines, so that they reach the agent in order even if one has to wait before it may run. */
  private lineQueue = Promise.resolve();

  constructor(
    plan: HostPlan,
    readonly daemons: DaemonStates,
    private readonly context: RealRunContext,
  ) {
    const { index, name } = plan;
    this.network = new HostNetwork(context.isolation, plan, context.spec.cluster);
    this.lane = new Lane({ index, name, lookahead: context.spec.lookahead, limits: LIMITS });
    this.pending = new PendingActions(this.lane);
    this.lane.receive = ({ body }) => {
      if (body === null) return this.pending.runUntilPause();

      this.pending.runAll();

      // Hold the run's clock until the command has executed, because the timeline expects faults to act instantly.
      const executing = this.execute(decodeHostCommand((body as PlainValue[])[1]!));
      if (executing)
        void this.lane.hold(
          executing.catch((error) => this.reportLost(error)).then(() => this.pending.runAll()),
        );
    };
  }

  private get plan(): HostPlan {
    return this.network.plan;
  }

  get errors(): DaemonErrors[] {
    return [...this.lastErrors]
      .map(([program, { entries }]) => ({ host: this.plan.name, program, entries }))
      .filter(({ entries }) => entries.length > 0);
  }

  /** @param image the files of a new disk; if omitted, the host keeps its existing disk */
  async powerOn(image?: FileTree): Promise<void> {
    const { plan, context } = this;
    const { isolation, mounts, plugins } = context;
    const { disks } = context.equipment;
    if (disks)
      this.disks ??= await Disks.mount(
        isolation,
        plan.name,
        disks,
        context.spec.cluster.disk.capacityBytes,
      );

    const agent: AgentConnection = new AgentConnection(isolation, plan.name, mounts, (report) => {
      if (this.agent === agent) this.onReport(report);
    });
    this.agent = agent;
    void agent.ended.then((why) => {
      if (this.agent === agent) this.reportLost(new Error(why));
    });
    await agent.execute({ verb: 'place', files: image ?? {} });

    const pid = await agent.pid;
    if (pid === undefined) throw new Error('bubblewrap did not name its first process');

    await this.network.connect(pid);
    await this.updateHostsFile();
    await isolation.configure(['bash'], EPHEMERAL_PORTS_SCRIPT, pid);

    const scripts = (image ? ['install.sh', 'boot.sh'] : ['boot.sh']).flatMap((script) =>
      plugins
        .filter(({ directory }) => existsSync(join(directory, script)))
        .map(({ plugin }) => `${SANDBOX_PATHS.plugins}/${plugin}/${script}`),
    );
    const roles = plugins.flatMap((real) => Object.keys(real.roles ?? {}));
    await agent.execute({ verb: 'boot', scripts, roles, keyboards: context.equipment.keyboards });
    this.emit({ kind: EVENT_KIND.booted, data: {} });
    for (const probe of this.probes.values()) await agent.execute(probe);
  }

  /** Kills all processes of the host without emitting events. */
  async kill(): Promise<void> {
    const { agent } = this;
    this.agent = undefined;
    await agent?.kill();
  }

  private execute(control: HostCommand): Promise<void> | undefined {
    switch (control.verb) {
      case 'type':
        return this.type(control);
      case 'input':
        return this.input(control);
      case 'disk':
        return this.disks?.apply(control) ?? this.tellIsolatedDisk(control);
      case 'edit': {
        const { id, path } = control;
        if (!this.agent)
          this.emit({
            kind: EVENT_KIND.edited,
            data: { id, path, error: 'the host is powered off' },
          });
        return this.send(control);
      }
      case 'probe':
        return this.probe(control);
      case 'unprobe':
        this.probes.delete(control.id);
        return this.send(control);
      case 'start': {
        const [plugin, name] = control.program.split('/');
        const script = `${SANDBOX_PATHS.plugins}/${plugin}/workloads/${name}`;
        const { argv, env = {} } = control;
        return this.agent?.execute({ verb: 'workload', script, argv, env });
      }
      case 'signal':
        return this.agent?.execute(control);
      case 'command':
        return this.command(control);
      case 'emit':
        this.enqueue(() => emitLateEvent(this.lane, control.event));
        return undefined;
      case 'power':
        if (control.on === (this.agent !== undefined)) return undefined;
        return control.on ? this.powerOn() : this.powerOff(control.tearingFault !== undefined);
      case 'write-back':
        return this.tellIsolatedDisk(control);
      case 'link':
        this.network.addRule(control.rule);
        return this.network.apply();
      case 'unlink':
        this.network.removeRule(control.id);
        return this.network.apply();
      case 'address':
        return this.changeAddress(control.change);
      default:
        return Promise.reject(new Error(`it cannot carry out \`${control.verb}\``));
    }
  }

  /** On any other disk, a real host loses no unsynced data, since this machine keeps its page cache. */
  private tellIsolatedDisk(
    command: Extract<HostCommand, { verb: 'disk' | 'write-back' }>,
  ): Promise<void> | undefined {
    return this.context.isolatedDisks?.execute(this.plan.name, command, this.lane.now);
  }

  /** Sends a request without waiting. Ignores errors, because the loss of a host is reported elsewhere. */
  private send(request: AgentRequest): undefined {
    this.agent?.execute(request).catch(() => {});
  }

  private command(control: Extract<HostCommand, { verb: 'command' }>): Promise<void> | undefined {
    const { pid, name, argument } = control;
    if (this.daemons.isDaemon(pid))
      return this.agent?.execute({ verb: 'order', pid, name, argument: String(argument) });
    // Real workload clients support only the stop command, so their request rate cannot be changed.
    return name === STOP_COMMAND ? this.agent?.execute(control) : undefined;
  }

  private type(line: Extract<HostCommand, { verb: 'type' }>): undefined {
    this.runningLines.set(line.id, line.terminal);
    if (!this.agent) return void this.endLines();
    const ready = Promise.all([this.lineQueue, this.context.untilCommandMayRun(line.text)]);
    this.lineQueue = ready.then(() =>
      this.runningLines.has(line.id) ? this.send(line) : undefined,
    );
  }

  private input(control: Extract<HostCommand, { verb: 'input' }>): undefined {
    const { id, terminal } = control;
    // The running command now ends under the id of this input.
    const [runningId] =
      [...this.runningLines].find(([, lineTerminal]) => lineTerminal === terminal) ?? [];
    if (runningId !== undefined) this.runningLines.delete(runningId);
    this.runningLines.set(id, terminal);
    return this.agent ? this.send(control) : void this.endLines();
  }

  private probe(control: Extract<HostCommand, { verb: 'probe' }>): Promise<void> | undefined {
    const { id, probe } = control;
    if (probe.kind === 'minor-exceptions')
      return void this.lane.emit(EVENT_KIND.answered, { id, answer: [] });
    if (probe.kind === 'complaints' || probe.kind === 'time-outs' || probe.kind === 'audit') {
      // The timers and system calls of a real daemon cannot be seen.
      const answer = probe.kind === 'complaints' ? this.complaints.ofFile(probe.program) : [];
      return void this.lane.emit(EVENT_KIND.answered, { id, answer });
    }
    this.probes.set(id, control);
    if (!this.agent) this.emit({ kind: EVENT_KIND.answered, data: { id, answer: null } });
    // A selector for holders needs its first answer within a round trip.
    return control.isQuiet ? this.agent?.execute(control) : this.send(control);
  }

  private async powerOff(tears = false): Promise<void> {
    const { isolatedDisks } = this.context;
    const switchOff = () => this.network.disconnect().then(() => this.kill());
    if (isolatedDisks)
      await isolatedDisks.cutPower(this.plan.name, { nowUs: this.lane.now, tears }, switchOff);
    else await switchOff();

    this.emitAll(this.daemons.powerOff());
    this.endLines();
    for (const id of this.probes.keys())
      this.emit({ kind: EVENT_KIND.answered, data: { id, answer: null } });
    this.emit({ kind: EVENT_KIND.poweredOff, data: {} });
  }

  /** Ends all running command lines with exit code 255, because the host is off. */
  private endLines(): void {
    for (const [id, terminal] of this.runningLines) {
      this.emit({ kind: EVENT_KIND.lineEnded, data: { terminal, id, code: 255, prompt: '' } });
    }
    this.runningLines.clear();
  }

  private async changeAddress(change: AddressChange): Promise<void> {
    const hasMoved = change.host === this.plan.name && change.address !== change.previous;
    if (hasMoved && this.agent) await this.powerOff();
    this.network.changeAddress(change);
    this.pendingChanges.push(change);
    await this.network.apply();
    await this.updateHostsFile();
  }

  private async updateHostsFile(): Promise<void> {
    const { agent } = this;
    if (!agent) return;
    for (const change of this.pendingChanges.splice(0))
      await agent.execute({ verb: 'address', change });
  }

  private onReport(report: Exclude<AgentReport, { done: number }>): void {
    if ('lines' in report) return this.onLogLines(report);
    if (report.kind === EVENT_KIND.answered)
      return this.onAnswer(report.data.id, report.data.answer);

    const { pid, kind, data } = report;
    if (kind === EVENT_KIND.started) this.programs.set(pid, data.program);
    if (kind === EVENT_KIND.lineEnded) this.runningLines.delete(data.id);

    const events = this.daemons.handleEvent(report);
    if (kind === EVENT_KIND.lineEnded && this.context.equipment.followsHolders)
      setTimeout(() => this.emitAll(events), VIEW_DELAY_MS);
    else this.emitAll(events);
  }

  private onAnswer(id: number, given: PlainValue): void {
    const probe = this.probes.get(id)?.probe;
    const answer =
      probe?.kind === 'log' && probe.newFromUs !== undefined
        ? this.logGrowth.withOldBytes(given, probe.program, probe.newFromUs)
        : given;
    this.emit({ kind: EVENT_KIND.answered, data: { id, answer } });
  }

  private onLogLines(report: LogLines): void {
    const { pid, lines } = report;
    const program = this.programs.get(pid) ?? '';
    this.logGrowth.add(program, this.context.nowMs() * 1_000, report);

    const errors = this.lastErrors.get(program) ?? new LastErrors();
    this.lastErrors.set(program, errors);

    for (const line of lines) {
      errors.read(line, this.context.nowMs());
      this.emitEventsOfLogLine(pid, line);
    }

    // Log lines do not wake the lane, so they are timestamped with its next event.
    this.pending.add(() => {
      for (const entry of complaintsIn(lines))
        this.complaints.recordOutput(program, this.lane.now, entry);
    });
  }

  private emitEventsOfLogLine(pid: number, line: string): void {
    const publishedBefore = this.daemons.publishedBy(pid);
    const events = this.daemons.handleLogLine(pid, line);
    this.emitAll(events);

    const published = this.daemons.publishedBy(pid);
    if (published !== publishedBefore) this.enqueue(() => this.publish(pid, published));
    for (const member of this.daemons.memberReportsIn(pid, line))
      this.enqueue(() => this.reportMember(pid, member));
    // Log lines arrive in batches. If their events shared one instant, the second of two `wait` steps would miss
    // its event.
    if (events.length > 0) this.pending.addPause();
  }

  private emit(event: KindAndData): void {
    this.emitAll([{ ...event, pid: 0 }]);
  }

  private emitAll(events: readonly HostEvent[]): void {
    for (const { kind, data, pid, subject } of events) {
      this.enqueue(() => {
        // Events of real hosts have no known cause.
        this.lane.cause = undefined;
        const notes = subject === undefined ? [] : [`${SUBJECT_PREFIX}${subject}`];
        const event = this.lane.emit(kind, data, pid, notes);
        if (kind !== EVENT_KIND.started) return;
        this.starts.set(pid, { role: data.program, event });
        this.publish(pid);
      });
    }
  }

  private publish(pid: number, logged?: Published): void {
    const { role, event } = this.starts.get(pid)!;
    const planned = this.daemons.roles.get(role)?.published?.(this.plan);
    const published = (planned ?? logged) && { ...planned, ...logged };
    const nameOf = (nameOrAddress: string) => this.nameOf(nameOrAddress);
    if (published) sendPublished(this.lane, { pid, role, event }, withHostNames(published, nameOf));
  }

  private reportMember(pid: number, member: Required<MemberReport>): void {
    const { event } = this.starts.get(pid)!;
    sendMemberReport(this.lane, { pid, event }, { ...member, host: this.nameOf(member.host) });
  }

  /** Returns the cluster's name for a name or address that a daemon of this host uses. */
  private nameOf(nameOrAddress: string): string {
    if (nameOrAddress === 'localhost' || nameOrAddress.startsWith('127.')) return this.plan.name;
    return (
      this.network.cluster.hosts.find(({ address }) => address === nameOrAddress)?.name ??
      nameOrAddress
    );
  }

  private reportLost({ message }: Error): void {
    this.enqueue(() => this.lane.fail('real/host-lost', { host: this.plan.name, why: message }));
  }

  private enqueue(action: () => void): void {
    this.pending.add(action);
    this.context.wake(this.plan.index);
  }
}
