/**
 * Shrinks a failed storm (a generated fault schedule) to a scenario that is short enough to read and to keep as a test.
 *
 * The search is greedy: change the best storm so far, run it, and keep the change if the failure remains. If a storm
 * pauses m1, kills m2 and powers off m3, and the write is also lost with the power failure alone, only that fault
 * stays. Runs are deterministic, so one run decides each candidate. Real processes use `../real/reproduce.ts` instead.
 *
 * This file orders the passes. `halve-faults.ts` removes many faults at once, `simpler-steps.ts` reduces the options,
 * hosts and durations of one step, and `smallest-storm.ts` ensures that the result still shows the same bug.
 *
 * Order matters. `pinRandomSelectors` runs early, or removing one step could change the hosts that other steps hit.
 * `dropEach` works backwards, since earlier steps decide the timing of later ones. Passes repeat until nothing changes,
 * since one removal can enable another. `tryOneLongerFault` handles short faults that only together outlast a timeout.
 *
 * `isMinimal` means that no single fault can be removed, not that no smaller storm exists. `shrinkWithShortLimit` saves
 * time with a shorter recovery limit, and must confirm its result with the full one: otherwise a service that is merely
 * slow would be reported as never recovering.
 */

import { isSameSymptom } from '../../trials/symptom.ts';
import { shortLimitMs } from '../storm/pace.ts';
import {
  createWaitAction,
  drawnFaults,
  formatStormDuration,
  isHold,
  isUserAction,
  pacedWaitsOf,
  type Storm,
  type StormAction,
  strikesDuringCommand,
} from '../storm/storm.ts';
import type { StormRunner, Trial } from '../trial.ts';
import { dropChangeOfLeader, dropRanges, hasManyFaults, narrowToFailure } from './halve-faults.ts';
import { withOneLongerFault } from './longer-fault.ts';
import { pinRandomSelectors } from './pin-selectors.ts';
import { simplifySteps } from './simpler-steps.ts';
import { SmallestStorm } from './smallest-storm.ts';
import {
  isFault,
  isLongHold,
  stepsThatRan,
  stepsUntilFailure,
  withJoinedWaits,
  withOnlyHold,
  withoutKey,
  withoutStep,
} from './step-edits.ts';

/** After this many distinct candidates, `shrinkLong` only tries to remove faults. */
const MAX_RUNS = 60;
/** Irregular, so that they meet periodic work in different phases. */
const DELAYS_IN_FAILOVERS = [0.013, 0.047, 0.11, 0.23, 0.37, 0.61, 0.89, 1.3];

interface Shrunk {
  readonly trial: Trial;
  readonly isMinimal: boolean;
}

/** Shrinks a failed storm. Passes each smaller storm to `onSmaller`, so that an interruption loses little progress. */
export async function shrink(
  failed: Trial,
  trials: StormRunner,
  onSmaller: (trial: Trial) => void,
): Promise<Shrunk> {
  const quickResult = await shrinkWithShortLimit(failed, trials);
  if (quickResult) return quickResult;
  const shrinker = new Shrinker(new SmallestStorm(failed, trials, onSmaller));
  // A determinism failure cannot be reproduced reliably, so it is not shrunk.
  if (failed.result.failure?.kind !== 'executor/not-deterministic') await shrinker.run();
  return { trial: shrinker.best.trial, isMinimal: shrinker.isMinimal };
}

/**
 * If the service never recovers, each run spends most of its time waiting. So this shrinks with a short recovery limit,
 * and returns undefined unless the result fails in the same way with the full limit.
 */
async function shrinkWithShortLimit(
  failed: Trial,
  trials: StormRunner,
): Promise<Shrunk | undefined> {
  const { own, nemesis } = trials.subjects[failed.storm.subject]!;
  if (!own || !failed.phase || failed.symptom!.isExact) return undefined;

  const limitMs = shortLimitMs(own.pace);
  if (limitMs * 1_000 >= nemesis.within) return undefined;

  const storm = { ...failed.storm, shortLimit: formatStormDuration(limitMs) };
  const shrinker = new Shrinker(new SmallestStorm({ ...failed, storm }, trials, () => {}));
  await shrinker.run();
  // No candidate was accepted, perhaps because this symptom appears only with the full limit.
  if (shrinker.best.trial.result === failed.result) return undefined;

  const trial = await trials.runInDetail({ ...shrinker.best.storm, shortLimit: undefined });
  const isConfirmed = isSameSymptom(trial.symptom, failed.symptom!);
  return isConfirmed ? { trial, isMinimal: shrinker.isMinimal } : undefined;
}

class Shrinker {
  /** True if removing any one of the remaining faults changes the failure. */
  isMinimal = false;

  constructor(readonly best: SmallestStorm) {}

  private get storm(): Storm {
    return this.best.storm;
  }

  async run(): Promise<void> {
    await this.best.tryChange({ uptimeUs: undefined });
    // Every later run is cheaper once the storm is short.
    if (hasManyFaults(this.storm)) await narrowToFailure(this.best);
    await this.cutAfterFailure();

    const { coverage } = this.best.trial;
    if (coverage) await this.best.tryChange(pinRandomSelectors(this.storm, coverage));
    await this.best.tryChange({ skipsWaits: true });
    await this.best.tryChange({ actions: stepsThatRan(this.best.trial) });

    if (this.storm.lasting)
      await this.best.tryChange({ actions: this.storm.actions.filter(isUserAction) });
    if (this.storm.kind === 'long' && this.storm.isRepeated)
      await this.best.tryChange({ isRepeated: false });
    if (strikesDuringCommand(this.storm)) await this.best.tryChange({ trigger: undefined });
    if (pacedWaitsOf(this.storm)) await this.shrinkPaced();
    else await this.shrinkLong();
    await this.tryOneLongerFault();
    while (await this.dropFaultWithOtherTiming()) await this.shrinkPaced();
    this.isMinimal = !this.best.isInterrupted;

    // Drop the handles that no `heal` uses. Keep `if possible`, since an awaited event may not occur once the bug is
    // fixed.
    const { actions } = this.storm;
    const withoutUnusedHandle = (action: StormAction) =>
      actions.some(({ step }) => step.heal === action.step.as) ? action : withoutKey(action, 'as');
    await this.best.tryChange({ actions: actions.map(withoutUnusedHandle) });
  }

