/**
 * Shrinks a failed storm (a generated fault schedule) to a scenario that is short enough to read and to keep as a test.
 *
 * The search is greedy: change the best storm so far, run it, and keep the change if the failure remains. If a storm
 * pauses m1, kills m2 and powers off m3, and the write is also lost with the power failure alone, only that fault
 * stays. Runs are deterministic, so one run decides each candidate. Real processes use `../real/reproduce.ts` instead.
 *
 * The result must still show the same bug. Keeping every candidate that fails would not ensure that, so all changes go
 * through `tryChange`, which has three guards:
 *
 * - `isSameSymptom` rejects a different failure. Otherwise a lost write could shrink to an unrelated timeout.
 * - `isWithinBudget` enforces `nemesis.spare`. Removing the restart between two kills leaves both daemons down at once,
 *   which the user may never have asked the cluster to survive.
 * - `failsWithoutFaults` rejects a candidate that is broken in itself. Without the step that creates a file, a check
 *   for that file fails with the same symptom, and would keep failing after the bug is fixed.
 *
 * Order matters. `pinRandomSelectors` runs early, or removing one step could change the hosts that other steps hit.
 * `dropEach` works backwards, since earlier steps decide the timing of later ones. Passes repeat until nothing changes,
 * since one removal can enable another. `tryOneLongerFault` handles short faults that only together outlast a timeout.
 *
 * `isMinimal` means that no single fault can be removed, not that no smaller storm exists. `shrinkWithShortLimit` saves
 * time with a shorter recovery limit, and must confirm its result with the full one: otherwise a service that is merely
 * slow would be reported as never recovering.
 */

import { halves } from '../../../core/base/util/lists.ts';
import { type FailureSignature, isSameSymptom } from '../../trials/symptom.ts';
import { isWithinBudget } from '../storm/budget.ts';
import {
  createWaitAction,
  formatStormDuration,
  isUserAction,
  type Plain,
  parseMicrosOrZero,
  type Storm,
  type StormAction,
  withoutActions,
} from '../storm/storm.ts';
import type { StormRunner, Trial } from '../trial.ts';
import { withOneLongerFault } from './longer-fault.ts';
import { pinRandomSelectors } from './pin-selectors.ts';

/** After this many distinct candidates, `shrinkLong` only tries to remove faults. */
const MAX_RUNS = 60;
/** Only durations above this are halved. Shorter ones save little time, and the failure often needs them. */
const MIN_SECONDS = 5;
/** Step options that the shrinker tries to remove. */
const OPTIONAL_KEYS = ['before', 'after', 'ports', 'jitter', 'roles', 'torn'];
/** A user's service that has not recovered after this many failovers and answers is unlikely to do so later. */
const SHORT_LIMIT_FAILOVERS = 3;
const MIN_SHORT_LIMIT_SECONDS = 30;
const US_PER_SECOND = 1e6;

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
  const shrinker = new Shrinker(failed, trials, onSmaller);
  // A determinism failure cannot be reproduced reliably, so it is not shrunk.
  if (failed.result.failure?.kind !== 'executor/not-deterministic') await shrinker.run();
  return { trial: shrinker.best, isMinimal: shrinker.isMinimal };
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

  const { failoverMs, answerMs = 0 } = own.pace;
  const pacedSeconds = Math.ceil((SHORT_LIMIT_FAILOVERS * (failoverMs + answerMs)) / 1_000);
  const seconds = Math.max(MIN_SHORT_LIMIT_SECONDS, pacedSeconds);
  if (seconds * US_PER_SECOND >= nemesis.within) return undefined;

  const storm = { ...failed.storm, shortLimit: formatStormDuration(seconds * 1_000) };
  const shrinker = new Shrinker({ ...failed, storm }, trials, () => {});
  await shrinker.run();
  // No candidate was accepted, perhaps because this symptom appears only with the full limit.
  if (shrinker.best.storm === storm) return undefined;

  const trial = await trials.runInDetail({ ...shrinker.best.storm, shortLimit: undefined });
  const isConfirmed = isSameSymptom(trial.symptom, failed.symptom!);
  return isConfirmed ? { trial, isMinimal: shrinker.isMinimal } : undefined;
}

