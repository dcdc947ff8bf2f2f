/**
 * Records a strict run, and lets it go on after its last step until each check has been recorded for long enough.
 *
 * That extra time is called overtime. Each check that passes and gets a watch is followed: its signal is recorded until
 * ../judge/needs.ts says that the judge needs no more of it. ../record.ts defines the other terms.
 */

import { messageAt, type Text } from '../../../base/errors/message.ts';
import type { Subject } from '../../../rules/judge.ts';
import type { Step } from '../../../scenario/model.ts';
import type { Whenever } from '../../../scenario/step-parts.ts';
import type { WatchProfile } from '../../../scenario/watch-profiles.ts';
import type { FailureReason } from '../../failure-draft.ts';
import type { RunObserver } from '../../observer.ts';
import type { PassedChecks, StepOutcome } from '../../outcome.ts';
import type { StepScope } from '../../step-scope.ts';
import type { BoundNames } from '../../view/names.ts';
import type { StepView } from '../../view/step-view.ts';
import type { Experiment, ExperimentResult } from '../experiment.ts';
import { isSignalNeeded, runNeededUntilUs } from '../judge/needs.ts';
import { selectWatch, type Watch } from '../judge/select-watch.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import { AnswerWatch } from './answer-watch.ts';
import type { CheckRecording } from './check-recording.ts';
import { Recorder } from './recorder.ts';
import type { WatchContext } from './watch-context.ts';

const POLL_US = 1_000_000;

interface Followed {
  readonly check: RecordedCheck;
  readonly watch: Watch;
  readonly recording: CheckRecording;
}

interface LastWatch {
  readonly hasFailed: boolean;
  /** Undefined unless each check has lasted for its whole time, and nothing else has failed. */
  readonly result: ExperimentResult | undefined;
}

export class RunWatch implements RunObserver {
  /** Whether the run is going on after its last step. */
  private isInOvertime = false;
  private readonly recorder: Recorder;
  private readonly followed = new Set<Followed>();
  private readonly answers: AnswerWatch[] = [];
  private earliestEndUs = 0;
  private finalRecord: WatchRecord | undefined;

  constructor(
    private readonly context: WatchContext,
    private readonly profile: WatchProfile,
  ) {
    this.recorder = new Recorder(context);
  }

  get record(): WatchRecord {
    return this.finalRecord ?? this.recorder.record;
  }

  get needsOvertime(): boolean {
    return this.earliestEndUs > this.context.timeline.now || this.unfinishedCheck !== undefined;
  }

  get mayGoOn(): boolean {
    return this.needsOvertime || this.followed.size > 0;
  }

  /** A check that has passed, but has not been recorded for long enough. */
  get unfinishedCheck(): Subject | undefined {
    const { now } = this.context.timeline;
    const followed = [...this.followed].find(
      (check) => runNeededUntilUs(this.stateOf(check)) > now,
    );
    return followed?.check ?? this.answers.find(({ isPending }) => isPending)?.rule;
  }

  /** Ends the watch of a run that goes on, so that what happens later does not count against its checks. */
  close(): void {
    for (const { recording } of this.followed) {
      recording.sample();
      recording.close();
    }
    this.followed.clear();
    this.finalRecord = structuredClone(this.recorder.record);
  }

  /** Begins to watch the answer of a rule. Undefined if this run has no short watch. */
  watchAnswer(rule: Whenever, world: StepView): AnswerWatch | undefined {
    if (!this.profile.hasShortWatch) return undefined;
    this.answers.push(new AnswerWatch(this.context, this.recorder.steps, rule, world));
    return this.answers.at(-1);
  }

  /** Asks for overtime until then, whether or not a check needs it. */
  continueUntil(timeUs: number): void {
    this.earliestEndUs = Math.max(this.earliestEndUs, timeUs);
  }

  onStepBegin(step: Step, { names, path }: StepScope): void {
    const { recorder } = this;
    recorder.steps.begins(step, path);
    recorder.history.add(recorder.checksComingUp(step));
    if (this.context.stepOrder.has(step)) recorder.history.update(names);
  }

