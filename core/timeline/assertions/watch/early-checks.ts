/**
 * Finds the checks that have passed without ever being false since the last fault. They may have come before the
 * fault took effect, which only a watch can tell.
 */

import type { Registry } from '../../../plugin/loading/registry.ts';
import type { Step } from '../../../scenario/model.ts';
import { type Leaf, leaves } from '../../../scenario/step-parts.ts';
import { EARLY_CHECK_CODES, LASTING_CHECK_CODES } from '../../../scenario/strict.ts';
import type { EarlyCheck, WatchPlace } from '../../../scenario/watches.ts';
import { stretches } from '../../temporal/signal.ts';
import type { BoundNames } from '../../view/names.ts';
import { eventKindsReadByChecks } from '../check-needs.ts';
import { namesIn } from '../quiet-recording.ts';
import type { CheckHistory, CheckPast } from './check-history.ts';
import type { PendingHarm } from './pending-harm.ts';
import type { WatchContext } from './watch-context.ts';
import { isExcused, LONG_WATCH_US, type WatchableCheck } from './watchable-checks.ts';

/** An old log line or an operation from before the fault satisfies these for ever. */
const CHECKS_OF_THE_PAST = ['log', 'file', 'measure'];

export class EarlyChecks {
  private readonly foundById = new Map<number, EarlyCheck>();
  /** The number of actions at the end of the timeline. */
  private finalActionCount: number | undefined;

  constructor(
    private readonly context: WatchContext,
    private readonly history: CheckHistory,
    private readonly pendingHarm: PendingHarm,
  ) {}

  get found(): EarlyCheck[] {
    return [...this.foundById.values()];
  }

  timelineEnded(): void {
    this.finalActionCount = this.context.actions.count;
  }

  /** Adds the checks of a step that has the note `check/too-soon`. */
  addNoted(step: Step): void {
    for (const watchable of this.history.checksOf(step))
      if (!isExcused(watchable, ['check/too-soon'], this.context.scenario))
        this.foundById.set(watchable.id, this.placeOf(watchable));
  }

  /** Returns whether the check, which has just passed, is early. */
  addIfEarly(watchable: WatchableCheck, names: BoundNames): boolean {
    const { scenario, actions, timeline, registry } = this.context;
    if (this.foundById.has(watchable.id)) return true;
    if (isExcused(watchable, [...EARLY_CHECK_CODES, ...LASTING_CHECK_CODES], scenario))
      return false;
    const past = this.history.pastOf(watchable, names);
    const hasMissed = (beganUs: number, endedUs = beganUs) =>
      timeline.now - endedUs < LONG_WATCH_US && !wasUntrueSince(beganUs, past);
    const { harm } = actions;
    const hasMissedHarm = harm !== undefined && hasMissed(harm.beganUs, harm.endedUs);
    if (!hasMissedHarm && !hasMissed(this.pendingHarm.hiddenDamageUs)) return false;
    const isOfLevel4 = !hasMissedHarm || watchable.step?.verb === 'steps';
    if (isOfLevel4 && !scenario.checksMustLast) return false;
    const claimsSurvival = leaves([watchable.check]).every((leaf) =>
      readsPresentState(leaf, registry),
    );
    this.foundById.set(watchable.id, { ...this.placeOf(watchable), isOfLevel4, claimsSurvival });
    return true;
  }

  /** A final check is watched from the end of the timeline, since a fault may only show while the workloads run. */
  placeOf({ id, check }: WatchableCheck): WatchPlace {
    const { context, finalActionCount } = this;
    const isAtEnd =
      finalActionCount !== undefined && namesIn(context, [check], context.names) !== undefined;
    const afterActions = isAtEnd ? finalActionCount : context.actions.count;
    // The workloads stop between the end of the timeline and the other final checks.
    const stretch = finalActionCount !== undefined && !isAtEnd ? afterActions + 1 : afterActions;
    return { id, stretch, isAtEnd };
  }
}

/** A check that was not recorded is not known to have been untrue. */
function wasUntrueSince(timeUs: number, past: CheckPast | undefined): boolean {
  if (!past) return false;
  if (!past.signal) return past.triedUs >= timeUs;
  // A fault can make a check true at the instant at which it begins.
  return stretches(past.signal, timeUs - 1).some(({ truth }) => truth !== true);
}

/** With `except`, the author expects a takeover, which has not happened if the check was true all along. */
function readsPresentState(leaf: Leaf, registry: Registry): boolean {
  const { expectation, options } = leaf;
  if (CHECKS_OF_THE_PAST.includes(expectation) || options.except !== undefined) return false;
  return expectation === 'cluster' || eventKindsReadByChecks(registry, [leaf]).size === 0;
}
