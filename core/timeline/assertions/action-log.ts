/** What the steps have done to the cluster, and when. The notes about vacuous and early checks count from these times. */

import { isDaemonRole } from '../../plugin/loading/registry.ts';
import type { Step } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { RunContext } from '../run-context.ts';
import { isAction, StepOrder } from './step-order.ts';
import { finalSteps } from './watch/watchable-checks.ts';

const PASSIVE: readonly Step['verb'][] = ['expect', 'wait', 'let'];

export function isPassive({ verb }: Step): boolean {
  return PASSIVE.includes(verb);
}

export class ActionLog {
  readonly order: StepOrder;
  /** The number of actions that have begun. */
  count = 0;
  /** When the last action began. Actions in a row count as one, which begins at their first fault or exit. */
  beganUs: number | undefined;
  /** The last fault, or command during which a daemon ended or paused. Harmful steps in a row count as one. */
  harm: { readonly beganUs: number; readonly endedUs: number } | undefined;
  isLastActionFault = false;
  private previous: 'fault-or-exit' | 'command' | 'nothing' = 'nothing';
  private wasLastStepHarm = false;
  private daemonEndedUs = -1;
  private daemonPausedUs = -1;

  constructor(private readonly context: RunContext) {
    const { scenario, timeline, registry, view } = context;
    this.order = new StepOrder([...scenario.timeline, ...finalSteps(scenario)]);
    timeline.on(EVENT_KIND.exited, ({ data }) => {
      if (isDaemonRole(registry, String(data.program))) this.daemonEndedUs = timeline.now;
    });
    timeline.on(EVENT_KIND.stopped, (record) => {
      if (isDaemonRole(registry, view.event(record).process)) this.daemonPausedUs = timeline.now;
    });
    timeline.on(EVENT_KIND.fired, () => {
      this.harm &&= { ...this.harm, endedUs: timeline.now };
    });
  }

  begins(step: Step): void {
    if (!this.order.has(step) || !isAction(step)) return;
    const { now } = this.context.timeline;
    const isFault = step.verb === 'fault';
    this.count++;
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
    const isFaultOrExit = isFault || this.daemonEndedUs > beganUs;
    if (isFaultOrExit && this.previous === 'command') this.beganUs = beganUs;
    this.previous = isFaultOrExit ? 'fault-or-exit' : 'command';
    if (isFaultOrExit || this.daemonPausedUs > beganUs) this.addHarm(beganUs);
    else this.wasLastStepHarm = false;
  }

  private addHarm(beganUs: number): void {
    const first = this.wasLastStepHarm && this.harm ? this.harm : { beganUs };
    this.harm = { beganUs: first.beganUs, endedUs: this.context.timeline.now };
    this.wasLastStepHarm = true;
  }
}
