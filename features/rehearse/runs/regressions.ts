/**
 * Separates regressions from pre-existing problems. The plan is not blamed for a problem that the old cluster has too.
 */

import { every, type Truth } from '../../../core/base/util/truth.ts';
import { compareMeasurements, type FailureMeasurement } from '../../trials/compare.ts';
import { harmId } from '../../trials/harm.ts';
import type { RehearsalProblem, ServiceOutage } from '../rehearsal.ts';

export interface MeasuredRun {
  readonly problems: readonly RehearsalProblem[];
  /** The longest outage of each service that had one. */
  readonly outages: readonly ServiceOutage[];
  /** Identifies the step that failed. */
  readonly stoppedAt: string | undefined;
  /** The simulator aborted the run. */
  readonly isUnfinished: boolean;
}

/** For each problem of `now`, whether `old` has it too, and to no lesser degree. */
export function arePreexisting(now: MeasuredRun, old: MeasuredRun, limitMs: number): Truth[] {
  const services = [...new Set([...old.outages, ...now.outages].map(({ service }) => service))];
  const { differences } = compareMeasurements(
    measurementOf(old, services, limitMs),
    measurementOf(now, services, limitMs),
  );
  return now.problems.map((problem) => {
    const names =
      problem.harms?.map(harmId) ?? (problem.kind === 'outage' ? services : [nameOf(problem, now)]);
    const relevant = differences.filter(({ kind, of }) => kind === 'run' || names.includes(of));
    return every(relevant.map(({ isAcceptable }) => isAcceptable));
  });
}

/**
 * Returns the first rollout problem that a plain restart does not have. A failed command always counts, since the later
 * steps never ran.
 */
export function findRegression(
  rollout: MeasuredRun,
  restart: MeasuredRun,
  limitMs: number,
): RehearsalProblem | undefined {
  const preexisting = arePreexisting(rollout, restart, limitMs);
  return rollout.problems.find(({ kind }, at) => kind === 'command' || preexisting[at] !== true);
}

function measurementOf(
  run: MeasuredRun,
  services: readonly string[],
  limitMs: number,
): FailureMeasurement {
  const { problems, outages, isUnfinished } = run;
  return {
    outages: services.map((service) => {
      const { ms = 0, isOpen = false } = outages.find((outage) => outage.service === service) ?? {};
      return { service, ms, isOpen, limitMs };
    }),
    harms: problems.flatMap(({ harms = [] }) => harms),
    problems: problems.flatMap((problem) =>
      problem.harms || problem.kind === 'outage' ? [] : nameOf(problem, run),
    ),
    isUnfinished,
  };
}

function nameOf({ kind, of }: RehearsalProblem, { stoppedAt }: MeasuredRun): string {
  return `${kind} ${of ?? stoppedAt}`;
}
