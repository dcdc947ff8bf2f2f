/** The exposures of faults: where could a stall have made a fault differ from the one in the timeline? */

import type { Step } from '../../../core/scenario/model.ts';
import { systemCallOf } from '../../../core/scenario/real-triggers.ts';
import type { FaultPeriod } from '../faults/real-faults.ts';
import { around, clipped, type Exposure, justBefore, type Period } from './exposure.ts';
import { checksOf, isFixedWait, type TimedSteps } from './step-times.ts';

/** A wait before a fault aims at no exact moment, unlike a trigger. */
const TOLERATED_SHARE_OF_WAIT = 0.5;

/**
 * A fault has a stated length if it has `for`, or if fixed waits come before its end. One that lasts until a check has
 * passed has none, so a stall cannot make it too long.
 */
export function exposuresOfFaults(
  faults: readonly FaultPeriod[],
  { steps, fixedWaits }: TimedSteps,
): Exposure[] {
  return faults.flatMap(({ path, startUs, endUs }) => {
    const {
      step,
      previous,
      grace = [],
      followsAction,
    } = steps.find(({ scope }) => scope.path === path) ?? {};
    if (step?.verb !== 'fault') return [];

    const exposures: Exposure[] = [];
    if (endUs !== undefined) {
      const whole: Period = [startUs, endUs];
      const periods = step.lasts === undefined ? clipped(fixedWaits, whole) : [whole];
      exposures.push({ subject: step, effect: 'longer-fault', periods });
    }
    // In `write, wait: 1s, power-off`, a much longer wait gives the service time to sync.
    if (followsAction && grace[0]) {
      const waitedUs = grace.reduce((sum, [fromUs, toUs]) => sum + toUs - fromUs, 0);
      const gap = { subject: step, marginUs: waitedUs * TOLERATED_SHARE_OF_WAIT };
      exposures.push({ ...gap, effect: 'longer-gap', periods: grace });
      exposures.push({ ...gap, effect: 'late-fault', periods: [justBefore(grace[0][0])] });
    }
    // A process waits in the system call that triggers a fault, however long the stall is.
    const mayComeLate = step.armed ? !systemCallOf(step.armed) : previous && marksMoment(previous);
    if (mayComeLate)
      exposures.push({ subject: step, effect: 'late-fault', periods: [around(startUs)] });
    return exposures;
  });
}

/** A fault straight after a command or an event aims at that moment, such as the time before a write is synced. */
function marksMoment(step: Step): boolean {
  if (step.verb === 'wait') return checksOf(step).length > 0;
  return (step.verb === 'run' || step.verb === 'type') && !isFixedWait(step);
}
