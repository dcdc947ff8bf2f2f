/**
 * Finds the checks that have passed without ever being false since the last fault. They may have come before the
 * fault took effect, which only a replay can tell (see `CheckWatch`).
 */

import { getOrCreate } from '../../../base/util/maps.ts';
import { allSteps, type Step } from '../../../scenario/model.ts';
import type { EarlyCheck } from '../../../scenario/result.ts';
import { leaves } from '../../../scenario/step-parts.ts';
import { EARLY_CHECK_CODES } from '../../../scenario/strict.ts';
import type { StepScope } from '../../outcome.ts';
import type { RunContext } from '../../run-context.ts';
import { stretches } from '../../temporal/signal.ts';
import type { BoundNames } from '../../view/names.ts';
import type { ActionLog } from '../action-log.ts';
import { namesIn, recordQuietly } from '../quiet-recording.ts';
import type { SignalRecording } from '../signal-recording.ts';
import { WATCH_US, type WatchableCheck, watchableChecks } from './watchable-checks.ts';

/** More steps are not recorded ahead, since each costs time at every event. Their checks count as early. */
const MAX_STEPS_AHEAD = 100;

interface RecordedCheck {
  /** The values of the names in the check. */
  readonly names: string;
  /** Undefined if a selector found nothing at `triedUs`. */
  readonly recording: SignalRecording | undefined;
  readonly triedUs: number;
}

export class EarlyChecks {
  private readonly foundById = new Map<number, EarlyCheck>();
  private readonly checksByStep = new Map<Step | undefined, WatchableCheck[]>();
  private readonly recorded = new Map<WatchableCheck, RecordedCheck>();
  /** The number of actions at the end of the timeline. */
  private finalActionCount: number | undefined;

  constructor(
    private readonly context: RunContext,
    private readonly actions: ActionLog,
  ) {
    for (const watchable of watchableChecks(context.scenario))
      getOrCreate(this.checksByStep, watchable.step, () => []).push(watchable);
  }

  get found(): EarlyCheck[] {
    return [...this.foundById.values()];
  }

  begins(step: Step, { names }: StepScope): void {
    if (!this.actions.order.has(step)) return;
    if (this.context.scenario.earlyChecks !== 'all') return;
    for (const next of this.actions.order.untilNextFault(step).slice(0, MAX_STEPS_AHEAD))
      for (const watchable of this.checksOf(next)) this.record(watchable, names);
  }

  ends(step: Step, { names }: StepScope): void {
    if (this.context.scenario.earlyChecks !== 'all') return;
    for (const watchable of this.checksOf(step))
      if (this.isEarly(watchable, names)) this.add(watchable);
    // The rounds that did not run may have been recorded too.
    for (const watchable of allSteps([step]).flatMap((ended) => this.checksOf(ended)))
      this.forget(watchable);
  }

  /** `always` and `never` end here, so they too may miss what a late fault causes. */
  timelineEnded(): void {
    this.finalActionCount = this.actions.count;
    if (this.context.scenario.earlyChecks !== 'all') return;
    for (const watchable of this.checksOf(undefined))
      if (this.isEarly(watchable, this.context.names)) this.add(watchable);
  }

  /** Adds the checks of a step that has the note `check/too-soon`. */
  addNoted(step: Step): void {
    for (const watchable of this.checksOf(step))
      if (!this.isExcused(watchable, ['check/too-soon'])) this.add(watchable);
  }

  private checksOf(step: Step | undefined): readonly WatchableCheck[] {
    return this.checksByStep.get(step) ?? [];
  }

  /** A final check is watched from the end of the timeline, since a fault may only show while the workloads run. */
  private add({ id, check }: WatchableCheck): void {
    const { context, finalActionCount } = this;
    const isAtEnd =
      finalActionCount !== undefined && namesIn(context, [check], context.names) !== undefined;
    const afterActions = isAtEnd ? finalActionCount : this.actions.count;
    // The workloads stop between the end of the timeline and the other final checks.
    const stretch = finalActionCount !== undefined && !isAtEnd ? afterActions + 1 : afterActions;
    this.foundById.set(id, { id, stretch, isAtEnd });
  }

  private isEarly(watchable: WatchableCheck, names: BoundNames): boolean {
    const { context } = this;
    const { harm } = this.actions;
    if (!harm || context.timeline.now - harm.endedUs >= WATCH_US) return false;
    return (
      !this.isExcused(watchable, EARLY_CHECK_CODES) &&
      !this.wasUntrueSince(harm.beganUs, watchable, names)
    );
  }

  private isExcused({ check, step }: WatchableCheck, codes: readonly string[]): boolean {
    const ofChecks = leaves(step?.checks ?? [check]).flatMap(({ excused = [] }) => excused);
    const excuses = [...ofChecks, ...(this.context.scenario.silencedNotes ?? [])];
    return codes.some((code) => excuses.includes(code));
  }

  /** A check that was not recorded, because its names were bound later, is not known to have been untrue. */
  private wasUntrueSince(timeUs: number, watchable: WatchableCheck, names: BoundNames): boolean {
    const recorded = this.recorded.get(watchable);
    if (!recorded || recorded.names !== namesIn(this.context, [watchable.check], names))
      return false;
    const { recording, triedUs } = recorded;
    if (!recording) return triedUs >= timeUs;
    // A fault can make a check true at the instant at which it begins.
    return stretches(recording.signal, timeUs - 1).some(({ truth }) => truth !== true);
  }

  private record(watchable: WatchableCheck, names: BoundNames): void {
    const { context } = this;
    const checks = [watchable.check];
    const values = namesIn(context, checks, names);
    const known = this.recorded.get(watchable);
    if (values === undefined) return;
    // A selector that found nothing since the last harm has already shown that the check was untrue.
    const isCurrent =
      known?.recording || (known?.triedUs ?? -1) >= (this.actions.harm?.beganUs ?? 0);
    if (known?.names === values && isCurrent) return;
    this.forget(watchable);
    const isFromNow = watchable.step?.within?.since !== undefined;
    const recording = recordQuietly(context, { checks, names, isFromNow });
    this.recorded.set(watchable, { names: values, recording, triedUs: context.timeline.now });
  }

  private forget(watchable: WatchableCheck): void {
    this.recorded.get(watchable)?.recording?.close();
    this.recorded.delete(watchable);
  }
}
