/** The exposures of a run whose checks have all passed: where could a stall have hidden a failure? */

import { compact } from '../../../core/base/util/lists.ts';
import type { Matcher } from '../../../core/plugin/matchers/matcher.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { Step } from '../../../core/scenario/model.ts';
import type { MonitoredChecks } from '../../../core/scenario/monitors.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { leaves } from '../../../core/scenario/step-parts.ts';
import { GOALS_PATH } from '../../../core/scenario/step-path.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { turnedTrueUs } from '../../../core/timeline/watch/judge/signals.ts';
import type { RecordedCheck } from '../../../core/timeline/watch/record.ts';
import { clipped, type Exposure, justBefore, type Period } from './exposure.ts';
import { checksOf, isAboutLosses, isFixedWait, type TimedStep, toUs } from './step-times.ts';

type EndedStep = TimedStep & { readonly result: StepResult };

const CHECKING_VERBS: readonly Step['verb'][] = ['expect', 'run', 'type', 'transcript'];

export function exposuresOfPasses(
  steps: readonly TimedStep[],
  timelineRun: TimelineRun,
): Exposure[] {
  const { scenario, runWatch } = timelineRun;
  const watched = runWatch?.record.checks ?? [];
  const passed = steps.filter(
    (timed): timed is EndedStep => timed.result?.passed === true && !timed.result.skipped,
  );

  // The scenario's monitors end with its last step, before the final reads.
  const lastStep = timelineRun.steps.findLast(
    ({ path, depth }) => path !== GOALS_PATH && depth === 0,
  );
  const timeline: Period = [timelineRun.startedAt, toUs(lastStep?.endMs ?? 0)];
  const exclusiveStates = commandPrograms(scenario.cluster)
    .filter(({ exclusive }) => exclusive)
    .map(({ name, command }): Exposure => {
      const subject = { title: `exclusive states of ${name}`, at: command.at };
      return { subject, effect: 'hidden', periods: [timeline] };
    });

  return [
    ...passed.flatMap((timed) => [
      ...timeLimitExposures(timed, watched),
      ...lastingExposures(timed),
      ...commandDurationExposures(timed),
      ...metricExposures(timed),
    ]),
    ...monitorExposures(scenario, timeline),
    ...exclusiveStates,
  ];
}

/**
 * The limit of a check is its `within` plus the fixed waits before it: `wait: 30s` and then a plain `expect` give the
 * service 30 s. A strict run knows since when the check had been true, which adds to its margin.
 */
function timeLimitExposures(timed: EndedStep, watched: readonly RecordedCheck[]): Exposure[] {
  const { step, limit, grace } = timed;
  if (!limit && (!CHECKING_VERBS.includes(step.verb) || isFixedWait(step))) return [];
  const checks = checksOf(step);
  if (checks.length > 0 && leaves(checks).every(isAboutLosses)) return [];

  const subject = step;
  const { startUs, min, max } = limit ?? { startUs: timed.startUs, min: 0, max: 0 };
  // Without `within`, a command may take as long as it needs.
  const heldUs = limit ? heldTimeOf(timed) : startUs;
  const trueSinceUs = Math.min(heldUs, earliestKnownTruth(timed, watched) ?? heldUs);

  const upperBound: Exposure = {
    subject,
    effect: 'extra-time',
    periods: clipped([...grace, [startUs, heldUs]], [0, trueSinceUs]),
    marginUs: startUs + max - trueSinceUs,
  };
  const lowerBound: Exposure = {
    subject,
    effect: 'hidden',
    periods: [[startUs, heldUs]],
    marginUs: heldUs - (startUs + min),
  };
  const firstUs = grace[0]?.[0] ?? limit?.startUs;
  const lateStart: Exposure | false = firstUs !== undefined &&
    firstUs < trueSinceUs && {
      ...upperBound,
      effect: 'late-start',
      periods: [justBefore(firstUs)],
    };
  return compact([upperBound, lateStart, min > 0 && lowerBound]);
}

function heldTimeOf({ result: { endMs, heldAfterMs, heldForMs = 0 }, limit }: EndedStep): number {
  return heldAfterMs === undefined ? toUs(endMs - heldForMs) : limit!.startUs + toUs(heldAfterMs);
}

/** Undefined unless the watch has recorded all checks of the step. */
function earliestKnownTruth(
  { step, result }: EndedStep,
  watched: readonly RecordedCheck[],
): number | undefined {
  const recorded = watched.filter(
    ({ stepAt, stepEndedUs }) => stepAt === step.at && stepEndedUs === toUs(result.endMs),
  );
  if (step.verb !== 'expect' || recorded.length < step.checks.length) return undefined;
  return Math.max(
    ...recorded.map((check) => turnedTrueUs(check) ?? check.past[0]?.time ?? check.passedUs),
  );
}

/** `for`, and a group's `always`, `never` and `whenever`. */
function lastingExposures(timed: EndedStep): Exposure[] {
  const { step, startUs, result } = timed;
  if (step.verb === 'steps') return monitorExposures(step, [startUs, toUs(result.endMs)]);
  if (step.verb !== 'expect' || !step.throughout) return [];

  const heldUs = heldTimeOf(timed);
  return [{ subject: step, effect: 'hidden', periods: [[heldUs, heldUs + step.throughout]] }];
}

function monitorExposures(
  { always, never, whenever = [] }: MonitoredChecks,
  period: Period,
): Exposure[] {
  const subjects = [
    ...always.map((check) => ({ title: `always: ${check.title}`, at: check.at })),
    ...never.map((check) => ({ title: `never: ${check.title}`, at: check.at })),
    ...whenever,
  ];
  return subjects.map((subject) => ({ subject, effect: 'hidden', periods: [period] }));
}

/** `took`. */
function commandDurationExposures({ step, result }: EndedStep): Exposure[] {
  const took = step.verb === 'run' || step.verb === 'type' ? step.result.took : undefined;
  if (!took) return [];

  const { min, max } = boundsOf(took);
  return result.commands.flatMap(({ startMs, endMs }): Exposure[] => {
    const periods: Period[] = [[toUs(startMs), toUs(endMs)]];
    const tookUs = toUs(endMs - startMs);
    return [
      { subject: step, effect: 'extra-time', periods, marginUs: max - tookUs },
      { subject: step, effect: 'hidden', periods, marginUs: min > 0 ? tookUs - min : Infinity },
    ];
  });
}

/**
 * Clients measure in virtual time, so lag makes an operation look faster than it was, and can save it from its timeout.
 * That matters for an upper bound only. The margin of a duration is its distance from that bound. A count has none.
 */
function metricExposures({ step, metrics }: EndedStep): Exposure[] {
  return metrics.flatMap(({ check, expected, measured, period }): Exposure[] => {
    const { max } = boundsOf(expected);
    // Under `not`, a lower bound is an upper one.
    const isCombined = !checksOf(step).includes(check);
    if (isAboutLosses(check) || (max >= Number.MAX_SAFE_INTEGER && !isCombined)) return [];

    const isDuration = 'unit' in measured && measured.unit === 'duration';
    const marginUs = isDuration && !isCombined ? max - measured.value : 0;
    return [{ subject: check, effect: 'extra-time', periods: [period], marginUs }];
  });
}

/** Any other matcher is taken to allow a single value. */
function boundsOf(matcher: Matcher): { min: number; max: number } {
  return matcher.kind === 'quantity' ? matcher : { min: 0, max: 0 };
}
