/** What the steps have done to the cluster, and when. The notes about vacuous and early checks count from these times. */

import { isDaemonRole } from '../../plugin/loading/registry.ts';
import type { Step } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunContext } from '../run-context.ts';
import { isAction, StepOrder } from './step-order.ts';
import { finalSteps } from './watch/watchable-checks.ts';

const PASSIVE: readonly Step['verb'][] = ['expect', 'wait', 'let'];

/** The exit statuses after SIGHUP, SIGINT, SIGKILL and SIGTERM. */
export const SIGNAL_STATUSES: readonly unknown[] = [129, 130, 137, 143];
/** The peers of a killed daemon notice its closed connections within this time. */
const DIRECT_EFFECT_US = 100_000;

interface Action {
  readonly beganUs: number;
  endedUs: number;
  /** It is a fault, or a command during which a signal ended or paused a daemon. */
  isHit: boolean;
}

export function endedBySignal({ data }: TraceRecord): boolean {
  return SIGNAL_STATUSES.includes(data.code) || data.signal === 'POWER';
}

export function isPassive({ verb }: Step): boolean {
  return PASSIVE.includes(verb);
}

export class ActionLog {
  readonly order: StepOrder;
  /** When the last action began. Actions in a row count as one, which begins at their first fault or exit. */
  beganUs: number | undefined;
  /** The last fault, or command during which a daemon ended or paused. Harmful steps in a row count as one. */
  harm: { readonly beganUs: number; readonly endedUs: number } | undefined;
  isLastActionFault = false;
  /** When the last action ended. */
  endedUs = 0;
  /** Whether a step has let a stated time pass since the last harm. */
  hasWaitedSinceHarm = false;
  private readonly all: Action[] = [];
  private readonly running = new Map<Step, Action>();
  private daemonSignalledUs = -1;
  private previous: 'fault-or-exit' | 'command' | 'nothing' = 'nothing';
  private wasLastStepHarm = false;
  private daemonEndedUs = -1;

  constructor(private readonly context: RunContext) {
    const { scenario, timeline, registry, view } = context;
    this.order = new StepOrder([...scenario.timeline, ...finalSteps(scenario)]);
    timeline.on(EVENT_KIND.exited, (record) => {
      if (!isDaemonRole(registry, String(record.data.program))) return;
      this.daemonEndedUs = timeline.now;
      if (endedBySignal(record)) this.daemonSignalledUs = timeline.now;
    });
    timeline.on(EVENT_KIND.stopped, (record) => {
      if (isDaemonRole(registry, view.event(record).process)) this.daemonSignalledUs = timeline.now;
    });
    timeline.on(EVENT_KIND.fired, () => {
      this.harm &&= { ...this.harm, endedUs: timeline.now };
    });
  }

  /** The number of actions that have begun. */
  get count(): number {
    return this.all.length;
  }

  get isActing(): boolean {
    return this.running.size > 0;
  }

  /** When the action that follows the first `count` began. Infinite if it has not. */
  beginAfter(count: number): number {
    return this.all[count]?.beganUs ?? Number.POSITIVE_INFINITY;
  }

  /** Whether a fault, or a command that signalled a daemon, began in this period. */
  hitBetween(fromUs: number, toUs: number): boolean {
    return this.all.some(({ isHit, beganUs }) => isHit && beganUs >= fromUs && beganUs <= toUs);
  }

  /**
   * Whether a change came while an action was taking effect: such a hit that began after the check, or anything that a
   * parallel branch was already doing then, which no replay can leave out.
   */
  explainsChange(
    timeUs: number,
    check: { readonly count: number; readonly timeUs: number },
  ): boolean {
    return this.all.some(({ isHit, beganUs, endedUs }, at) => {
      const counts = at < check.count ? endedUs > check.timeUs : isHit;
      return counts && beganUs <= timeUs && timeUs <= endedUs + DIRECT_EFFECT_US;
    });
  }

  begins(step: Step): void {
    if (!this.order.has(step)) return;
    if (letsTimePass(step)) this.hasWaitedSinceHarm = true;
    if (!isAction(step)) return;
    const { now } = this.context.timeline;
    const isFault = step.verb === 'fault';
    const action = { beganUs: now, endedUs: Number.POSITIVE_INFINITY, isHit: isFault };
    this.all.push(action);
    this.running.set(step, action);
    if (this.previous === 'nothing' || (isFault && this.previous === 'command')) this.beganUs = now;
    // A fault does harm from its first moment, even while a parallel branch checks something.
    if (isFault) this.addHarm(now);
  }

  ends(step: Step, beganUs: number): void {
    if (!this.order.has(step)) return;
    const isFault = step.verb === 'fault';
    if (!isPassive(step)) this.isLastActionFault = isFault;
    if (!isAction(step)) {
      this.previous = 'nothing';
      this.wasLastStepHarm = false;
      return;
    }
    this.finish(step);
    const isFaultOrExit = isFault || this.daemonEndedUs > beganUs;
    if (isFaultOrExit && this.previous === 'command') this.beganUs = beganUs;
    this.previous = isFaultOrExit ? 'fault-or-exit' : 'command';
    if (isFaultOrExit || this.daemonSignalledUs > beganUs) this.addHarm(beganUs);
    else this.wasLastStepHarm = false;
  }

  private finish(step: Step): void {
    const action = this.running.get(step);
    this.running.delete(step);
    this.endedUs = this.context.timeline.now;
    if (!action) return;
    action.endedUs = this.endedUs;
    action.isHit ||= this.daemonSignalledUs > action.beganUs;
  }

  private addHarm(beganUs: number): void {
    this.hasWaitedSinceHarm = false;
    const first = this.wasLastStepHarm && this.harm ? this.harm : { beganUs };
    this.harm = { beganUs: first.beganUs, endedUs: this.context.timeline.now };
    this.wasLastStepHarm = true;
  }
}

function letsTimePass(step: Step): boolean {
  if (step.notBefore !== undefined) return true;
  if (step.verb === 'expect') return step.throughout !== undefined;
  return step.verb === 'wait' && 'duration' in step.until;
}
