/**
 * Implements `CheckWorld` for one step. Selectors are resolved once, except in `count` and by `reselect`.
 *
 * A check's verdict is cached until something that it has read changes (reads.ts). A method that reads anything whose
 * changes are not reported must therefore use `tracker.compared` or `tracker.untracked`, or verdicts go stale.
 *
 * `forPlugin` returns an object with this view as its prototype. Assigning a field there would not reach this view, so
 * state that both change is kept in objects and maps.
 */

import { concat, english, msg, render, type Text } from '../../base/errors/message.ts';
import { QuorateError } from '../../base/errors/quorate-error.ts';
import { unique, uniqueBy } from '../../base/util/lists.ts';
import { setOf } from '../../base/util/maps.ts';
import type { Truth } from '../../base/util/truth.ts';
import type {
  CheckWorld,
  ClusterPlan,
  EventPlace,
  HostPlan,
  ProcessView,
  RoleDefinition,
  TraceEvent,
  Verdict,
} from '../../plugin/declarations/define.ts';
import { BUILT_IN_PLUGINS, eventKind } from '../../plugin/loading/reserved.ts';
import { withHostsResolved } from '../../plugin/matchers/host-matcher.ts';
import { matchValue } from '../../plugin/matchers/match.ts';
import type { Matcher } from '../../plugin/matchers/matcher.ts';
import type { Measurement } from '../../plugin/matchers/measurement.ts';
import type { RoleGroup } from '../../plugin/matchers/observed.ts';
import {
  describeSelector,
  EACH_MEMBER,
  mayIncludeDead,
  type Selector,
} from '../../plugin/matchers/selector.ts';
import { combineVerdicts } from '../../plugin/matchers/verdict.ts';
import type { RunningSystem } from '../../plugin/matchers/world.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { DiskFault } from '../../simulator/host/disk/faults.ts';
import { isCut, type LinkRule } from '../../simulator/host/network/links.ts';
import type { TraceValue } from '../../simulator/host/system.ts';
import { RandomStream } from '../../simulator/kernel/random.ts';
import type { TimelineHost } from '../timeline.ts';
import type { FaultState } from './fault-state.ts';
import type { HolderMonitor } from './holders.ts';
import type { Members } from './members.ts';
import type { BoundNames } from './names.ts';
import type { ObservedCluster } from './observed-cluster.ts';
import { hostsInText } from './printed-hosts.ts';
import type { ReadTracker } from './reads.ts';
import {
  type CheckSelection,
  ifSelected,
  matchingProcesses,
  type RoleSelector,
  resolveHosts,
  resolveProcesses,
  SelectionError,
  type SelectorContext,
} from './selection.ts';

export interface MeasureWindow {
  readonly during?: string | undefined;
  readonly outside?: string | undefined;
  readonly since?: string | undefined;
  readonly measuring?: Measuring;
  /** The time of the last fault, if the check follows one. */
  readonly newFromUs?: number | undefined;
  /** If set, this reading is not recorded as the checked value that the report shows. */
  readonly isQuiet?: boolean;
}

/**
 * How a measure treats an outage that is still open. With `so far`, the check will be repeated, so the outage counts
 * with its current length. With `last`, the final sample of such a check, that length is only a lower bound.
 */
type Measuring = 'once' | 'so far' | 'last';

export interface MeasureReading {
  readonly found: Measurement;
  /** Whether it can change without any event, as the length of an outage does. */
  readonly changesWithTime: boolean;
}

export interface ViewSources {
  readonly timeline: TimelineHost;
  readonly view: ObservedCluster;
  readonly members: Members;
  readonly faultState: FaultState;
  readonly cluster: ClusterPlan;
  readonly roles: ReadonlyMap<string, RoleDefinition>;
  /** The roles of the user's plugins. Their functions may read anything. */
  readonly userRoles: ReadonlySet<string>;
  readonly systems: readonly RunningSystem[];
  readonly holders: HolderMonitor;
  readonly seed: number;
  /** The kinds of events that every run records, whatever its checks read. */
  readonly recordedKinds: ReadonlySet<string>;
  workloads(name: string): readonly ProcessView[] | undefined;
  measure(name: string, within: MeasureWindow, names: BoundNames): MeasureReading;
}

