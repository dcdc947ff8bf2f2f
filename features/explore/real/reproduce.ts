/** Shrinks a storm that has failed with real processes, and counts how often the result fails again. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { isSameSymptom } from '../../trials/symptom.ts';
import type { Reproduction } from '../exploration.ts';
import { withOneLongerFault } from '../finding/longer-fault.ts';
import { obeysRules } from '../storm/budget.ts';
import { drawnFaults, isSeries, type Storm, withoutActions } from '../storm/storm.ts';
import type { StormRunner, Trial } from '../trial.ts';
import { countParts, partsUntilAnomaly, sliceParts } from './parts.ts';

const RERUNS = 5;
/** Up to this many faults are removed one by one. */
const FEW_FAULTS = 3;
/** After these times, no further run starts. */
const BUDGET_MS = { shrinking: 120_000, reruns: 300_000 };

interface Hooks {
  /** Whether the time of the search is up. */
  isOver(): boolean;
  onSmaller(trial: Trial): void;
  /** Called for a run that has failed in another way, which may never happen again. */
  onOtherFailure(trial: Trial): void;
}

/**
 * A smaller storm replaces the current one only if it has itself failed in the same way. One that passes may just have
 * been lucky, so nothing shows that the remaining faults are needed. The reruns are new runs: counting the run for which
 * a storm was chosen would overstate how often it fails.
 */
export async function reproduce(
  failed: Trial,
  trials: StormRunner,
  { isOver, onSmaller, onOtherFailure }: Hooks,
): Promise<{ readonly trial: Trial; readonly reproduction: Reproduction }> {
  const subject = trials.subjects[failed.storm.subject]!;
  const hasSameSymptom = ({ symptom }: Trial) => isSameSymptom(symptom, failed.symptom!);
  let smallest = failed;
  let remainingMs = BUDGET_MS.shrinking;
  const hasTime = () => remainingMs > 0 && !isOver();

  async function run(storm: Storm): Promise<Trial | undefined> {
    const trial = await trials.attempt(storm);
    remainingMs -= trial?.result.wallTimeMs ?? 0;
    if (trial?.symptom && !hasSameSymptom(trial)) onOtherFailure(trial);
    return trial?.doubt || trial?.result.interrupted ? undefined : trial;
  }

  async function trySmaller(storm: Storm): Promise<boolean> {
    const items: readonly Storm[] = isSeries(storm) ? storm.items : [storm];
    const isAllowed = items.every((item) => obeysRules(item, subject));
    if (drawnFaults(smallest.storm).length < 2 || !hasTime() || !isAllowed) return false;

    const trial = await run(storm);
    if (!trial || !hasSameSymptom(trial)) return false;
    smallest = trial;
    onSmaller(trial);
    return true;
  }

  async function tryFewerParts(): Promise<boolean> {
    for (const [start, end] of rangesToKeep(smallest)) {
      if (await trySmaller(sliceParts(smallest.storm, start, end, subject))) return true;
    }
    return false;
  }

  let isShrinking = true;
  while (isShrinking && isLong(smallest.storm)) isShrinking = await tryFewerParts();

  // The checks of a series refer to its faults, so it loses only whole items.
  if (!isSeries(smallest.storm)) {
    for (const fault of drawnFaults(smallest.storm).reverse())
      await trySmaller(withoutActions(smallest.storm, (action) => action === fault));
    for (const storm of withOneLongerFault(smallest, subject)) await trySmaller(storm);
  }

  remainingMs = BUDGET_MS.reruns;
  const reruns: (Trial | undefined)[] = [];
  do reruns.push(await run(smallest.storm));
  while (reruns.length < RERUNS && hasTime());
  const decided = reruns.filter((trial) => trial !== undefined);
  const reproduction = { reruns: decided.length, failed: decided.filter(hasSameSymptom).length };
  return { trial: smallest, reproduction };
}

function isLong(storm: Storm): boolean {
  return isSeries(storm) || countParts(storm) > FEW_FAULTS;
}

/** There is time for only a few runs, so the last parts before the anomaly come first, and then the halves. */
function rangesToKeep(trial: Trial): (readonly [start: number, end: number])[] {
  const count = countParts(trial.storm);
  const end = partsUntilAnomaly(trial);
  const lastCount = isSeries(trial.storm) ? 1 : FEW_FAULTS;
  const middle = Math.floor(end / 2);

  const ranges = [
    [Math.max(0, end - lastCount), end],
    [middle, end],
    [0, middle],
    [0, end],
    // The fault that loses a write can come long after it.
    [0, Math.floor(count / 2)],
    [Math.floor(count / 2), count],
  ] as const;
  return uniqueBy(ranges, String).filter(([from, to]) => from < to && to - from < count);
}
