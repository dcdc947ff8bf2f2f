/**
 * Holds the smallest storm so far that shows a failure, and decides whether a candidate replaces it.
 *
 * The result must still show the same bug. Keeping every candidate that fails would not ensure that, so `tryChange` has
 * four guards:
 *
 * - `isSameSymptom` rejects a different failure. Otherwise a lost write could shrink to an unrelated timeout.
 * - `isWithinBudget` enforces `nemesis.spare`. Removing the restart between two kills leaves both daemons down at once,
 *   which the user may never have asked the cluster to survive.
 * - `faultsAtFailedCheck` rejects a check that has lost the `heal` before it. A correct service would fail it too.
 * - `failsWithoutFaults` rejects a candidate that is broken in itself. Without the step that creates a file, a check
 *   for that file fails with the same symptom, and would keep failing after the bug is fixed.
 */

import { type FailureSignature, isSameSymptom } from '../../trials/symptom.ts';
import { isWithinBudget } from '../storm/budget.ts';
import { drawnFaults, type LongStorm, type Storm, withoutActions } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { StormRunner, Trial } from '../trial.ts';
import { isFault } from './step-edits.ts';

/** A change keeps the storm's kind. Besides the common fields, only those of a long storm are ever shrunk. */
type StormChange = Partial<Omit<LongStorm, 'kind'>>;

export class SmallestStorm {
  private readonly symptom: FailureSignature;
  private readonly tried = new Set<string>();
  isInterrupted = false;
  trial: Trial;

  constructor(
    trial: Trial,
    private readonly trials: StormRunner,
    private readonly onSmaller: (trial: Trial) => void,
  ) {
    this.symptom = trial.symptom!;

    // Passes remove actions by identity, but a storm uses one object for all of its restarts.
    const { storm } = trial;
    const actions = storm.actions.map((action) => (action.isOwn ? action : { ...action }));
    this.trial = { ...trial, storm: { ...storm, actions } };
  }

  get storm(): Storm {
    return this.trial.storm;
  }

  get subject(): ScenarioUnderTest {
    return this.trials.subjects[this.storm.subject]!;
  }

  /** The number of distinct candidates so far. */
  get runs(): number {
    return this.tried.size;
  }

  /** Changes the storm, and keeps the result if it fails in the same way. Returns whether it was kept. */
  async tryChange(change: StormChange): Promise<boolean> {
    const storm = { ...this.storm, ...change };
    const { nemesis, cluster } = this.subject;
    if (keyOf(storm) === keyOf(this.storm)) return false;
    if (!isWithinBudget(storm, nemesis.spare ?? [], cluster)) return false;

    const trial = await this.attempt(storm);
    if (!trial || !isSameSymptom(trial.symptom, this.symptom)) return false;
    if (faultsAtFailedCheck(trial) > faultsAtFailedCheck(this.trial)) return false;
    if (await this.failsWithoutFaults(storm)) return false;

    this.trial = trial;
    this.onSmaller(trial);
    return true;
  }

  /** Keeps the first of these changes that fails in the same way. */
  async tryAny(changes: readonly StormChange[]): Promise<boolean> {
    for (const change of changes) if (await this.tryChange(change)) return true;
    return false;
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

/** If a check of the service failed between the storm's faults, counts the faults since everything was last healed. */
function faultsAtFailedCheck({ storm: { actions }, result }: Trial): number {
  const failedIndex = Number(result.failure!.step) - 1;
  if (!actions[failedIndex]?.phase) return 0;

  const earlier = actions.slice(0, failedIndex);
  const healingIndex = earlier.findLastIndex(({ step }) => step.heal === 'everything');
  return drawnFaults({ actions: earlier.slice(healingIndex + 1) }).length;
}

function keyOf({ actions, lasting, ...others }: Storm): string {
  return JSON.stringify([actions.map(({ step }) => step), lasting?.step, others]);
}
