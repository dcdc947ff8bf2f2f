/**
 * Opens the signal of each `expect` and `wait` at the earliest moment that the step refers to. With `since`, that is
 * before the step begins, so the steps in between cannot change its verdict.
 *
 * After each step, `openAhead` starts the recordings whose `since` has come. When such a step begins, `take` hands its
 * recording over. If a name that it uses was bound anew meanwhile, or its check threw, a new one starts instead.
 */

import { memoize } from '../../base/util/maps.ts';
import type { Truth } from '../../base/util/truth.ts';
import type { Verdict } from '../../plugin/matchers/world.ts';
import { allSteps, type Step } from '../../scenario/model.ts';
import type { TimeLimit } from '../../scenario/step-parts.ts';
import { SECOND } from '../../simulator/kernel/time.ts';
import { PATIENCE_US } from '../actions/commands.ts';
import { isStepError } from '../failure-draft.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { StepScope } from '../step-scope.ts';
import { type Window, type WindowDecision, windowFrom } from '../temporal/within.ts';
import type { BoundNames } from '../view/names.ts';
import { Attempts } from './attempts.ts';
import { checksOf, namesUsedBy } from './check-needs.ts';
import { CheckRun } from './check-run.ts';
import { lastFaultUs } from './new-lines.ts';
import { SignalRecording } from './signal-recording.ts';

type CheckingStep = Step<'expect' | 'wait'>;

export interface StepSignal {
  readonly recording: SignalRecording;
  readonly attempts: Attempts;
  /** Resolves once the signal decides the step. Rejects if a check throws. */
  readonly decided: Promise<{ readonly window: Window; readonly decision: WindowDecision }>;
}

export class StepSignals implements RunObserver {
  /** The signals of steps that have not begun. `key` has the values of the names with which each was opened. */
  private readonly openedAhead = new Map<
    Step,
    { readonly key: string; readonly signal: StepSignal }
  >();
  private readonly begun = new WeakSet<Step>();
  private readonly stepsWithSince = new WeakMap<readonly Step[], readonly CheckingStep[]>();

  constructor(private readonly context: RunContext) {}

  onStepPass(_step: Step, scope: StepScope): void {
    this.openAhead(scope);
  }

  /** Opens the signals of later steps whose `since` has come. A step that begins at this instant opens its own. */
  openAhead(scope: StepScope): void {
    const isDue = ({ within }: CheckingStep) => scope.names.timeOf(within!.since!) !== undefined;
    if (!this.upcomingSteps(scope).some(isDue)) return;
    const { lane } = this.context.timeline;
    const names = scope.names.branch();
    lane.at(lane.now, () => {
      lane.markWoken();
      for (const step of this.upcomingSteps(scope)) this.openStepAhead(step, names);
    });
  }

  /** Returns the signal of a step that begins now. `since` is the time that its `since` names. @throws SelectionError */
  take(step: CheckingStep, { names, path }: StepScope, since: number | undefined): StepSignal {
    this.begun.add(step);
    const opened = this.openedAhead.get(step);
    this.openedAhead.delete(step);
    if (opened && opened.key === this.keyOf(step, names) && !opened.signal.recording.hasFailed)
      return step.within!.min > 0 ? this.withStepBegin(opened.signal) : opened.signal;
    opened?.signal.recording.close();
    return this.open(step, names, path, since);
  }

  /** Stops recording for the steps of a finished list, of which `skip` or `choose` may have left some out. */
  closeAll(steps: readonly Step[]): void {
    for (const step of this.withSince(steps)) {
      this.openedAhead.get(step)?.signal.recording.close();
      this.openedAhead.delete(step);
    }
  }

  /**
   * Judges a signal again if it was true before the window's lower bound (`early`), now that the step's start is known.
   * A truth that was left over from before the window, and ended before the step began, then no longer counts.
   */
  private withStepBegin(signal: StepSignal): StepSignal {
    const stepBegan = this.context.timeline.now;
    const decided = signal.decided.then((judged) =>
      judged.decision.kind === 'early'
        ? judge(signal.recording, { ...judged.window, stepBegan })
        : judged,
    );
    return { ...signal, decided };
  }

  private openStepAhead(step: CheckingStep, names: BoundNames): void {
    const key = this.keyOf(step, names);
    const opened = this.openedAhead.get(step);
    if (key === undefined || (opened?.key === key && !opened.signal.recording.hasFailed)) return;
    opened?.signal.recording.close();
    this.openedAhead.delete(step);
    const since = names.timeOf(step.within!.since!);
    // A selector that finds nothing yet is tried again after the next step.
    const signal = ignoringStepErrors(() => this.open(step, names, labelOf(step), since));
    if (!signal) return;
    signal.decided.catch(() => {});
    this.openedAhead.set(step, { key, signal });
  }