class Shrinker {
  private readonly symptom: FailureSignature;
  private readonly tried = new Set<string>();
  private isInterrupted = false;
  /** True if removing any one of the remaining faults changes the failure. */
  isMinimal = false;

  constructor(
    public best: Trial,
    private readonly trials: StormRunner,
    private readonly onSmaller: (trial: Trial) => void,
  ) {
    this.symptom = best.symptom!;
  }

  private get storm(): Storm {
    return this.best.storm;
  }

  async run(): Promise<void> {
    await this.tryChange({ uptimeUs: undefined });
    await this.cutAfterFailure();
    if (this.best.coverage)
      await this.tryChange(pinRandomSelectors(this.storm, this.best.coverage));
    await this.tryChange({ skipsWaits: true });
    await this.dropStepsNotRun();

    if (this.storm.lasting)
      await this.tryChange({ actions: this.storm.actions.filter(isUserAction) });
    if (this.storm.isRepeated) await this.tryChange({ isRepeated: undefined });
    if (this.storm.trigger) await this.tryChange({ trigger: undefined });
    if (this.storm.paced) await this.shrinkShort();
    else await this.shrinkLong();
    await this.tryOneLongerFault();
    this.isMinimal = !this.isInterrupted;

    // Drop the handles that no `heal` uses. Keep `if possible`, since an awaited event may not occur once the bug is
    // fixed.
    const { actions } = this.storm;
    const withoutUnusedHandle = (action: StormAction) =>
      actions.some(({ step }) => step.heal === action.step.as) ? action : withoutKey(action, 'as');
    await this.tryChange({ actions: actions.map(withoutUnusedHandle) });
  }

  /** A round or a chain has few steps, and its times matter. So only whole steps are tried. */
  private async shrinkShort(): Promise<void> {
    const withAllSteps = this.storm;
    await this.dropEach(isFault);

    // Try the held call without the pause, unless the service is checked during the fault: it must survive a paused
    // daemon, but need not survive a call that never ends.
    const isChecked = this.storm.actions.some(({ loss }) => loss);
    const longHolds = isChecked ? [] : this.storm.actions.filter(isLongHold);
    for (const { link } of longHolds)
      await this.tryChange({ actions: withOnlyHold(this.storm.actions, link) });
    await this.dropKeys();
    await this.dropEach(
      (action) => !isFault(action) && !action.isWarmUp && action.phase !== 'before-faults',
    );
    await this.dropClients();

    let before = withAllSteps;
    while (before !== this.storm) {
      before = this.storm;
      await this.dropEach(isFault);
    }
  }

  private async shrinkLong(): Promise<void> {
    await this.dropRanges();

    // Removing one step can make another unnecessary, so repeat until nothing changes.
    for (let before: Storm | undefined; before !== this.storm; ) {
      before = this.storm;
      await this.dropEach(isFault);
      if (this.tried.size > MAX_RUNS) continue;
      await this.dropKeys();
      await this.tryChange({ actions: withJoinedWaits(this.storm.actions) });
      await this.tryChange({ uptimeUs: undefined });
      await this.dropEach((action) => !isFault(action));
      for (const at of this.storm.actions.keys()) await this.simplify(at);
      await this.dropClients();
    }
  }

  private async tryOneLongerFault(): Promise<void> {
    const { best } = this;
    for (const storm of withOneLongerFault(best, this.trials.subjects[this.storm.subject]!))
      if (this.best === best) await this.tryChange(storm);
    // The new storm is longer, and that alone may make it fail.
    if (this.best !== best) await this.dropEach(isFault);
  }

  private async dropKeys(): Promise<void> {
    for (const layer of this.storm.keys)
      await this.tryChange({ keys: this.storm.keys.filter((key) => key !== layer) });
  }

  /**
   * Removes the steps after the moment of the failure. They can have run, because a history is checked only at the end.
   */
  private async cutAfterFailure(): Promise<void> {
    const { storm, result } = this.best;
    const { atMs } = result.failure!;
    const ended = result.steps.filter(({ setup, endMs }) => !setup && endMs <= atMs);
    const lastEndedStep = Math.max(0, ...ended.map(({ path }) => Number.parseInt(path, 10)));
    const actions = storm.actions.filter((action, at) => action.isOwn || at <= lastEndedStep);
    if (actions.length < storm.actions.length)
      await this.tryChange({ actions, skipsWaits: true, lasting: undefined });
  }

