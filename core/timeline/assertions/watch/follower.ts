/** Follows one check through the rest of the run itself, and tells what became of it. It leaves the trace as it is. */

import type { Check } from '../../../scenario/step-parts.ts';
import type { CheckFate, Fall, FollowedCheck, WatchPlace } from '../../../scenario/watches.ts';
import type { CheckPast } from './check-history.ts';
import {
  becameTrueAfter,
  type CheckWithPast,
  contradicts,
  firstTrueUs,
  SAME_MOMENT_US,
} from './expected-change.ts';
import { FallDetector } from './fall-detector.ts';
import type { Outage, PendingHarm } from './pending-harm.ts';
import type { WatchContext } from './watch-context.ts';
import { type PassedChecks, SHORT_WATCH_US } from './watchable-checks.ts';

export interface PassedCheck {
  readonly check: Check;
  readonly place: WatchPlace;
  readonly past: CheckPast | undefined;
  readonly wasHarmPending: boolean;
  /** It gets the long watch, unless the run shows that the timeline ends the outage or expects a change. */
  readonly mayNeedLongWatch: boolean;
}

/** A step that has passed after the followed check. */
export interface LaterStep {
  readonly checks: readonly CheckWithPast[];
  readonly beganUs: number;
  /** It has `within`, or waits for an event. */
  readonly waitsFor: 'check' | 'event' | undefined;
}

/** The moment at which the workloads were asked to stop. */
export interface EndOfLoad {
  readonly timeUs: number;
  readonly stretch: number;
  /** When the timeline last did something to a host. */
  readonly lastChangeUs: number;
}

interface FallCircumstances {
  readonly actionCount: number;
  readonly isDuringAction: boolean;
  /** A daemon has exited by itself since the check passed. */
  readonly followsCrash: boolean;
}

export class Follower {
  private readonly detector: FallDetector;
  private readonly actionCount: number;
  private readonly followsWait: boolean;
  /** The check was false before the last harm, so it asserts an effect of that and not a recovery. */
  private readonly isEffect: boolean;
  private readonly trueSinceUs: number;
  /** The outage in which the timeline has waited. */
  private readonly outage: Outage | undefined;
  private outageEndUs: number | undefined;
  private settled: Extract<CheckFate, 'expected' | 'outlasted'> | undefined;
  private atFall: FallCircumstances | undefined;

  constructor(
    private readonly context: WatchContext,
    harm: PendingHarm,
    private readonly passed: PassedCheck,
    source: PassedChecks,
    onError: (error: unknown) => void,
  ) {
    const { actions, timeline } = context;
    const { check, past, mayNeedLongWatch } = passed;
    const harmUs = actions.harm?.beganUs ?? timeline.now;
    this.actionCount = actions.count;
    this.followsWait = actions.hasWaitedSinceHarm;
    this.isEffect = firstTrueUs(past, harmUs) !== undefined;
    this.trueSinceUs = past ? (past.signal?.samples.at(-1)?.time ?? timeline.now) : 0;
    this.outage = mayNeedLongWatch && this.followsWait ? harm.currentOutage(harmUs) : undefined;
    const world = source.viewOf(check);
    world.isQuiet = true;
    const onFall = () => {
      const followsCrash = harm.crashUs > this.detector.openedUs;
      this.atFall = { actionCount: actions.count, isDuringAction: actions.isActing, followsCrash };
    };
    const isTransient = source.isTransient?.(check);
    this.detector = new FallDetector(context, check, world, { onFall, onError }, isTransient);
    this.detector.start();
    if (!mayNeedLongWatch)
      timeline.lane.at(this.shortEndUs, () => this.detector.isWatching && this.close());
  }

  /** The time until which the run must go on for this check. */
  get dueUs(): number {
    const { actions, scenario } = this.context;
    if (!this.detector.isWatching) return 0;
    if (this.outage && actions.count > this.actionCount)
      return (this.outageEndUs ?? actions.endedUs) + SHORT_WATCH_US;
    return scenario.checksMustLast ? this.shortEndUs : 0;
  }

  /** Whether no later step can change what became of the check. */
  get isFinished(): boolean {
    const { atFall, detector } = this;
    const { actions, timeline } = this.context;
    if (this.settled) return true;
    if (!atFall) return !detector.isWatching;
    if (atFall.isDuringAction) return actions.count > atFall.actionCount;
    return actions.hitBetween(detector.openedUs + detector.fall!.afterUs, timeline.now);
  }

  close(): void {
    this.detector.close();
  }