/** The code of a plugin that uses the world. */
interface Caller {
  readonly plugin: string;
  readonly from: number;
  readonly check?: CallingCheck | undefined;
}

export interface CallingCheck {
  readonly name: string;
  /** The kinds of events that it says it reads. */
  readonly kinds: ReadonlySet<string>;
  /** Called if a selector does not select what it seems to. */
  onUnclear(selection: UnclearSelection): void;
}

export type UnclearSelection =
  | { readonly kind: 'rest-before-fault' }
  | { readonly kind: 'random-choice'; readonly selector: string };

type Which = (event: TraceEvent) => boolean;

const EVERY: Which = () => true;

export class StepView implements CheckWorld, SelectorContext {
  private readonly caller: Caller = { plugin: '', from: 0 };
  readonly captured: Record<string, string> = {};
  measuring: Measuring = 'once';
  /** If set, resolving a selector leaves no event in the trace. */
  isQuiet = false;
  /** If set, older log lines do not satisfy a check, and older operations alone leave it in doubt. */
  newFromUs: number | undefined;
  /**
   * An object, so that the views from `forPlugin` share it. Events before `countsFrom` never count, even with `since`.
   */
  private readonly window = { start: 0, countsFrom: 0 };
  /** Whether a check has read the clock. `SignalRecording` resets it, and samples such a check periodically. */
  readonly time = { wasRead: false };
  private readonly resolved = new Map<Selector, readonly string[]>();
  private readonly targeted = new Map<Selector, readonly ProcessView[]>();
  /** The `host` selector that came with each key of `targeted`, for `reselect`. */
  private readonly targetedOn = new Map<Selector, Selector | undefined>();

  /**
   * `label` is unique to the step, and seeds its random choices. The `events` method omits events
   * that occurred before `since`.
   */
  constructor(
    protected readonly sources: ViewSources,
    readonly names: BoundNames,
    private readonly label: string,
    private readonly since = 0,
  ) {
    this.windowStart = since;
  }

  /** Returns a view with the same hosts and time window, which the names that are bound later do not affect. */
  copy(): StepView {
    const copy = new StepView(this.sources, this.names.branch(), this.label, this.since);
    Object.assign(copy.window, this.window);
    copy.newFromUs = this.newFromUs;
    for (const [selector, hosts] of this.resolved) copy.resolved.set(selector, hosts);
    for (const [selector, processes] of this.targeted) copy.targeted.set(selector, processes);
    return copy;
  }

  get now(): number {
    this.readClock();
    return this.sources.timeline.now;
  }

  private readClock(): void {
    this.time.wasRead = true;
    this.tracker.untracked();
  }

  get windowStart(): number {
    return this.tracker.compared(() => this.window.start);
  }

  set windowStart(time: number) {
    this.window.start = time;
  }

  /** Ignores the events before this time from now on. */
  countFrom(time: number): void {
    this.window.start = Math.max(this.window.start, time);
    this.window.countsFrom = this.window.start;
  }

  private get tracker(): ReadTracker {
    return this.sources.view.tracker;
  }

  get cluster(): ClusterPlan {
    return this.sources.cluster;
  }

  get roles(): ReadonlyMap<string, RoleDefinition> {
    return this.sources.roles;
  }

  get systems(): readonly RunningSystem[] {
    const { systems } = this.sources;
    const runsUserCode = systems.some(
      ({ name, writes, redundancy }) => (writes ?? redundancy) && !BUILT_IN_PLUGINS.includes(name),
    );
    if (runsUserCode) this.tracker.untracked();
    return systems;
  }

  get hostNames(): readonly string[] {
    return this.sources.cluster.hosts.map(({ name }) => name);
  }

  processes(program?: string): readonly ProcessView[] {
    const { view } = this.sources;
    return program === undefined ? view.processes() : view.running(program);
  }