  /** The times of a paced storm matter, so whole steps go before any step is changed. */
  private async shrinkPaced(): Promise<void> {
    if (hasManyFaults(this.storm)) await dropRanges(this.best);
    await this.dropEach(isFault);
    await dropChangeOfLeader(this.best);

    // Try the held call without the pause, unless the service is checked during the fault: it must survive a paused
    // daemon, but need not survive a call that never ends.
    const isChecked = this.storm.actions.some(({ loss }) => loss);
    const longHolds = isChecked ? [] : this.storm.actions.filter(isLongHold);
    for (const { link } of longHolds)
      await this.best.tryChange({ actions: withOnlyHold(this.storm.actions, link) });
    await this.dropKeys();
    await this.dropClients();

    // Without a fault, the steps around it may become unnecessary too.
    let hasLostFault = true;
    while (hasLostFault) {
      await this.best.tryChange({ actions: withJoinedWaits(this.storm.actions) });
      await this.dropEach(
        (action) => !isFault(action) && !action.isWarmUp && action.phase !== 'before-faults',
      );
      await simplifySteps(this.best);

      hasLostFault = false;
      while (await this.dropEach((action) => isFault(action) || isHold(action)))
        hasLostFault = true;
    }
    await this.best.tryChange({ actions: withJoinedWaits(this.storm.actions) });
  }

  private async shrinkLong(): Promise<void> {
    await dropRanges(this.best);

    // Removing one step can make another unnecessary, so repeat until nothing changes.
    for (let before: Storm | undefined; before !== this.storm;) {
      before = this.storm;
      await this.dropEach(isFault);
      if (this.best.runs > MAX_RUNS) continue;
      await this.dropKeys();
      await this.best.tryChange({ actions: withJoinedWaits(this.storm.actions) });
      await this.best.tryChange({ uptimeUs: undefined });
      await this.dropEach((action) => !isFault(action));
      await simplifySteps(this.best);
      await this.dropClients();
    }
  }

  private async tryOneLongerFault(): Promise<void> {
    const candidates = withOneLongerFault(this.best.trial, this.best.subject);
    if (!(await this.best.tryAny(candidates))) return;

    // The new storm is longer, and that alone may make it fail.
    await this.dropEach(isFault);
    await simplifySteps(this.best);
  }

  /**
   * A fault can be needed only because it shifts the timing, so that another fault hits a race. Tries to remove each one
   * again, with the rest of the storm a little later. Only the storms of a user's own service are cheap enough for that.
   */
  private async dropFaultWithOtherTiming(): Promise<boolean> {
    const { own } = this.best.subject;
    const { actions } = this.storm;
    if (!own || drawnFaults(this.storm).length < 2) return false;

    const shorter = actions.flatMap((action, at) =>
      isFault(action) && !isUserAction(action) ? [withoutStep(actions, at)] : [],
    );
    const candidates = DELAYS_IN_FAILOVERS.flatMap((failovers) => {
      const delay = createWaitAction(Math.ceil(failovers * own.pace.failoverMs));
      return shorter.map((rest) => ({
        actions: rest.toSpliced(rest.findLastIndex(isUserAction) + 1, 0, delay),
      }));
    });
    return this.best.tryAny(candidates);
  }

  private async dropKeys(): Promise<void> {
    for (const layer of this.storm.keys)
      await this.best.tryChange({ keys: this.storm.keys.filter((key) => key !== layer) });
  }

  private async cutAfterFailure(): Promise<void> {
    const actions = stepsUntilFailure(this.best.trial);
    if (actions.length < this.storm.actions.length)
      await this.best.tryChange({ actions, skipsWaits: true, lasting: undefined });
  }

  /** Tries to remove each candidate, last to first. Returns whether any was removed. */
  private async dropEach(isCandidate: (action: StormAction) => boolean): Promise<boolean> {
    const before = this.storm;
    if (this.storm.lasting && isCandidate(this.storm.lasting))
      await this.best.tryChange({ lasting: undefined });
    for (let at = this.storm.actions.length - 1; at >= 0; at--) {
      const { actions } = this.storm;
      const action = actions[at];
      if (action && isCandidate(action))
        await this.best.tryChange({ actions: withoutStep(actions, at) });
    }
    return this.storm !== before;
  }

  /** Removes the workloads and audits that the failure does not need. */
  private async dropClients(): Promise<void> {
    const { addsWorkloads, workloads, audits } = this.best.subject;
    if (audits.length > 0 || this.storm.actions.some(({ audit }) => audit))
      await this.best.tryChange({ skipsAudits: true });
    const names = addsWorkloads ? Object.keys(workloads) : [];
    for (const name of names) {
      const { idle = [] } = this.storm;
      if (idle.length + 1 < names.length && !idle.includes(name))
        await this.best.tryChange({ idle: [...idle, name] });
    }
  }
}
