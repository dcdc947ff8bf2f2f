/** Records each check from the fault or command before it, so that its past is known when its step passes. */

import { getOrCreate } from '../../../base/util/maps.ts';
import { allSteps, type Step } from '../../../scenario/model.ts';
import type { RunContext } from '../../run-context.ts';
import type { TruthSignal } from '../../temporal/signal.ts';
import type { BoundNames } from '../../view/names.ts';
import type { ActionLog } from '../action-log.ts';
import { namesIn, recordQuietly } from '../quiet-recording.ts';
import type { SignalRecording } from '../signal-recording.ts';
import { type WatchableCheck, watchableChecks } from './watchable-checks.ts';

/** More steps are not recorded ahead, since each costs time at every event. Their checks count as early. */
const MAX_STEPS_AHEAD = 100;

interface RecordedCheck {
  /** The values of the names in the check. */
  readonly names: string;
  /** Undefined if a selector found nothing at `triedUs`. */
  readonly recording: SignalRecording | undefined;
  readonly triedUs: number;
}

export interface CheckPast {
  /** Undefined if a selector found nothing at `triedUs`. */
  readonly signal: TruthSignal | undefined;
  readonly triedUs: number;
}

export class CheckHistory {
  private readonly checksByStep = new Map<Step | undefined, WatchableCheck[]>();
  private readonly recorded = new Map<WatchableCheck, RecordedCheck>();

  constructor(
    private readonly context: RunContext,
    private readonly actions: ActionLog,
  ) {
    for (const watchable of watchableChecks(context.scenario))
      getOrCreate(this.checksByStep, watchable.step, () => []).push(watchable);
  }

  /** Without a step, returns the checks of the scenario's `always` and `never`. */
  checksOf(step: Step | undefined): readonly WatchableCheck[] {
    return this.checksByStep.get(step) ?? [];
  }

  begins(step: Step, names: BoundNames): void {
    const { order } = this.actions;
    if (!order.has(step)) return;
    for (const next of order.untilNextFault(step).slice(0, MAX_STEPS_AHEAD))
      for (const watchable of this.checksOf(next)) this.record(watchable, names);
  }

  ends(step: Step): void {
    // The rounds that did not run may have been recorded too.
    for (const watchable of allSteps([step]).flatMap((ended) => this.checksOf(ended)))
      this.forget(watchable);
  }

  /** Undefined if the check was not recorded with these names, because they were bound later. */
  pastOf(watchable: WatchableCheck, names: BoundNames): CheckPast | undefined {
    const recorded = this.recorded.get(watchable);
    if (!recorded || recorded.names !== namesIn(this.context, [watchable.check], names))
      return undefined;
    return { signal: recorded.recording?.signal, triedUs: recorded.triedUs };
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
    const isFromNow =
      watchable.step?.verb === 'expect' && watchable.step.within?.since !== undefined;
    const recording = recordQuietly(context, { checks, names, isFromNow });
    this.recorded.set(watchable, { names: values, recording, triedUs: context.timeline.now });
  }

  private forget(watchable: WatchableCheck): void {
    this.recorded.get(watchable)?.recording?.close();
    this.recorded.delete(watchable);
  }
}