  processesOn(host: string, program: string): readonly ProcessView[] {
    return this.sources.view.running(program, host);
  }

  countsAsLive(master: ProcessView, role: string, host: string): boolean {
    return this.sources.view.liveMembers.has(master, role, host);
  }

  hasCounted(master: ProcessView, role: string, host: string): boolean {
    return this.sources.view.liveMembers.hasHad(master, role, host);
  }

  groupsOf(role: string): readonly RoleGroup[] {
    return this.sources.members.groupsOf(role);
  }

  lastChange(program: string, host?: string): EventPlace | undefined {
    return this.sources.view.lastChange(program, host);
  }

  daemonsOn(host: HostPlan): readonly string[] {
    return this.sources.members.daemonsOn(host);
  }

  isPowered(host: string): boolean {
    return this.sources.view.isPowered(host);
  }

  linkRules(): readonly LinkRule[] {
    return this.sources.faultState.rules;
  }

  reaches(from: string, to: string, port = 0): boolean {
    const rules = this.linkRules();
    return from === to || !(isCut(rules, from, to, port) || isCut(rules, to, from, port));
  }

  leads(process: ProcessView): boolean {
    const { host, program, state = '', stopped } = process;
    const { standing = {}, quorum } = this.roles.get(program) ?? {};
    if (standing[state] !== 'leads' || stopped) return false;
    if (quorum && this.sources.userRoles.has(program)) this.tracker.untracked();
    return !this.isAlone(host) && (quorum?.isInReach(process, this) ?? true);
  }

  /** Whether the host reaches no other host with daemons or, if there are none, no client. No leader can work then. */
  private isAlone(host: string): boolean {
    if (this.linkRules().length === 0) return false;
    const otherHosts = this.cluster.hosts.filter(({ name }) => name !== host);
    const daemons = otherHosts.filter(({ roles }) => roles.length > 0);
    const peers = daemons.length > 0 ? daemons : otherHosts;
    return peers.length > 0 && !peers.some(({ name }) => this.reaches(host, name));
  }

  isResolvable(host: string): boolean {
    return this.sources.faultState.addresses.isResolvable(host);
  }

  diskFault(host: string, directory?: string): DiskFault | undefined {
    return this.sources.faultState.diskFault(host, directory);
  }

  diskFaults(host: string): readonly DiskFault[] {
    return this.sources.faultState.diskFaults(host);
  }

  addressOf(host: string): string {
    return this.sources.faultState.addresses.current(this.cluster, host);
  }

  clockOf(host: string) {
    return this.sources.faultState.clockOf(host);
  }

  eventsOfRun(kind: string): readonly TraceEvent[] {
    const { check } = this.caller;
    if (check && !check.kinds.has(kind) && !this.sources.recordedKinds.has(kind))
      throw new QuorateError('plugin/unrecorded-event', { check: check.name, kind });
    return this.sources.view.events(kind);
  }

  events(kind: string): readonly TraceEvent[] {
    const runEvents = this.eventsOfRun(kind);
    if (this.since === 0) return runEvents;
    const startIndex = runEvents.findIndex(({ time }) => time >= this.since);
    return startIndex < 0 ? [] : runEvents.slice(startIndex);
  }

  /**
   * Returns a view for one plugin's code. Its `last`, `any` and `all` methods qualify bare event kinds with
   * the plugin's name, and ignore events before `from` (microseconds).
   */
  forPlugin(plugin: string, from = 0, check?: CallingCheck): this {
    return Object.create(this, { caller: { value: { plugin, from, check } } }) as this;
  }

  last(kind: string, which: Which = EVERY): TraceEvent | undefined {
    return this.eventsOfPluginKind(kind).findLast(
      (event) => event.time >= this.caller.from && which(event),
    );
  }

  any(kind: string, which: Which = EVERY): boolean {
    return this.last(kind, which) !== undefined;
  }

