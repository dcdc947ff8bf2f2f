/** When the steps last acted on the cluster. The notes about vacuous checks count from that time. */

import { isDaemonRole } from '../../plugin/loading/registry.ts';
import type { Step } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { StepScope } from '../step-scope.ts';
import { isAction, StepOrder, stepsAfterSetup } from './step-order.ts';

const PASSIVE: readonly Step['verb'][] = ['expect', 'wait', 'let'];

/** The exit statuses after SIGHUP, SIGINT, SIGKILL and SIGTERM. */
export const SIGNAL_STATUSES: readonly unknown[] = [129, 130, 137, 143];

/** Whether the event says that a signal or a loss of power has ended or paused a process. */
export function isSignalEvent({ kind, data }: TraceRecord): boolean {
  if (kind !== EVENT_KIND.exited) return kind === EVENT_KIND.stopped;
  return SIGNAL_STATUSES.includes(data.code) || data.signal === 'POWER';
}

export function isPassive({ verb }: Step): boolean {
  return PASSIVE.includes(verb);
}

export class ActionLog implements RunObserver {
  readonly order: StepOrder;
  /**
   * When the last action began. Actions in a row count as one, which begins at their first fault or exit.
   *
   * More precisely, a fault that follows a plain command moves this time forward, and so does a command during which a
   * daemon exits. In "write a znode, kill A, kill B", it is the time of the first kill. A command's effect is known
   * only afterwards, so the end of its step corrects this time.
   */
  beganUs: number | undefined;
  isLastActionFault = false;
  /** What the previous step was. `nothing` means that it was no action, so the next action starts a new series. */
  private previous: 'fault-or-exit' | 'command' | 'nothing' = 'nothing';
  private daemonEndedUs = -1;

  constructor(private readonly context: RunContext) {
    const { scenario, timeline, registry } = context;
    this.order = new StepOrder(stepsAfterSetup(scenario));
    timeline.on(EVENT_KIND.exited, ({ data }) => {
      if (isDaemonRole(registry, data.program)) this.daemonEndedUs = timeline.now;
    });
  }

  onStepBegin(step: Step): void {
    if (!this.order.has(step) || !isAction(step)) return;
    if (this.previous === 'nothing' || (step.verb === 'fault' && this.previous === 'command'))
      this.beganUs = this.context.timeline.now;
  }

  onStepPass(step: Step, _scope: StepScope, beganUs: number): void {
    if (!this.order.has(step)) return;
    const isFault = step.verb === 'fault';
    if (!isPassive(step)) this.isLastActionFault = isFault;
    if (!isAction(step)) {
      this.previous = 'nothing';
      return;
    }
    const isFaultOrExit = isFault || this.daemonEndedUs > beganUs;
    if (isFaultOrExit && this.previous === 'command') this.beganUs = beganUs;
    this.previous = isFaultOrExit ? 'fault-or-exit' : 'command';
  }
}
