/**
 * Builds one link of a chain: the steps that inject a fault at a point, appended to the steps that reach that point.
 *
 * A point is a call, an event or a state change that an earlier run has shown. `ofProcess`, `ofRole`, `ofHosts`,
 * `powerOff`, `drawn` and `cut` only build a fault. The `strike…` methods append it to `actions`, together with the
 * steps that time it. Waits are given in multiples of the service's failover time.
 */

import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { Point, PointDaemon } from '../../../core/trace/point.ts';
import { unusedName } from '../../trials/handles.ts';
import { mayInject, obeysRules } from '../storm/budget.ts';
import { untilEvent } from '../storm/fault-generator.ts';
import { ALWAYS, type Chance, ODDS } from '../storm/odds.ts';
import { drawFailovers, paceOf } from '../storm/pace.ts';
import { type FaultStep, IF_POSSIBLE } from '../storm/step.ts';
import {
  createWaitAction,
  HEAL_EVERYTHING_ACTION,
  type Plain,
  RESTART_DAEMONS_ACTION,
  type StormAction,
  untimed,
} from '../storm/storm.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';

/** How long a call is held: long enough for the timeline to inject a fault, but too short to cause a timeout. */
const HOLD_DURATION = '10ms';
const OFF_MS = 100;
/** The faults that last until a step ends them. */
const LASTING_KINDS: readonly string[] = ['pause', 'partition', 'power-off', 'hold-call'];

/** What happens at a point, without its host and state. */
export function pointName({ kind, name, path, place }: Point): string {
  if (kind === 'state') return `state ${name}`;
  return [name, path, place && `(${place})`].filter(Boolean).join(' ');
}

export class Link {
  readonly actions: StormAction[];
  private readonly mark: NonNullable<StormAction['link']>;

  constructor(
    readonly subject: ScenarioUnderTest,
    private readonly before: readonly StormAction[],
    readonly point: Point,
    readonly random: RandomStream,
  ) {
    this.actions = [...before];
    this.mark = { role: point.role, point: pointName(point), host: point.host };
  }

  ofProcess(kind: string, { host, role }: PointDaemon): StormAction {
    const { roles } = this.subject.cluster.hosts.find(({ name }) => name === host)!;
    const process = roles.filter((name) => name === role).length > 1 ? `each ${role}` : role;
    return faultAction(kind, { process, host }, [host], role);
  }

  ofRole(kind: string, role: string): StormAction {
    const hosts = hostsWithRole(this.subject, (name) => name === role);
    return faultAction(kind, { process: `each ${role}` }, hosts, role);
  }

  ofHosts(kind: string, hosts: readonly string[], options: Plain = {}): StormAction {
    return faultAction(kind, { host: oneOrList(hosts), ...options }, hosts);
  }

  powerOff(hosts: readonly string[], options: Plain = {}): StormAction {
    return this.ofHosts('power-off', hosts, options);
  }

  drawn(kind: string): StormAction | undefined {
    const { host, role } = this.point;
    const fault = this.subject.generator.fault(kind, this.random, { host, role });
    return fault && untimed(fault);
  }

  /** Partitions `host` from the hosts in `from`, or from all hosts if `from` lists no other. */
  cut(host: string, from: readonly string[]): StormAction {
    const farSide = from.filter((name) => name !== host);
    const between = [host, farSide.length > 0 ? oneOrList(farSide) : 'rest'];
    return faultAction('partition', { between }, [host]);
  }

  /** Injects one of the faults of a call. */
  disturbCall(kind: string): void {
    const { host, role } = this.point;
    this.add(faultAction(kind, this.callOptions, [host], role), this.untilFired);
  }

  /**
   * Injects a fault into the daemon at the point. Where possible, a `before` or `after` trigger fires it inside the
   * host, so that the daemon cannot run past the point.
   */
  strikeInside(
    fault: StormAction,
    strikesBefore: Chance = ODDS.chain.strikesBeforeSystemCall,
  ): void {
    const { kind, name, nthOnHost, nthOfProcess } = this.point;
    const nth = fault.step.process ? nthOfProcess : nthOnHost;
    if (nth === undefined || (kind !== 'event' && kind !== 'system-call'))
      return this.strike(fault);
    const trigger = { [kind === 'event' ? 'event' : 'call']: name, ...(nth > 1 && { nth }) };
    // Both sides of a sync matter: before it the data is not durable, and just after it nothing is acknowledged yet.
    const isBefore = kind === 'system-call' && name !== 'send' && strikesBefore(this.random);
    const step = { ...fault.step, [isBefore ? 'before' : 'after']: trigger };
    this.add({ ...fault, step }, this.untilFired);
  }

  /** Injects a fault as soon as the timeline observes the point. A request is held in the network until then. */
  strike(fault: StormAction): void {
    const { kind, name, host, role, nthOnHost } = this.point;
    if (kind === 'request')
      return this.mayHoldCall
        ? this.holdCall(fault, { for: HOLD_DURATION })
        : this.strikeAtTime(fault);
    const event =
      kind === 'state' ? { event: EVENT_KIND.state, role, state: name } : { event: name };
    const times = nthOnHost > 1 && { times: `at least ${nthOnHost}` };
    this.add(this.until({ ...event, host, ...times }), fault);
  }

  /** Holds the call for as long as the fault lasts, if the rules allow that. */
  strikeBeforeSending(fault: StormAction): void {
    if (this.mayHoldCall) this.holdCall(fault, {});
  }

