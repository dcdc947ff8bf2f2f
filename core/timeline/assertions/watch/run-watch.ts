/** Watches checks in the run itself after they have passed, and lets the run go on after its last step for them. */

import { messageAt, msg, type Text } from '../../../base/errors/message.ts';
import type { Step } from '../../../scenario/model.ts';
import { LASTING_CHECK_CODES } from '../../../scenario/strict.ts';
import type { FollowedCheck } from '../../../scenario/watches.ts';
import type { FailureReason } from '../../outcome.ts';
import type { BoundNames } from '../../view/names.ts';
import type { Noted } from '../notes.ts';
import { CheckHistory } from './check-history.ts';
import { EarlyChecks } from './early-checks.ts';
import { type EndOfLoad, Follower, type LaterStep } from './follower.ts';
import { PendingHarm } from './pending-harm.ts';
import type { WatchContext } from './watch-context.ts';
import {
  hasOwnDuration,
  isExcused,
  type PassedChecks,
  SHORT_WATCH_US,
  type WatchableCheck,
} from './watchable-checks.ts';

const POLL_US = 1_000_000;

export class RunWatch {
  readonly earlyChecks: EarlyChecks;
  /** Whether the run is going on after its last step. */
  isInOvertime = false;
  private readonly history: CheckHistory;
  private readonly harm: PendingHarm;
  private readonly followers: Follower[] = [];
  private unfinished: Follower[] = [];
  /** The checks that were already false again when their step ended. */
  private readonly lapsed: FollowedCheck[] = [];
  private endOfLoad: EndOfLoad | undefined;
  private earliestEndUs = 0;
  private lastCommandUs = 0;

  constructor(private readonly context: WatchContext) {
    const { timeline, actions } = context;
    this.history = new CheckHistory(context, actions);
    this.harm = new PendingHarm(context);
    this.earlyChecks = new EarlyChecks(context, this.history, this.harm);
    timeline.onAction(() => {
      this.lastCommandUs = timeline.now;
    });
  }

  get followed(): FollowedCheck[] {
    return [...this.lapsed, ...this.followers.map((follower) => follower.result(this.endOfLoad))];
  }

  get needsOvertime(): boolean {
    const { now } = this.context.timeline;
    return this.earliestEndUs > now || this.unfinished.some(({ dueUs }) => dueUs > now);
  }

  /** Asks for overtime until then, whether or not a check needs it. */
  continueUntil(timeUs: number): void {
    this.earliestEndUs = Math.max(this.earliestEndUs, timeUs);
  }

  /** Below strict level 3, only the checks that have a note are watched, and only in a replay. */
  private get isActive(): boolean {
    return this.context.scenario.earlyChecks === 'all';
  }

  begins(step: Step, names: BoundNames): void {
    if (this.isActive) this.history.begins(step, names);
  }

  ends(step: Step, names: BoundNames, beganUs: number, passed: PassedChecks | undefined): void {
    if (!this.isActive) return;
    const { history } = this;
    const checks = history
      .checksOf(step)
      .map((watchable) => ({ check: watchable.check, past: history.pastOf(watchable, names) }));
    for (const follower of this.unfinished)
      follower.stepPassed({ checks, beganUs, waitsFor: awaitedBy(step) });
    this.followOutages();
    if (passed) this.watchChecksOf(step, names, passed);
    history.ends(step);
  }

  /** `always` and `never` end here, so they too may miss what a late action causes. */
  timelineEnded(monitored: PassedChecks): void {
    const { timeline, actions, scenario, names } = this.context;
    this.earlyChecks.timelineEnded();
    if (!this.isActive) return;
    this.watchChecksOf(undefined, names, monitored);
    const lastChangeUs = Math.max(this.lastCommandUs, actions.endedUs);
    if (scenario.workloads.length > 0)
      this.endOfLoad = { timeUs: timeline.now, stretch: actions.count, lastChangeUs };
  }

  /** Resumes the timeline, which ends again once no check needs more time. */
  beginOvertime(): void {
    const { timeline } = this.context;
    const poll = () => {
      this.followOutages();
      if (this.needsOvertime) timeline.lane.at(timeline.now + POLL_US, poll);
      else timeline.end();
    };
    this.isInOvertime = true;
    timeline.resume();
    timeline.lane.at(timeline.now + POLL_US, poll);
  }

  /** The run's own verdict has been made, so a failure in overtime becomes a note. */
  failedInOvertime(reason: FailureReason): void {
    if (reason.kind === 'kernel/too-long') return;
    const why = msg`[failed-after-last-step] the run failed after its last step: ${reason.message}`;
    this.noteFailure(why, { title: 'timeline', at: reason.at });
    this.context.timeline.end();
  }

  private noteFailure(why: Text, noted: Noted): void {
    const { notes, scenario } = this.context;
    if (scenario.checksMustLast)
      notes.add('check/not-verified', { why }, noted, [], { rule: 'check/not-verified:any-watch' });
  }

  private followOutages(): void {
    for (const follower of this.unfinished) {
      follower.followOutage();
      if (follower.isFinished) follower.close();
    }
    this.unfinished = this.unfinished.filter(({ isFinished }) => !isFinished);
  }

  private watchChecksOf(step: Step | undefined, names: BoundNames, passed: PassedChecks): void {
    const { scenario, actions } = this.context;
    for (const watchable of this.history.checksOf(step)) {
      if (hasOwnDuration(watchable) || actions.count === 0) continue;
      const isEarly = this.earlyChecks.addIfEarly(watchable, names);
      const mustLast =
        scenario.checksMustLast && !isExcused(watchable, LASTING_CHECK_CODES, scenario);
      if (passed.lapse) {
        if (mustLast) this.addLapse(watchable, passed.lapse);
      } else if (isEarly || mustLast) this.follow(watchable, names, passed, isEarly);
    }
  }

  private follow(
    watchable: WatchableCheck,
    names: BoundNames,
    source: PassedChecks,
    isEarly: boolean,
  ): void {
    const { context, harm } = this;
    const { check } = watchable;
    const wasHarmPending = isEarly && harm.exists;
    const passed = {
      check,
      place: this.earlyChecks.placeOf(watchable),
      past: this.history.pastOf(watchable, names),
      wasHarmPending,
      mayNeedLongWatch: isEarly && (wasHarmPending || !context.scenario.checksMustLast),
    };
    const onError = (error: unknown) =>
      this.noteFailure(messageAt(error as Error, 'message'), check);
    try {
      const follower = new Follower(context, harm, passed, source, onError);
      this.followers.push(follower);
      this.unfinished.push(follower);
    } catch (error) {
      onError(error);
    }
  }

  private addLapse(
    watchable: WatchableCheck,
    { heldUs, check, fall }: NonNullable<PassedChecks['lapse']>,
  ): void {
    const isUndisturbed = this.lastCommandUs <= heldUs;
    if (check !== watchable.check || !isUndisturbed || fall.afterUs > SHORT_WATCH_US) return;
    this.lapsed.push({
      place: this.earlyChecks.placeOf(watchable),
      fate: fall.isProgress ? 'transient' : 'fell',
      fall,
      wasUnknown: false,
      wasHarmPending: false,
      placeUnderLoad: undefined,
    });
  }
}

function awaitedBy(step: Step): LaterStep['waitsFor'] {
  if (step.verb === 'wait') return 'event' in step.until ? 'event' : undefined;
  return 'within' in step && step.within ? 'check' : undefined;
}
