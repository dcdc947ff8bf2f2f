/** Turns the stalls that could have changed the verdict of a run into notes. `exposure.ts` explains the rule. */

import { joinTexts, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact, uniqueBy } from '../../../core/base/util/lists.ts';
import { type Note, STALLED } from '../../../core/result/note.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { leaves } from '../../../core/scenario/step-parts.ts';
import { createNote, noteKey } from '../../../core/scenario/strict.ts';
import type { TimelineRunner } from '../../../core/timeline/timeline-runner.ts';
import { humanDuration } from '../../../report/text/units.ts';
import type { OutputSource } from '../output.ts';
import type { FaultPeriod } from '../real-faults.ts';
import {
  doubtsAmong,
  NOISE_US,
  type Period,
  type StallDoubt,
  type StallEffect,
  total,
} from './exposure.ts';
import { exposuresOfFailure, failedStepOf, hasWrongHistory, isMatterOfTime } from './failed.ts';
import { exposuresOfFaults } from './faults.ts';
import type { Stall, StallMeter } from './meter.ts';
import { exposuresOfPasses } from './passed.ts';
import { StepTimes } from './step-times.ts';

interface EndedRun {
  readonly result: ScenarioResult;
  readonly faults: readonly FaultPeriod[];
  /** A process that has printed enough to explain a stall. */
  readonly noisySource: OutputSource | undefined;
}

export interface StallVerdict {
  readonly notes: readonly Note[];
  /** Whether the run is in doubt, and has shown nothing that a repetition could hide. */
  readonly isRepeatable: boolean;
}

const NO_DOUBT: StallVerdict = { notes: [], isRepeatable: false };

const EXTRA_TIME = msg`[stall-gave-time] The service got more time than the limit allows.`;
const LATE_FAULT = msg`[stall-delayed-fault] The fault came later than the timeline says.`;
const EFFECTS: Readonly<Record<StallEffect, Text>> = {
  'extra-time': EXTRA_TIME,
  'late-start': EXTRA_TIME,
  hidden: msg`[stall-hid] Quorate could not observe the service meanwhile.`,
  'longer-fault': msg`[stall-lengthened-fault] The fault lasted longer than the timeline says.`,
  'longer-gap': LATE_FAULT,
  'late-fault': LATE_FAULT,
  failure: msg`[stall-caused-failure] It may be why the run failed.`,
};

export class StallJudge {
  /** Unset until the run starts. */
  private run: { readonly runner: TimelineRunner; readonly times: StepTimes } | undefined;
  /** Those of the timeline. No limit depends on the members' start, or on the watch after the final checks. */
  private stalls: readonly Stall[] = [];

  constructor(private readonly meter: StallMeter) {}

  attach(runner: TimelineRunner): StepTimes {
    this.run = { runner, times: new StepTimes(runner) };
    return this.run.times;
  }

  beginTimeline(): void {
    this.stalls = this.meter.startNewList();
  }

  endTimeline(): void {
    this.meter.startNewList();
  }

  get lagMs(): number {
    return Math.round(total(this.stalls, 'lagUs') / 1_000);
  }

  judge({ result, faults, noisySource }: EndedRun): StallVerdict {
    const { run, stalls } = this;
    if (!run || stalls.length === 0 || result.interrupted) return NO_DOUBT;
    if (run.runner.scenario.silencedNotes?.includes(STALLED)) return NO_DOUBT;

    // A stall can also cause the failure that `fails` expects, and so make the run pass.
    const failure = result.failure ?? result.expectedFailure;
    const isCertain = failure && (failure.exit !== 1 || hasWrongHistory(result, failure));
    if (isCertain && !result.passed) return NO_DOUBT;

    // A stall that could only have hidden a failure is of no interest in a run that has failed anyway.
    const times = run.times.read();
    const timeline: Period = [run.runner.startedAt, Infinity];
    const failedStep = failure && failedStepOf(failure, times.steps);
    const exposures = [
      ...(failure && !isCertain ? exposuresOfFailure(failure, failedStep, timeline) : []),
      ...(result.passed ? exposuresOfPasses(times.steps, run.runner) : []),
      ...exposuresOfFaults(faults, times),
    ];
    const doubts = doubtsAmong(exposures, stalls).filter((doubt) => !isExcused(doubt));
    if (doubts.length === 0) return NO_DOUBT;

    // That some fault was longer is no reason to discard a missed deadline.
    const mayHaveCausedFailure = doubts.some(({ effect }) => effect === 'failure');
    const isRepeatable =
      result.passed || (mayHaveCausedFailure && isMatterOfTime(result, failedStep));
    // The strict levels are frozen, and they fail no run whose timeline has less lag than this.
    const isMinor = total(stalls, 'lagUs') < NOISE_US;
    const notes = doubts.map((doubt) => ({ ...noteOn(doubt, isRepeatable, noisySource), isMinor }));
    return { notes: uniqueBy(notes, noteKey), isRepeatable };
  }
}

function isExcused({ subject: { checks = [] } }: StallDoubt): boolean {
  return leaves(checks).some(({ excused }) => excused?.includes(STALLED));
}

function noteOn(
  { subject, effect, stalledUs }: StallDoubt,
  isRepeatable: boolean,
  noisy: OutputSource | undefined,
): Note {
  const remedy = isRepeatable
    ? msg`[stall-retry] Repeat the run. \`--retry-stalled N\` does that up to N times.`
    : msg`[stall-read-failure] Read the failure before you repeat the run, since it may be a rare defect. For that reason, \`--retry-stalled\` does not repeat it.`;
  const cause =
    noisy &&
    msg`[noisy-process] ${noisy.program} on ${noisy.host} printed a lot, which may be the cause. Lower its log level.`;

  const hint = joinTexts(compact([EFFECTS[effect], cause ?? remedy]), ' ');
  const lag = humanDuration(stalledUs / 1_000);
  return createNote(subject.title, STALLED, { lag }, subject.at, hint);
}
