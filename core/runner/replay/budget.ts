/** Limits the work that a run spends after its failure, in case daemons retry in a tight loop. */

/** A few seconds of CPU time. */
export const LONGER_WAIT_EVENTS = 200_000;

/** The hosts may fire this many events after `fromUs`. */
export interface EventBudget {
  readonly fromUs: number;
  readonly events: number;
}

/** Returns a function to call before each window, which says whether the budget is spent. */
export function budgetGuard(
  firedEvents: () => number,
  budget: EventBudget | undefined,
): (timeUs: number) => boolean {
  let firedBefore: number | undefined;
  return (timeUs) => {
    if (!budget || timeUs < budget.fromUs) return false;
    firedBefore ??= firedEvents();
    return firedEvents() - firedBefore > budget.events;
  };
}