  private open(step: CheckingStep, names: BoundNames, label: string, since?: number): StepSignal {
    const { context } = this;
    const { timeline } = context;
    const checks = checksOf(step);
    const throughout = step.verb === 'expect' ? step.throughout : undefined;

    // Events from before the timeline never count, so that an election during the setup cannot satisfy a check.
    const world = context.stepView(
      { names },
      context.randomLabels.of(step, label),
      context.startedAt,
    );

    if (throughout !== undefined) world.measuring = 'so far';
    world.windowStart = this.firstEventTime(step, names, since);
    world.newFromUs = since === undefined ? lastFaultUs(context) : world.windowStart;

    const run = new CheckRun(context, checks, world, { isMonitored: throughout !== undefined });
    const attempts = new Attempts('looked');
    // The effect of the step that `since` names becomes visible after one round trip.
    const isFromStart = since !== undefined && timeline.now <= since + timeline.roundTripUs;
    const sawOf = memoize((verdict: Verdict<Truth>) => verdict.saw);
    const recording = new SignalRecording(timeline, run, {
      from: isFromStart ? since : undefined,
      onSample: (verdict) => step.within && attempts.record(timeline.now, () => sawOf(verdict)),
    });

    const decide = async () => {
      await recording.begun();
      const limits = step.within ?? (step.verb === 'wait' ? longestWait(context) : undefined);
      return judge(recording, windowFrom(since ?? timeline.now, limits, throughout));
    };

    return { recording, attempts, decided: decide() };
  }

  /**
   * The time from which the step counts events. Without `since`, a `wait` needs a new event (`+ 1` excludes this
   * instant), while an `expect` accepts any since the timeline began. If an `expect` has only a deadline and its
   * `since` names a command, it counts from when that was typed, since a command's effects often precede its end.
   */
  private firstEventTime(step: CheckingStep, names: BoundNames, since?: number): number {
    const { timeline, startedAt } = this.context;
    if (step.verb === 'wait') return since ?? timeline.now + 1;
    if (since === undefined) return startedAt;
    const isDeadlineOnly = step.within!.min === 0 && step.throughout === undefined;
    if (!isDeadlineOnly) return since;
    return names.handle(step.within!.since!)?.typedAt ?? since;
  }

  /** Returns the values of all names that the step uses, or undefined if one is not bound yet. */
  private keyOf(step: CheckingStep, names: BoundNames): string | undefined {
    const since = names.timeOf(step.within!.since!);
    const values = names.valuesOf(namesUsedBy(this.context.registry, checksOf(step)));
    return since === undefined || values === undefined ? undefined : `${since} ${values}`;
  }

  /** The steps with `since` that have not begun, and can see the names of this scope. */
  private upcomingSteps({ position }: StepScope): CheckingStep[] {
    const candidates: CheckingStep[] = [];
    for (let list = position; list; list = list.outer)
      candidates.push(...this.withSince(list.steps));
    return candidates.filter((step) => !this.begun.has(step));
  }

  private withSince(steps: readonly Step[]): readonly CheckingStep[] {
    let checkingSteps = this.stepsWithSince.get(steps);
    if (checkingSteps) return checkingSteps;
    checkingSteps = allSteps(steps)
      .filter(isChecking)
      .filter(({ within, skip }) => within?.since !== undefined && skip === undefined);
    this.stepsWithSince.set(steps, checkingSteps);
    return checkingSteps;
  }
}

/**
 * The time limit of a `wait` without `within`. Some events take hours, so it ends just before the run's own time limit,
 * and the failure names the step. If less than an hour is left, the run's limit expires first and is reported.
 */
export function longestWait({ timeline, scenario, mode, uptimeUs }: RunContext) {
  if (!mode.endsWithTimeline) return { min: 0, max: Number.POSITIVE_INFINITY };
  const leftUs = scenario.cluster.limits.time + uptimeUs - timeline.now;
  return { min: 0, max: Math.max(PATIENCE_US, Math.floor(leftUs / SECOND - 1) * SECOND) };
}

/** Judges a signal again, after it has missed its window. */
export function withLaterDeadline(signal: StepSignal, { max }: TimeLimit): StepSignal {
  const decided = signal.decided.then(({ window }) =>
    judge(signal.recording, { ...window, deadline: window.start + max }),
  );
  return { ...signal, decided };
}

/**
 * Decides the window. A measure that held throughout `for` must also pass a last sample, in which an outage that is
 * still open satisfies no upper limit.
 */
async function judge(recording: SignalRecording, window: Window): StepSignal['decided'] {
  const decision = await recording.decide(window);
  if (decision.kind !== 'held' || window.lasts === 0 || !recording.run.readsMeasure)
    return { window, decision };
  recording.sampleLast();
  return {
    window,
    decision: recording.truth === true ? decision : { kind: 'late', at: undefined },
  };
}

function isChecking(step: Step): step is CheckingStep {
  return checksOf(step).length > 0;
}

/** Seeds the random choices of a signal that opens before its step has a path. */
function labelOf({ at }: Step): string {
  return `line/${at.line}`;
}

/** The step itself reports such an error, if it still occurs when the step begins. */
function ignoringStepErrors<T>(open: () => T): T | undefined {
  try {
    return open();
  } catch (error) {
    if (isStepError(error)) return undefined;
    throw error;
  }
}
