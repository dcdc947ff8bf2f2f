/** Builds the storms in which one long fault replaces several. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { singleFaultMs } from '../storm/outages.ts';
import {
  createWaitAction,
  drawnFaults,
  isUserAction,
  type Storm,
  type StormAction,
  untimed,
} from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { Trial } from '../trial.ts';

/**
 * Two short faults can add up to a timeout, so that neither can be removed although one longer fault would do. Each
 * candidate keeps one fault, from the start and for as long as all of them took together, or beyond a failover.
 */
export function withOneLongerFault({ storm, result }: Trial, subject: ScenarioUnderTest): Storm[] {
  const faults = drawnFaults(storm);
  if (faults.length < 2) return [];

  const drawnSteps = result.steps.filter(({ path }) => {
    const action = storm.actions[Number(path) - 1];
    return action !== undefined && !action.isOwn;
  });
  const tookMs = drawnSteps.reduce((sum, { startMs, endMs }) => sum + endMs - startMs, 0);
  const outageMs = singleFaultMs(subject, Math.ceil(tookMs / 1_000) * 1_000);
  const singles = faults.filter(({ step }) => step.fault).map(standingAlone);

  return uniqueBy(singles, ({ step }) => JSON.stringify(step)).map((fault) => ({
    ...storm,
    actions: [...storm.actions.filter(isUserAction), fault, createWaitAction(outageMs)],
    lasting: undefined,
    outageMs,
  }));
}

function standingAlone(fault: StormAction): StormAction {
  const { before: _before, after: _after, as: _as, ...step } = fault.step;
  return untimed({ ...fault, step, link: undefined });
}
