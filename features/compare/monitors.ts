/**
 * Compares the moments at which both runs broke the same `always` or `never` check.
 *
 * The two timelines drift apart, because every real command starts a JVM. So neither the time since the start nor the
 * running step says much: a session that expires 10 s after a kill may do so during the sixth simulated command, and
 * during the third real one. A moment is therefore measured from a step that both runs began. The moments agree if they
 * are equally far from the last such step, or from the last fault.
 */

import type { ScenarioModel } from '../../core/scenario/model.ts';
import { collectChecks } from '../../core/timeline/assertions/check-needs.ts';
import {
  begunSteps,
  type ComparedOutcome,
  type ComparedStep,
  haveSameResult,
  type OutcomeDifference,
} from './outcome.ts';
import { type SeedSampler, toleranceMs } from './seeds.ts';
import { listUnconfirmed, type UnconfirmedCheck } from './unconfirmed.ts';
import { differentWait, isNear, SLACK_SHARE } from './waits.ts';

interface Allowance {
  /** For a slower real run. */
  readonly extraMs: number;
  /** A hard limit on the distance from the simulated range. */
  readonly maxGapMs: number;
}

/** The runs must have the same result. */
export async function compareMoments(
  seeds: SeedSampler,
  real: ComparedOutcome,
  slackMs: number,
): Promise<OutcomeDifference[]> {
  if (real.failure?.monitor?.atMs === undefined) return [];

  const simulated = seeds.first;
  const common = stepsBegunInBoth(real, simulated);
  const lastStep = common.at(-1)!;
  const lastFault = common.findLast(({ verb }) => verb === 'fault' || verb === 'heal');

  // If one side went on to a later command or heal, that step may be what broke the check there.
  const hasGoneOn = countCommandsAndHeals(real) !== countCommandsAndHeals(simulated);
  const differences = await compareFrom(lastStep, seeds, real, {
    extraMs: slackMs * (lastStep.verb === 'run' ? 1 : SLACK_SHARE),
    maxGapMs: hasGoneOn ? toleranceMs(0) : Infinity,
  });
  if (differences.length === 0 || !lastFault) return differences;

  // Measuring from the fault may compensate only for the drift between the runs since then, so cap the tolerance
  // accordingly.
  const sinceFaultMs = (side: ComparedOutcome) =>
    failedAfterMs(side, lastFault)! - failedAfterMs(side, lastStep)!;
  const driftMs = Math.abs(sinceFaultMs(real) - sinceFaultMs(simulated));
  return compareFrom(lastFault, seeds, real, {
    extraMs: slackMs * SLACK_SHARE,
    maxGapMs: driftMs + toleranceMs(0),
  });
}

/** Returns the real run's steps, in the order in which they began. */
function stepsBegunInBoth(real: ComparedOutcome, simulated: ComparedOutcome): ComparedStep[] {
  const simulatedPaths = new Set(begunSteps(simulated).map(({ path }) => path));
  return begunSteps(real)
    .filter(({ path }) => simulatedPaths.has(path))
    .sort((a, b) => a.startMs - b.startMs);
}

function countCommandsAndHeals(outcome: ComparedOutcome): number {
  return begunSteps(outcome).filter(({ verb }) => verb === 'run' || verb === 'heal').length;
}

/** Compares the times from the start of `origin` to the failure. */
async function compareFrom(
  origin: ComparedStep,
  seeds: SeedSampler,
  real: ComparedOutcome,
  { extraMs, maxGapMs }: Allowance,
): Promise<OutcomeDifference[]> {
  const realMs = failedAfterMs(real, origin)!;
  const sample = await seeds.sample(
    (outcome) => (haveSameResult(outcome, real) ? failedAfterMs(outcome, origin) : undefined),
    (simulatedMs) => isNear(realMs, simulatedMs, extraMs) && gapMs(realMs, simulatedMs) <= maxGapMs,
  );
  if (!sample || sample.agrees) return [];

  return [differentWait(origin.path, sample.values, realMs, 'from this step to the failure')];
}

/** How far the real time lies outside the range of the simulated times. Zero or negative if it lies inside. */
function gapMs(realMs: number, simulatedMs: readonly number[]): number {
  return Math.max(Math.min(...simulatedMs) - realMs, realMs - Math.max(...simulatedMs));
}

function failedAfterMs(outcome: ComparedOutcome, origin: ComparedStep): number | undefined {
  const step = begunSteps(outcome).find(({ path }) => path === origin.path);
  // The start stage lies before the timeline, and checks are not monitored during it.
  return step && outcome.failure!.monitor!.atMs! - Math.max(0, step.startMs);
}

/** Older outcomes have no moment, so they confirm a failed check only if it failed after the same step. */
export function checksWithUnknownMoment(
  scenario: ScenarioModel,
  simulated: ComparedOutcome,
  real: ComparedOutcome,
): UnconfirmedCheck[] {
  const { monitor, step } = real.failure ?? {};
  if (!monitor || monitor.atMs !== undefined) return [];
  if (step === simulated.failure?.step || !haveSameResult(simulated, real)) return [];
  const failed = collectChecks(scenario).findLast(({ title }) => monitor.check.endsWith(title));
  return listUnconfirmed([failed ?? { title: monitor.check, at: scenario.at }]);
}
