/**
 * Finds the checks that have passed without ever being false since the last fault. They may have come before the
 * fault took effect, which only a replay can tell (see `CheckWatch`).
 */

import type { Step } from '../../../scenario/model.ts';
import type { EarlyCheck } from '../../../scenario/result.ts';
import { leaves } from '../../../scenario/step-parts.ts';
import { EARLY_CHECK_CODES } from '../../../scenario/strict.ts';
import type { StepScope } from '../../outcome.ts';
import type { RunContext } from '../../run-context.ts';
import { stretches } from '../../temporal/signal.ts';
import type { BoundNames } from '../../view/names.ts';
import type { ActionLog } from '../action-log.ts';
import { namesIn } from '../quiet-recording.ts';
import { CheckHistory } from './check-history.ts';
import { WATCH_US, type WatchableCheck } from './watchable-checks.ts';

export class EarlyChecks {
  private readonly foundById = new Map<number, EarlyCheck>();
  private readonly history: CheckHistory;
  /** The number of actions at the end of the timeline. */
  private finalActionCount: number | undefined;

  constructor(
    private readonly context: RunContext,
    private readonly actions: ActionLog,
  ) {
    this.history = new CheckHistory(context, actions);
  }

  get found(): EarlyCheck[] {
    return [...this.foundById.values()];
  }

  begins(step: Step, { names }: StepScope): void {
    if (this.context.scenario.earlyChecks === 'all') this.history.begins(step, names);
  }

  ends(step: Step, { names }: StepScope): void {
    if (this.context.scenario.earlyChecks !== 'all') return;
    for (const watchable of this.history.checksOf(step))
      if (this.isEarly(watchable, names)) this.add(watchable);
    this.history.ends(step);
  }

  /** `always` and `never` end here, so they too may miss what a late fault causes. */
  timelineEnded(): void {
    this.finalActionCount = this.actions.count;
    if (this.context.scenario.earlyChecks !== 'all') return;
    for (const watchable of this.history.checksOf(undefined))
      if (this.isEarly(watchable, this.context.names)) this.add(watchable);
  }

  /** Adds the checks of a step that has the note `check/too-soon`. */
  addNoted(step: Step): void {
    for (const watchable of this.history.checksOf(step))
      if (!this.isExcused(watchable, ['check/too-soon'])) this.add(watchable);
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
    const past = this.history.pastOf(watchable, names);
    if (!past) return false;
    if (!past.signal) return past.triedUs >= timeUs;
    // A fault can make a check true at the instant at which it begins.
    return stretches(past.signal, timeUs - 1).some(({ truth }) => truth !== true);
  }
}
