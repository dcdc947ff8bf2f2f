/** Turns the stalls that could have changed the verdict of a run into notes. `exposure.ts` explains the rule. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { Note } from '../../../core/result/note.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { noteKey, notesOn } from '../../../core/rules/judge.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { humanDuration } from '../../../report/text/units.ts';
import type { FaultPeriod } from '../faults/real-faults.ts';
import type { OutputSource } from '../output/output.ts';
import { doubtsAmong, NOISE_US, type Period, total } from './exposure.ts';
import { exposuresOfFailure, failedStepOf, hasWrongHistory, isMatterOfTime } from './failed.ts';
import { exposuresOfFaults } from './faults.ts';
import type { Stall, StallMeter } from './meter.ts';
import { exposuresOfPasses } from './passed.ts';
import { StepTimes } from './step-times.ts';
import type { ThrottleMeter } from './throttling.ts';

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

export class StallJudge {
  /** Unset until the run starts. */
  private run: { readonly timelineRun: TimelineRun; readonly times: StepTimes } | undefined;
  /** Those of the timeline. No limit depends on the members' start, or on the watch after the final checks. */
  private stalls: readonly Stall[] = [];
  private throttled: readonly Stall[] = [];

  constructor(
    private readonly meter: StallMeter,
    private readonly throttling: ThrottleMeter,
  ) {}

  attach(timelineRun: TimelineRun): RunObserver[] {
    const times = new StepTimes(timelineRun);
    this.run = { timelineRun, times };
    return [
      times,
      { afterSetup: () => this.beginTimeline(), beforeRunEnd: () => this.endTimeline() },
    ];
  }

  private beginTimeline(): void {
    this.stalls = this.meter.startNewList();
    this.throttled = this.throttling.startNewList();
  }

  private endTimeline(): void {
    this.meter.startNewList();
    this.throttling.startNewList();
  }

  get lagMs(): number {
    return Math.round(total(this.stalls, 'lagUs') / 1_000);
  }

  hasFailedByTiming(result: ScenarioResult): boolean {
    const { failure } = result;
    if (!failure || !this.run) return false;
    return isMatterOfTime(result, failedStepOf(failure, this.run.times.read().steps));
  }

  judge({ result, faults, noisySource }: EndedRun): StallVerdict {
    // A failure ends the run before `endTimeline`.
    this.throttling.closeWindow();
    const { run, stalls, throttled } = this;
    if (!run || stalls.length + throttled.length === 0 || result.interrupted) return NO_DOUBT;
    // The tests that drive a served run keep their own time.
    const { mode, scenario } = run.timelineRun;
    if (!mode.endsWithTimeline && scenario.timeline.length === 0) return NO_DOUBT;

    // A stall can also cause the failure that `fails` expects, and so make the run pass.
    const failure = result.failure ?? result.expectedFailure;
    const isCertain = failure && (failure.exit !== 1 || hasWrongHistory(result, failure));
    if (isCertain && !result.passed) return NO_DOUBT;

    // A stall that could only have hidden a failure is of no interest in a run that has failed anyway.
    const times = run.times.read();
    const timeline: Period = [run.timelineRun.startedAt, Infinity];
    const failedStep = failure && failedStepOf(failure, times.steps);
    const exposures = [
      ...(failure && !isCertain ? exposuresOfFailure(failure, failedStep, timeline) : []),
      ...(result.passed ? exposuresOfPasses(times.steps, run.timelineRun) : []),
      ...exposuresOfFaults(faults, times),
    ];
    const doubts = doubtsAmong(exposures, stalls, throttled);
    if (doubts.length === 0) return NO_DOUBT;

    // That some fault was longer is no reason to discard a missed deadline.
    const mayHaveCausedFailure = doubts.some(({ effect }) => effect === 'failure');
    const isRepeatable =
      result.passed || (mayHaveCausedFailure && isMatterOfTime(result, failedStep));
    const hasLittleLag = total(stalls, 'lagUs') < NOISE_US;
    const notes = doubts.flatMap(({ subject, effect, stalledUs, isThrottled }) =>
      notesOn(
        {
          kind: 'step-stalled',
          effect,
          lag: humanDuration(stalledUs / 1_000),
          isNoise: hasLittleLag && !isThrottled,
          isRepeatable,
          isThrottled,
          noisyProcess: noisySource,
        },
        subject,
        run.timelineRun.scenario,
      ),
    );
    return {
      notes: uniqueBy(notes, noteKey),
      isRepeatable: isRepeatable && notes.some(({ waiver }) => !waiver),
    };
  }
}