  /** Delta debugging: removes halves, quarters and then single faults, each with the waits before it. */
  private async dropRanges(): Promise<void> {
    const ranges: StormAction[][] = [[]];
    for (const action of this.storm.actions.filter((candidate) => !candidate.isOwn)) {
      ranges.at(-1)!.push(action);
      if (action.kind !== undefined) ranges.push([]);
    }
    ranges.pop();

    const drop = async (batch: readonly StormAction[][]): Promise<void> => {
      const droppedActions = new Set(batch.flat());
      const before = this.storm;
      await this.tryChange(withoutActions(before, (action) => droppedActions.has(action)));
      if (this.storm === before) await dropHalves(batch);
    };

    const dropHalves = async (batch: readonly StormAction[][]): Promise<void> => {
      for (const part of halves(batch)) await drop(part);
    };
    await dropHalves(ranges);
  }

  /** Removes steps that were skipped or come after the failure. A wait that timed out becomes a fixed delay. */
  private async dropStepsNotRun(): Promise<void> {
    const { storm, result } = this.best;
    const actions = storm.actions.flatMap((action, at) => {
      const stepResult = result.steps.find(({ path }) => path === `${at + 1}`);
      const hasPreviousStepRun = result.steps.some(({ path }) => path === `${at}`);
      if (!stepResult) return at === 0 || hasPreviousStepRun ? action : [];
      if (stepResult.skipped === undefined) return action;
      return 'wait' in action.step
        ? createWaitAction(parseMicrosOrZero(action.step.within) / 1_000)
        : [];
    });
    await this.tryChange({ actions });
  }

  /** Tries to remove each candidate, last to first, since earlier steps determine the timing of later ones. */
  private async dropEach(isCandidate: (action: StormAction) => boolean): Promise<void> {
    if (this.storm.lasting && isCandidate(this.storm.lasting))
      await this.tryChange({ lasting: undefined });
    for (let at = this.storm.actions.length - 1; at >= 0; at--) {
      const { actions } = this.storm;
      const action = actions[at];
      if (action && isCandidate(action))
        await this.tryChange({ actions: withoutStep(actions, at) });
    }
  }

  private async simplify(at: number): Promise<void> {
    const current = () => this.storm.actions[at]!;
    const replace = (action: StormAction) =>
      this.tryChange({ actions: this.storm.actions.with(at, action) });
    const change = (step: Plain) => replace({ ...current(), step: { ...current().step, ...step } });
    if (current().isOwn) return;

    for (const key of ['for', 'wait']) {
      for (let before: Storm | undefined; before !== this.storm; ) {
        before = this.storm;
        const halfSeconds = Math.ceil(parseMicrosOrZero(current().step[key]) / 2 / US_PER_SECOND);
        if (halfSeconds >= MIN_SECONDS) await change({ [key]: `${halfSeconds}s` });
      }
    }
    for (const key of OPTIONAL_KEYS) await replace(withoutKey(current(), key));

    for (const host of [current().step.host].flat()) {
      const remainingHosts = [current().step.host].flat().filter((name) => name !== host);
      if (remainingHosts.length > 0)
        await change({ host: remainingHosts.length === 1 ? remainingHosts[0] : remainingHosts });
    }

    const { process } = current().step;
    if (typeof process === 'string') await change({ process: process.replace(/^each /, '') });
  }

  /** Removes the workloads and audits that the failure does not need. */
  private async dropClients(): Promise<void> {
    const { addsWorkloads, workloads, audits } = this.trials.subjects[this.storm.subject]!;
    if (audits.length > 0 || this.storm.actions.some(({ audit }) => audit))
      await this.tryChange({ skipsAudits: true });
    const names = addsWorkloads ? Object.keys(workloads) : [];
    for (const name of names) {
      const { idle = [] } = this.storm;
      if (idle.length + 1 < names.length && !idle.includes(name))
        await this.tryChange({ idle: [...idle, name] });
    }
  }