  all(kind: string, which: Which = EVERY): readonly TraceEvent[] {
    return this.eventsOfPluginKind(kind).filter(
      (event) => event.time >= this.caller.from && which(event),
    );
  }

  saw(text: Text): Verdict {
    return render({ holds: false, saw: text, absent: english(text) });
  }

  both<H extends Truth>(...verdicts: readonly Verdict<H>[]): Verdict<H | boolean> {
    return combineVerdicts(verdicts);
  }

  private eventsOfPluginKind(kind: string): readonly TraceEvent[] {
    return this.eventsOfRun(eventKind(this.caller.plugin, kind));
  }

  // --- selectors -------------------------------------------------------------------------------

  get ofCheck(): CheckSelection | undefined {
    const { check } = this.caller;
    if (!check) return undefined;
    return {
      hostsOf: (selector) => this.hostsOfRole(selector),
      lastHit: () => {
        const hosts = [...this.sources.faultState.injected.values()].at(-1)?.hosts ?? [];
        if (hosts.length === 0) check.onUnclear({ kind: 'rest-before-fault' });
        return hosts;
      },
    };
  }

  isAmong(selector: Selector, host: string): boolean {
    if (selector.kind !== 'role') return true;
    const { role, among, holds } = selector;
    if (among && !setOf(among.hosts).has(host)) return false;
    if (holds === undefined) return true;
    if (this.sources.userRoles.has(role)) this.tracker.untracked();
    return this.sources.holders.hostsOf(role, holds, this).includes(host);
  }

  hostsInText(text: string, source: string): readonly string[] {
    return hostsInText(text, source, this);
  }

  /** The hosts that should run a role or have run it, dead or alive, unless it was decommissioned there. */
  private hostsOfRole(selector: RoleSelector): string[] {
    const { role } = selector;
    return this.cluster.hosts
      .filter(({ name }) => this.isAmong(selector, name))
      .filter(({ name, roles }) => roles.includes(role) || this.lastChange(role, name))
      .filter((host) => !this.sources.members.hasLeft(host, role))
      .map(({ name }) => name);
  }

  /** The hosts for the rounds of `each`. A member that is down has its round too, so that it is not skipped unnoticed. */
  hostsOfLoop(selector: Selector): readonly string[] {
    if (selector.kind !== 'role' || !mayIncludeDead(selector)) return this.hosts(selector);
    const members = this.membersOf(selector);
    return members.length > 0 ? members : this.hosts(selector);
  }

  membersOf(selector: RoleSelector): readonly string[] {
    return this.cluster.hosts
      .filter((host) => this.daemonsOn(host).includes(selector.role))
      .map(({ name }) => name)
      .filter((name) => this.isAmong(selector, name));
  }

  /** Each selector that has been resolved to hosts, with those hosts. */
  get selectedHosts(): ReadonlyMap<Selector, readonly string[]> {
    return this.resolved;
  }

  /** All that the selectors have found, as a text to compare. */
  get selection(): string {
    const processes = [...this.targeted.values()].flat().map(({ host, pid }) => [host, pid]);
    return JSON.stringify([[...this.resolved.values()], processes]);
  }

  /** Resolves the selectors again. One that finds nothing now keeps what it had: a dead leader is still the last one. */
  reselect(): void {
    // Read only to be tracked: the selection is out of date once another selector is used, or a name is bound.
    this.tracker.compared(() => this.resolved.size + this.targeted.size);
    this.tracker.compared(() => this.names.revision);
    for (const selector of this.resolved.keys())
      ifSelected(() => this.resolved.set(selector, resolveHosts(selector, this)));
    for (const [process, host] of this.targetedOn)
      ifSelected(() => this.targeted.set(process, this.findTargets(process, host)));
  }

  hosts(selector: Selector): readonly string[] {
    const cached = this.resolved.get(selector);
    if (cached) return cached;
    // The first resolution changes this view or throws, so the verdict of this evaluation must not be cached.
    this.tracker.untracked();
    const hosts = resolveHosts(selector, this);
    this.resolved.set(selector, hosts);
    this.emitResolved(selector, hosts);
    return hosts;
  }