  strikeWithAny(faults: readonly StormAction[]): void {
    const allowed = faults.filter((fault) => mayInject(fault, this.subject));
    if (allowed.length > 0) this.strike(this.random.pick(allowed));
  }

  /** Ends the earlier faults while the new one lasts, and starts the daemons that are down. */
  endEarlierFaults(): void {
    this.endFaultsBefore(this.before.length);
  }

  /** Whether an earlier fault from a user's plugin has not been healed. */
  get hasUsersFault(): boolean {
    const { usersKinds } = this.subject.generator;
    return this.before
      .slice(this.lastHealing + 1)
      .some(({ step }) => usersKinds.includes(String(step.fault)));
  }

  /** Ends the built-in faults, the new one too. */
  endBuiltInFaults(): void {
    this.endFaultsBefore(this.actions.length);
  }

  private get lastHealing(): number {
    return this.before.findLastIndex(({ step }) => step === HEAL_EVERYTHING_ACTION.step);
  }

  /**
   * Heals the generated faults before index `end` that are still active, and restarts the daemons if any were killed or
   * lost power. A `heal` step needs a name, so each fault is given an `as`. A fault that has one already is skipped,
   * which keeps a second call from healing it again.
   */
  private endFaultsBefore(end: number): void {
    const healingIndex = this.lastHealing;
    for (const [at, action] of this.actions.slice(0, end).entries()) {
      const { step, isOwn } = action;
      const kind = String(step.fault);
      const needsHealing =
        at >= healingIndex && !step.for && !step.as && LASTING_KINDS.includes(kind);
      if (isOwn || !needsHealing) continue;

      const as = unusedName(`${kind}-${at + 1}`, this.subject.takenNames);
      this.actions[at] = { ...action, step: { ...step, as } };
      this.actions.push({ step: { heal: as } });
    }

    const sinceHealing = this.actions.slice(healingIndex + 1);
    const needsRestart = sinceHealing.some(({ kind }) => kind === 'kill' || kind === 'power-off');
    if (needsRestart) this.actions.push(RESTART_DAEMONS_ACTION);
  }

  /** Cuts the power only for a moment, and starts the daemons again. */
  reboot(options: Plain = {}): void {
    const powerLoss = this.powerOff([this.point.host], { ...options, for: `${OFF_MS}ms` });
    const strikesBefore = options.torn ? ALWAYS : undefined;
    this.strikeInside(powerLoss, strikesBefore);
    this.actions.push(createWaitAction(2 * OFF_MS));
    this.endEarlierFaults();
  }

  /** Ends the daemon at the point, so that its successor has to read the state that it left behind. */
  replaceDaemon(): void {
    const { host } = this.point;
    const canKill = this.subject.kinds.includes('kill');
    const loss = canKill ? this.ofProcess('kill', this.point) : this.powerOff([host]);
    this.actions.push(loss, HEAL_EVERYTHING_ACTION);
    this.wait(0.1, 0.3);
  }

  wait(minFailovers: number, maxFailovers: number): void {
    const ms = drawFailovers(paceOf(this.subject), minFailovers, maxFailovers, this.random);
    this.actions.push(createWaitAction(ms));
  }

  /** The rules of the storms apply also to a `hold-call` that only places another fault. */
  private get mayHoldCall(): boolean {
    const hold = faultAction('hold-call', {}, [this.point.host], this.point.role);
    return mayInject(hold, this.subject) && obeysRules({ actions: [hold] }, this.subject);
  }

  private holdCall(fault: StormAction, durationField: Plain): void {
    const hold = { fault: 'hold-call', ...this.callOptions, ...durationField, [IF_POSSIBLE]: true };
    this.add({ step: hold }, this.untilFired, fault);
  }

  /**
   * Injects the fault after the point's recorded delay. Timing alone may miss the point, so the steps get no `link`,
   * and coverage does not count the point as hit.
   */
  private strikeAtTime(fault: StormAction): void {
    this.actions.push(createWaitAction(Math.max(1, Math.floor(this.point.delayMs))), fault);
  }

  private add(...actions: StormAction[]): void {
    this.actions.push(...actions.map((action) => ({ ...action, link: this.mark })));
  }

  private get callOptions(): Plain {
    const { host, name, path, caller, nthOnHost: nth } = this.point;
    const filters = { ...(path !== '' && { path }), ...(caller !== '' && { in: caller }) };
    return { host, method: name, ...filters, ...(nth > 1 && { nth }) };
  }

  private get untilFired(): StormAction {
    return this.until({ event: EVENT_KIND.fired });
  }

  /** The limit leaves room for the timing to change, as it does when a finding is shrunk. */
  private until(event: Plain): StormAction {
    const withinMs = 1.5 * this.point.delayMs + paceOf(this.subject).failoverMs;
    return { step: untilEvent(event, withinMs) };
  }
}

function faultAction(
  kind: string,
  options: Plain,
  hosts: readonly string[],
  role?: string,
): StormAction {
  const step: FaultStep = { fault: kind, ...options, [IF_POSSIBLE]: true };
  return { kind, step, victims: [{ hosts, hitsOne: false, role }], isUntimed: true };
}

function oneOrList(hosts: readonly string[]): string | readonly string[] {
  return hosts.length === 1 ? hosts[0]! : hosts;
}