  /** Changes the best storm so far, and keeps the result if it fails in the same way. */
  private async tryChange(change: Partial<Storm>): Promise<void> {
    const storm = { ...this.storm, ...change };
    const { nemesis, cluster } = this.trials.subjects[storm.subject]!;
    if (keyOf(storm) === keyOf(this.storm)) return;
    if (!isWithinBudget(storm, nemesis.spare ?? [], cluster)) return;

    const trial = await this.attempt(storm);
    if (!trial || !isSameSymptom(trial.symptom, this.symptom)) return;
    if (await this.failsWithoutFaults(storm)) return;
    this.best = trial;
    this.onSmaller(trial);
  }

  /**
   * Whether the candidate fails merely because it lost a setup step, a client or a wait. Such a finding would keep
   * failing after its bug is fixed.
   */
  private async failsWithoutFaults(storm: Storm): Promise<boolean> {
    const countUserSteps = ({ actions }: Storm) =>
      actions.filter(({ isOwn, kind }) => isOwn && !kind).length;
    const { idle, skipsWaits } = this.storm;
    const lacksStep = countUserSteps(storm) < countUserSteps(this.storm);
    if (!lacksStep && storm.idle === idle && storm.skipsWaits === skipsWaits) return false;
    const symptomWithoutFaults = async (candidate: Storm) =>
      (await this.attempt(withoutActions(candidate, isFault)))?.symptom;
    const symptom = await symptomWithoutFaults(storm);
    if (!symptom) return this.isInterrupted;
    return (
      (lacksStep && isSameSymptom(symptom, this.symptom)) ||
      !(await symptomWithoutFaults(this.storm))
    );
  }

  private async attempt(storm: Storm): Promise<Trial | undefined> {
    if (this.isInterrupted) return undefined;
    this.tried.add(keyOf(storm));
    const trial = await this.trials.attempt(storm);
    this.isInterrupted = trial?.result.interrupted ?? false;
    return trial;
  }
}

function isFault({ kind }: StormAction): boolean {
  return kind !== undefined;
}

/** Whether the step holds a call for as long as its caller is paused. The failure may need only that. */
function isLongHold({ step, kind }: StormAction): boolean {
  return step.fault === 'hold-call' && kind === undefined && step.for === undefined;
}

function withOnlyHold(actions: readonly StormAction[], link: StormAction['link']): StormAction[] {
  return actions
    .filter((action) => action.link !== link || !isFault(action))
    .map((action) =>
      action.link === link && isLongHold(action) ? { ...action, kind: 'hold-call' } : action,
    );
}

/**
 * Removes a step with its dependants. Removing a fault also removes the steps that time and heal it. Removing one
 * timing step removes the other timing steps of that link.
 */
function withoutStep(actions: readonly StormAction[], droppedIndex: number): StormAction[] {
  const { link, step, kind } = actions[droppedIndex]!;
  const isOfLink = (action: StormAction) =>
    link !== undefined && action.link === link && (kind !== undefined || !isFault(action));
  const heals = (action: StormAction) => step.as !== undefined && action.step.heal === step.as;
  return actions
    .filter((action, at) => at !== droppedIndex && !isOfLink(action) && !heals(action))
    .map((action) => (link && action.link === link ? { ...action, link: undefined } : action));
}

function keyOf({ actions, lasting, ...others }: Storm): string {
  return JSON.stringify([actions.map(({ step }) => step), lasting?.step, others]);
}

function withoutKey(action: StormAction, key: string): StormAction {
  const { [key]: _, ...step } = action.step;
  return key in action.step && !action.isOwn ? { ...action, step } : action;
}

function withJoinedWaits(actions: readonly StormAction[]): StormAction[] {
  const plainWaitMs = (action: StormAction | undefined) =>
    action && Object.keys(action.step).length === 1
      ? parseMicrosOrZero(action.step.wait) / 1_000
      : 0;
  return actions.reduce<StormAction[]>((joined, action) => {
    const [previousWaitMs, waitMs] = [plainWaitMs(joined.at(-1)), plainWaitMs(action)];
    return previousWaitMs > 0 && waitMs > 0
      ? joined.with(-1, createWaitAction(previousWaitMs + waitMs))
      : joined.concat(action);
  }, []);
}