  groups(selectors: readonly Selector[]): readonly (readonly string[])[] {
    const named = selectors.flatMap((item) => (item.kind === 'rest' ? [] : this.hosts(item)));
    return selectors.map((item) =>
      item.kind === 'rest' ? resolveHosts(item, this, named) : this.hosts(item),
    );
  }

  /** Selects processes. The result is cached, so that ending a pause resumes the process that was stopped. */
  targets(process: Selector, host?: Selector): readonly ProcessView[] {
    const cached = this.targeted.get(process);
    if (cached) return cached;
    this.tracker.untracked();
    const targets = this.findTargets(process, host);
    this.targeted.set(process, targets);
    this.targetedOn.set(process, host);
    this.emitResolved(process, unique(targets.map((target) => target.host)));
    return targets;
  }

  /** Returns the hosts of the selected processes or, if no process was selected, the selected hosts. */
  targetHosts(): readonly string[] {
    const processHosts = [...this.targeted.values()].flat().map(({ host }) => host);
    return unique(processHosts.length > 0 ? processHosts : [...this.resolved.values()].flat());
  }

  targetPrograms(): readonly string[] {
    return unique([...this.targeted.values()].flat().map(({ program }) => program));
  }

  protected findTargets(process: Selector, host?: Selector): readonly ProcessView[] {
    const hosts = host && this.hosts(host);
    // A rack or a site also has hosts without the role.
    const isLocation = host?.kind === 'list' && host.name !== undefined;
    if (process.kind !== 'list' || process.name !== undefined)
      return this.findOn(process, hosts, isLocation);
    const matches = process.items.flatMap((item) =>
      this.findOn(item, hosts && this.hostsForItem(item, process.items, hosts), isLocation),
    );
    return uniqueBy(matches, ({ host, pid }) => `${host} ${pid}`);
  }

  /**
   * Returns the hosts on which to look for one role of a list. With `process: [NameNode, DataNode]` and
   * `host: [m1, w1]`, a w1 that has only a DataNode is not searched for a NameNode. A host with none of the roles is
   * kept, and so are all hosts if none is left, so that the mistake is reported.
   */
  private hostsForItem(item: Selector, items: readonly Selector[], hosts: readonly string[]) {
    const isOn = (name: string, selector: Selector) =>
      selector.kind === 'role' &&
      (this.processesOn(name, selector.role).length > 0 || this.membersOf(selector).includes(name));
    if (item.kind !== 'role') return hosts;
    const itemHosts = hosts.filter(
      (name) => isOn(name, item) || !items.some((other) => isOn(name, other)),
    );
    return itemHosts.length > 0 ? itemHosts : hosts;
  }

  /**
   * Finds the processes of a role, a named terminal or a workload. A role without a quantifier on several hosts means
   * one process on each of them or, in a rack or site (`isLocation`), all that run there.
   */
  private findOn(
    process: Selector,
    hosts: readonly string[] | undefined,
    isLocation: boolean,
  ): readonly ProcessView[] {
    if (process.kind === 'role') {
      const isOnePerHost = hosts !== undefined && hosts.length > 1 && process.quantifier === 'one';
      if (!isOnePerHost) return resolveProcesses(process, this, hosts);
      if (isLocation) return resolveProcesses({ ...process, quantifier: 'each' }, this, hosts);
      return this.hostsToSearch(process, hosts).flatMap((name) =>
        resolveProcesses(process, this, [name]),
      );
    }
    if (process.kind === 'bound' && process.isTerminal) return this.clientsIn(process.name, hosts);
    if (process.kind === 'list' && process.name === EACH_MEMBER)
      return this.daemonsAmong(hosts ?? this.hosts(process));

    // The processes of a workload are not a part of the view.
    this.tracker.untracked();
    const workloadProcesses =
      process.kind === 'bound' ? this.sources.workloads(process.name) : undefined;
    const selected = workloadProcesses?.filter((view) => !hosts || hosts.includes(view.host));
    if (selected && selected.length > 0) return selected;

    const why = selected
      ? msg`[has-ended] has ended`
      : msg`[names-no-process] names no process; write a role under \`process\`, and hosts under \`host\``;
    throw new SelectionError(concat`\`${describeSelector(process)}\` ${why}`);
  }

