/**
 * Compares the moments at which both runs broke the same `always` or `never` check.
 *
 * The two timelines drift apart, because every real command starts a JVM. So neither the time since the start nor the
 * running step says much: a session that expires 10 s after a kill may do so during the sixth simulated command, and
 * during the third real one. A moment is therefore measured from a step that both runs began. The moments agree if they
 * are equally far from the last such step, or from the last fault.
 */

import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { collectChecks } from '../../../core/timeline/assertions/check-needs.ts';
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

/** The runs must have the same result. */
export async function compareMoments(
  seeds: SeedSampler,
  real: ComparedOutcome,
  slackMs: number,
): Promise<OutcomeDifference[]> {
  if (real.failure?.monitor?.atMs === undefined) return [];

  const common = begunSteps(real)
    .filter(({ path }) => begunSteps(seeds.first).some((step) => step.path === path))
    .sort((a, b) => a.startMs - b.startMs);
  const last = common.at(-1)!;
  const fault = common.findLast(({ verb }) => verb === 'fault' || verb === 'heal');

  // Compares the times from the start of `origin` to the failure. `extraMs` is the allowance for a slower real run, and
  // `maxGapMs` is a hard limit on the distance from the simulated range.
  const compareFrom = async (origin: ComparedStep, extraMs: number, maxGapMs: number) => {
    const realMs = failedAfterMs(real, origin)!;
    const sample = await seeds.sample(
      (outcome) => (haveSameResult(outcome, real) ? failedAfterMs(outcome, origin) : undefined),
      (all) => isNear(realMs, all, extraMs) && gapMs(realMs, all) <= maxGapMs,
    );
    if (!sample || sample.agrees) return [];
    return [differentWait(origin.path, sample.values, realMs, 'from this step to the failure')];
  };

  // If one side went on to a later command or heal, that step may be what broke the check there.
  const actionsOf = (side: ComparedOutcome) =>
    begunSteps(side).filter(({ verb }) => verb === 'run' || verb === 'heal').length;
  const hasGoneOn = actionsOf(real) !== actionsOf(seeds.first);
  const extraMs = slackMs * (last.verb === 'run' ? 1 : SLACK_SHARE);
  const differences = await compareFrom(last, extraMs, hasGoneOn ? toleranceMs(0) : Infinity);
  if (differences.length === 0 || !fault) return differences;

  // Measuring from the fault may compensate only for the drift between the runs since then, so cap the tolerance
  // accordingly.
  const sinceFaultMs = (side: ComparedOutcome) =>
    failedAfterMs(side, fault)! - failedAfterMs(side, last)!;
  const driftMs = Math.abs(sinceFaultMs(real) - sinceFaultMs(seeds.first));
  return compareFrom(fault, slackMs * SLACK_SHARE, driftMs + toleranceMs(0));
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