  onStepPass(step: Step, { names }: StepScope, beganUs: number, outcome: StepOutcome): void {
    this.recorder.steps.ends(step, beganUs, outcome);
    for (const check of this.followed) this.closeIfDone(check);
    if (outcome.passed) this.addChecksOf(step, names, outcome.passed);
    if (outcome.repeatable && this.profile.repeatsQueries && this.recorder.steps.wasQuery(step))
      this.recorder.addQuery(step, outcome.repeatable);
    this.recorder.forget(step);
  }

  /** `always` and `never` end here, so they too may miss what a late action causes. */
  onTimelineEnd(monitored: PassedChecks): void {
    this.recorder.timelineEnded();
    this.addChecksOf(undefined, this.context.names, monitored);
  }

  /** Resumes the timeline, which ends again once no check needs more time. */
  beginOvertime(): void {
    const { timeline } = this.context;
    const poll = () => {
      if (this.needsOvertime) timeline.lane.at(timeline.now + POLL_US, poll);
      else timeline.end({ mayResume: true });
    };
    this.isInOvertime = true;
    timeline.resume();
    timeline.lane.at(timeline.now + POLL_US, poll);
  }

  /** Resumes the timeline for the checks of an experiment. Undefined unless all of them are still being recorded. */
  beginLastWatch({ checks }: Experiment): LastWatch | undefined {
    const { context, recorder } = this;
    const isRequested = ({ check, watch, recording }: Followed) =>
      recording.hasLasted &&
      checks.some(({ id, forUs }) => id === check.id && forUs <= watch.forUs);
    const requested = [...this.followed].filter(isRequested);
    if (requested.length < checks.length) return undefined;

    for (const followed of this.followed) if (!isRequested(followed)) followed.recording.close();
    this.continueUntil(
      Math.max(...requested.map(({ check, watch }) => check.stepEndedUs + watch.forUs)),
    );
    this.beginOvertime();

    return {
      get hasFailed() {
        return requested.some(({ recording }) => !recording.hasLasted);
      },
      get result() {
        const isComplete = context.timeline.mayResume && !this.hasFailed;
        if (!isComplete) return undefined;
        return { record: recorder.record, isComplete, hasOtherFailure: false, error: undefined };
      },
    };
  }

  /** The run's own verdict has been made, so a failure in overtime becomes a note. */
  absorbsFailure({ kind, message, at }: FailureReason): boolean {
    if (!this.isInOvertime) return false;
    if (kind === 'kernel/too-long') return true;

    this.observeFailure({ error: message, isFailureOfRun: true }, { title: 'timeline', at });
    this.context.timeline.end();
    return true;
  }

  private observeFailure(
    failure: { error: Text; isFailureOfRun: boolean },
    subject: Subject,
  ): void {
    if (this.profile.hasShortWatch)
      this.context.observe({ kind: 'watch-failed', ...failure }, subject);
  }

  private addChecksOf(step: Step | undefined, names: BoundNames, passed: PassedChecks): void {
    const { recorder, profile } = this;
    const { timeline } = this.context;
    for (const watchable of recorder.checksOf(step)) {
      const check = recorder.add(watchable, names, passed);
      if (check.owner === 'wait' || check.forUs !== undefined) continue;

      const watch = selectWatch(check, recorder.recordWithoutSignals, profile);
      if (watch.kind === 'none') continue;

      const onError = (error: unknown) =>
        this.observeFailure(
          { error: messageAt(error as Error, 'message'), isFailureOfRun: false },
          check,
        );
      try {
        const followed = {
          check,
          watch,
          recording: recorder.follow(watchable, passed, { onError }),
        };
        this.followed.add(followed);
        followed.recording.start();
        timeline.lane.at(timeline.now + watch.forUs, () => this.closeIfDone(followed));
      } catch (error) {
        onError(error);
      }
    }
  }

  private closeIfDone(followed: Followed): void {
    if (this.finalRecord) return;
    followed.recording.sample();
    if (isSignalNeeded(this.stateOf(followed))) return;
    followed.recording.close();
    this.followed.delete(followed);
  }

  private stateOf({ check, watch }: Followed) {
    const { recorder, profile } = this;
    return {
      check: recorder.withSignal(check),
      watch,
      profile,
      record: recorder.recordWithoutSignals,
    };
  }
}