  private daemonsAmong(hosts: readonly string[]): readonly ProcessView[] {
    const plans = this.cluster.hosts.filter(({ name }) => hosts.includes(name));
    const daemons = plans.flatMap(({ name, roles }) =>
      unique(roles).flatMap((role) => this.processesOn(name, role)),
    );
    if (daemons.length > 0) return daemons;

    throw new SelectionError(msg`[no-daemon-on] no daemon is running on ${hosts.join(', ')}`);
  }

  /** A daemon that was started from the terminal is no client. */
  private clientsIn(
    terminal: string,
    hosts: readonly string[] | undefined,
  ): readonly ProcessView[] {
    const clients = this.sources.view
      .inTerminal(terminal)
      .filter(
        ({ jvm, program, host }) =>
          jvm && !this.roles.has(program) && (hosts?.includes(host) ?? true),
      );
    if (clients.length > 0) return clients;

    throw new SelectionError(
      msg`[no-client-in-terminal] no Java client is running in the terminal \`${terminal}\``,
    );
  }

  /** Returns which of several named hosts must run the process. By default, all of them must. */
  protected hostsToSearch(_process: RoleSelector, hosts: readonly string[]): readonly string[] {
    return hosts;
  }

  count(selector: Selector): number {
    if (selector.kind === 'role') {
      return matchingProcesses(selector, this).length;
    }
    return this.hosts(selector).filter((name) => this.isPowered(name)).length;
  }

  measure(name: string, within: MeasureWindow): Measurement {
    const measuring = this.tracker.compared(() => this.measuring);
    const { found, changesWithTime } = this.sources.measure(
      name,
      { ...within, measuring, isQuiet: this.isQuiet, newFromUs: this.newFromUs },
      this.names,
    );
    if (changesWithTime) this.readClock();
    return found;
  }

  test(matcher: Matcher, seen: TraceValue): boolean {
    return this.testAll([[matcher, seen]]);
  }

  filled(text: string): string {
    return expandPlaceholders(text, this.textOfName);
  }

  private readonly textOfName = (name: string, field?: string): string =>
    this.tracker.compared(() => this.names.text(name, field));

  testAll(pairs: readonly (readonly [Matcher, TraceValue])[]): boolean {
    const captureSets = [];
    for (const [matcher, seen] of pairs) {
      const captures = matchValue(withHostsResolved(matcher, this), seen, this.textOfName);
      if (captures === undefined) return false;
      captureSets.push(captures);
    }
    // The last check that captures a name decides its value, so none of them can be left out.
    if (captureSets.some((captures) => Object.keys(captures).length > 0)) this.tracker.untracked();
    Object.assign(this.captured, ...captureSets);
    return true;
  }

  /** The time from which `since: name` counts; for a fault, its beginning. Infinity if that has not come yet. */
  endOf(name: string): number {
    return this.tracker.compared(() =>
      Math.max(this.window.countsFrom, this.names.timeOf(name) ?? Number.POSITIVE_INFINITY),
    );
  }

  shuffle<T>(selector: Selector, items: readonly T[]): readonly T[] {
    const selectorText = describeSelector(selector);
    if (items.length > 1)
      this.caller.check?.onUnclear({ kind: 'random-choice', selector: selectorText });
    const label = `timeline/${this.label}/${selectorText}`;
    return new RandomStream(this.sources.seed, label).shuffle(items);
  }

  private emitResolved(selector: Selector, hosts: readonly string[]): void {
    if (selector.kind !== 'role' || this.isQuiet) return;
    const data = { selector: describeSelector(selector), hosts: [...hosts] };
    this.sources.timeline.lane.emit('timeline/resolved', data);
  }
}
