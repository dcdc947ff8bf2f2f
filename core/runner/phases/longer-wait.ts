/** The phase after a failed check: its step goes on waiting, to show whether more time would have helped. */

import type { ScenarioResult } from '../../result/result.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { budgetGuard, LONGER_WAIT_EVENTS } from '../replay/budget.ts';
import { diagnose } from './diagnose.ts';
import type { PreparedRun } from './prepare.ts';

/** What has happened with the longer limit. No report contains it. */
export type LongerWait = Pick<
  ScenarioResult,
  'steps' | 'failure' | 'interrupted' | 'virtualTimeMs'
>;

export interface LongerWaitEvidence {
  readonly longerWait?: LongerWait;
}

/** @param scenario as the caller has given it, since the caller plans the same wait */
export async function playLongerWait<R extends ScenarioResult>(
  run: PreparedRun,
  scenario: ScenarioModel,
  result: R,
): Promise<R & LongerWaitEvidence> {
  const { timelineRun, coordinator, explainer, options, names, startedAtMs } = run;
  const { timeline, missedWait, failures } = timelineRun;
  if (!result.failure || !timeline.mayResume || missedWait.path !== result.failure.step)
    return result;

  const within = explainer.planLongerWait(scenario, result);
  if (!within) return result;

  // The result shares its lists with the run, which would add to them.
  const sealed = structuredClone(result);
  options.onFailedCheck!(sealed);

  failures.forget();
  missedWait.goOn(within);
  const isOverBudget = budgetGuard(() => coordinator.firedEvents, {
    fromUs: timeline.now,
    events: LONGER_WAIT_EVENTS,
  });
  const outcome = await coordinator.extend(isOverBudget);

  const { log, end, reason } = outcome;
  const reader = run.readTrace((wants) => log.merged(wants), end);
  const ended = { outcome, reader, annotations: log.annotations(end) };
  const steps = missedWait.result ? [missedWait.result] : [];
  const longerWait = {
    steps: explainer.withAwaitedTimeouts(steps, { ...ended, timelineRun, coordinator, names }),
    failure: failures.draft && (await diagnose(run, ended, failures.draft)),
    interrupted: reason === 'interrupted',
    virtualTimeMs: end / 1_000,
  };
  return { ...sealed, longerWait, wallTimeMs: performance.now() - startedAtMs };
}
