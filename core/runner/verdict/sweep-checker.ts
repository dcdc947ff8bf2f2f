/**
 * Evaluates the checks that span all seeds of a scenario: `sometimes`, which must hold for at least one seed, and
 * the limits of `over-seeds`. A failure is reported on the run with the last seed.
 */

import { describeMatcher } from '../../plugin/matchers/match.ts';
import type { Failure } from '../../result/failure.ts';
import { hasRunToEnd, verdictOf } from '../../result/verdict.ts';
import { blankFailure } from '../../scenario/blank.ts';
import {
  distributions,
  type Statistic,
  seedsWithoutValue,
  testLimit,
} from '../../scenario/over-seeds.ts';
import { describeSeed } from '../../scenario/uptime.ts';
import { commandLine, paramFlags } from '../planned-run.ts';
import type { ScenarioReport } from '../scenario-report.ts';

interface SweepFailure {
  readonly failure: Failure;
  /** The number of runs that were judged together. */
  readonly failureOfSeeds: number;
}

export class SweepChecker {
  /** The runs of the current scenario so far. */
  private readonly runs: ScenarioReport[] = [];

  /** `seeds` is empty if the runs are independent instead of a sweep. */
  constructor(private readonly seeds: readonly number[]) {}

  /** Returns the failure of the sweep, if this is its last run. Must be called in the order of the runs. */
  check(report: ScenarioReport, isLastSeed: boolean): SweepFailure | undefined {
    if (this.seeds.length < 2) return undefined;
    this.runs.push(report);
    if (!isLastSeed) return undefined;
    const runs = this.runs.splice(0);
    // A failure of the sweep outweighs a doubt about its last run.
    const hasFailed = !hasRunToEnd(report) || verdictOf(report) === 'fail';
    if (hasFailed || report.skipped !== undefined) return undefined;
    const failure = this.neverSeen(runs, report) ?? violatedLimit(runs, report);
    return failure && { failure, failureOfSeeds: runs.length };
  }

  private neverSeen(runs: readonly ScenarioReport[], lastRun: ScenarioReport): Failure | undefined {
    const passed = runs.filter(hasRunToEnd);
    const missed = lastRun.sightings.find(({ check }) =>
      passed.every(({ sightings }) =>
        sightings.some((sighting) => sighting.check === check && sighting.seenMs === undefined),
      ),
    );
    if (!missed) return undefined;

    const { check, at, saw } = missed;
    const message = `this check never passed in ${this.seeds.length} seeds: ${check}`;

    return {
      ...blankFailure({ kind: 'sometimes', by: 'sometimes', message, at }),
      expected: `once: ${check}`,
      actual: saw,
      atMs: lastRun.virtualTimeMs,
      replay: replayCommand(lastRun, ['--seeds', this.formatSeeds()]),
    };
  }

  private formatSeeds(): string {
    const [first, last] = [this.seeds[0], this.seeds.at(-1)];
    const isRange = this.seeds.length === Number(last) - Number(first) + 1;
    return isRange ? `${first}..${last}` : this.seeds.join(',');
  }
}

function replayCommand(
  { file, params, uptimeRange, replayFlags, isStrict }: ScenarioReport,
  seedFlags: readonly string[],
): string {
  // The runs of `play` and the reports of older releases have no flags of their own.
  const flags = replayFlags ?? [
    ...(isStrict === false ? ['--no-strict'] : []),
    ...(uptimeRange === undefined ? [] : ['--uptime', uptimeRange]),
  ];
  return commandLine(['run', file, ...seedFlags, ...paramFlags(params), ...flags]);
}

const STATISTIC_NAMES: Readonly<Record<Statistic, string>> = {
  least: 'lowest value',
  median: 'median',
  p99: '99th percentile',
  most: 'highest value',
};

function violatedLimit(runs: readonly ScenarioReport[], last: ScenarioReport): Failure | undefined {
  const measured = distributions(runs);
  for (const limit of last.seedLimits ?? []) {
    if (testLimit(limit, runs)) continue;

    const { measure, statistic, is, at } = limit;
    const observed = measured.get(measure)?.[statistic];
    const missing = seedsWithoutValue(measure, runs);
    const missingRemark = missing.length > 0 ? `; no value for seeds ${missing.join(', ')}` : '';
    const message = `the ${STATISTIC_NAMES[statistic]} of ${measure} across ${runs.length} seeds is out of range`;

    return {
      ...blankFailure({ kind: 'over-seeds', by: 'over-seeds', message, at }),
      expected: `${statistic}: ${describeMatcher(is)}`,
      actual: observed
        ? `${observed.text}, with ${describeSeed(observed)}${missingRemark}`
        : 'no value for any seed',
      atMs: last.virtualTimeMs,
      replay: replayCommand(last, ['--seed', String(missing[0] ?? observed?.seed)]),
    };
  }

  return undefined;
}
