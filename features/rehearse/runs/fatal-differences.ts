/** Finds the differences that stop the real daemons, although the simulated ones may not notice them. */

import { listJudgements } from '../../changes/changes.ts';
import { type Plan, subtractDaemons } from '../plan/plan.ts';
import type { Changes, RehearsalProblem } from '../rehearsal.ts';
import { daemonsRunningAt, processEvents, stepTimes } from './outcome.ts';
import type { RehearsalTrial } from './trial.ts';

/**
 * A `fatal` difference is reported at the first step that starts a daemon. A `must-agree` difference is a problem only
 * if old and new values meet: when the plan first starts a daemon of the affected roles, another is still running with
 * the old value. So a plan that first stops them all passes.
 */
export function findFatalDifferences(
  changes: Changes,
  plan: Plan,
  trial: RehearsalTrial,
): RehearsalProblem[] {
  const times = stepTimes(trial);
  // The starts during the plan, of the roles that it acts on. A step without a role matches every role.
  const starts = processEvents(trial).filter(
    ({ isStart, atMs, role }) =>
      isStart &&
      atMs >= (times[0]?.fromMs ?? Infinity) &&
      plan.steps.some((step) => (step.role ?? role) === role),
  );

  const problemAt = (atMs: number | undefined, reason: string): RehearsalProblem => {
    const step = times.findLast(({ fromMs }) => fromMs <= (atMs ?? -1))?.number;
    return { step, kind: 'difference', reason, log: [] };
  };

  return listJudgements(changes).flatMap(({ name, judgement }) => {
    if (judgement.is === 'fatal') {
      // Report this only if the run passed. If the simulated daemon rejected the option too, that error is more
      // informative.
      return trial.result.passed
        ? problemAt(starts[0]?.atMs, `with \`${name}\`, ${judgement.why}`)
        : [];
    }
    if (judgement.is !== 'must-agree') return [];

    const affectedStarts = starts.filter(({ role }) => judgement.roles.includes(role));
    const [firstStart] = affectedStarts;
    if (!firstStart) return [];

    const running = daemonsRunningAt(trial, firstStart.atMs).filter(({ role }) =>
      judgement.roles.includes(role),
    );
    const [outdated] = subtractDaemons(
      running,
      affectedStarts.filter(({ atMs }) => atMs <= firstStart.atMs),
    );
    if (!outdated) return [];

    const mixed = `${firstStart.role} on ${firstStart.host} gets the new \`${name}\` while ${outdated.role} on ${outdated.host} has the old one`;
    return problemAt(firstStart.atMs, `${mixed}: ${judgement.why}`);
  });
}