  /** Called between steps, and regularly after the last one. */
  followOutage(): void {
    const { outage, detector, outageEndUs } = this;
    const { timeline, actions } = this.context;
    if (!outage || !detector.isWatching || actions.count === this.actionCount) return;
    const isOver = outage.isOver();
    const hasNewHarm = outageEndUs !== undefined && actions.hitBetween(outageEndUs, timeline.now);
    // A daemon that exits right after its restart has not ended the outage.
    this.outageEndUs = isOver || hasNewHarm ? (outageEndUs ?? timeline.now) : undefined;
    if (this.outageEndUs === undefined || timeline.now < this.outageEndUs + SHORT_WATCH_US) return;
    if (!detector.unknown) this.settled = 'outlasted';
    detector.close();
  }

  stepPassed(later: LaterStep): void {
    this.detector.sample();
    if (!this.isFinished && this.isExpectedBy(later)) this.settled = 'expected';
  }

  result(endOfLoad: EndOfLoad | undefined): FollowedCheck {
    const { place, wasHarmPending } = this.passed;
    const { fall, unknown, wasUnknown } = this.detector;
    return {
      place,
      fate: this.settled ?? this.fate(endOfLoad),
      fall: fall ?? unknown,
      wasUnknown,
      wasHarmPending,
      placeUnderLoad:
        endOfLoad && this.lackedLoad(endOfLoad)
          ? { ...place, stretch: endOfLoad.stretch }
          : undefined,
    };
  }

  private get shortEndUs(): number {
    return this.detector.openedUs + SHORT_WATCH_US;
  }

  private get wasDisturbed(): boolean {
    return this.context.actions.beginAfter(this.actionCount) < this.shortEndUs;
  }

  private isExpectedBy({ checks, beganUs, waitsFor }: LaterStep): boolean {
    const { atFall, passed } = this;
    const { fall, openedUs } = this.detector;
    if (!fall || !atFall || this.detector.isTrue) return false;
    const { actions, timeline } = this.context;
    const fallUs = openedUs + fall.afterUs;
    // What another action has caused says nothing about the fault that an early check has missed.
    const hasOtherCause = atFall.isDuringAction || actions.hitBetween(openedUs, fallUs);
    if (passed.mayNeedLongWatch && hasOtherCause) return false;
    if (checks.some((later) => contradicts(later, passed.check, openedUs))) return true;
    if (passed.mayNeedLongWatch && !this.followsWait) return false;

    const awaitedUs =
      waitsFor === 'event'
        ? [timeline.now]
        : checks.flatMap(({ past }) => firstTrueUs(past, fallUs) ?? []);
    if (awaitedUs.some((timeUs) => Math.abs(timeUs - fallUs) <= SAME_MOMENT_US)) return true;
    // One stage of a failover gives way to the next.
    const isNextStage =
      (waitsFor !== undefined && fallUs >= beganUs) ||
      checks.some(({ past }) => becameTrueAfter(past, fallUs));
    return this.isEffect && isNextStage && !atFall.followsCrash;
  }

  private fate(endOfLoad: EndOfLoad | undefined): CheckFate {
    const { fall, unknown, openedUs } = this.detector;
    const { timeline, actions } = this.context;
    const { outageEndUs = Number.POSITIVE_INFINITY } = this;
    if (fall && actions.hitBetween(outageEndUs, openedUs + fall.afterUs)) return 'outlasted';
    if (fall && fall.afterUs <= SHORT_WATCH_US) return this.fateOfFall(fall, endOfLoad);
    if (timeline.now < this.shortEndUs) return 'unfinished';
    if (!unknown || unknown.afterUs > SHORT_WATCH_US) return 'lasted';
    return this.wasDisturbed ? 'changed' : this.fateOfFall(unknown, endOfLoad);
  }

  private fateOfFall(fall: Fall, endOfLoad: EndOfLoad | undefined): CheckFate {
    const { actions } = this.context;
    const { openedUs } = this.detector;
    const fallUs = openedUs + fall.afterUs;
    if (fall.isProgress) return 'transient';
    if (
      !this.atFall?.followsCrash &&
      actions.explainsChange(fallUs, { count: this.actionCount, timeUs: openedUs })
    )
      return 'changed';
    if (actions.beginAfter(this.actionCount) <= fallUs) return 'fell-after-action';
    if (fall.followsFaultChange) return 'changed';
    const hasLoadEnded = endOfLoad && openedUs <= endOfLoad.timeUs && endOfLoad.timeUs < fallUs;
    return hasLoadEnded ? 'fell-without-load' : 'fell';
  }

  /** Whether it was true when the workloads stopped, but had not been so for long since the last action. */
  private lackedLoad({ timeUs, lastChangeUs }: EndOfLoad): boolean {
    const { openedUs, fall } = this.detector;
    if (openedUs > timeUs && !this.passed.place.isAtEnd) return false;
    if (this.trueSinceUs > timeUs || this.shortEndUs <= timeUs) return false;
    return fall !== undefined || timeUs - Math.max(this.trueSinceUs, lastChangeUs) < SHORT_WATCH_US;
  }
}
