/** Shrinks a storm that has failed with real processes, and counts how often the result fails again. */

import { isSameSymptom } from '../../trials/symptom.ts';
import type { Reproduction } from '../exploration.ts';
import { withOneLongerFault } from '../finding/longer-fault.ts';
import { obeysRules } from '../storm/budget.ts';
import { drawnFaults, type Storm, withoutActions } from '../storm/storm.ts';
import type { StormRunner, Trial } from '../trial.ts';

const RERUNS = 5;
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

  async function trySmaller(storm: Storm): Promise<void> {
    if (drawnFaults(smallest.storm).length < 2 || !hasTime() || !obeysRules(storm, subject)) return;
    const trial = await run(storm);
    if (!trial || !hasSameSymptom(trial)) return;
    smallest = trial;
    onSmaller(trial);
  }

  for (const fault of drawnFaults(failed.storm).reverse())
    await trySmaller(withoutActions(smallest.storm, (action) => action === fault));
  for (const storm of withOneLongerFault(smallest, subject)) await trySmaller(storm);

  remainingMs = BUDGET_MS.reruns;
  const reruns: (Trial | undefined)[] = [];
  do reruns.push(await run(smallest.storm));
  while (reruns.length < RERUNS && hasTime());
  const decided = reruns.filter((trial) => trial !== undefined);
  const reproduction = { reruns: decided.length, failed: decided.filter(hasSameSymptom).length };
  return { trial: smallest, reproduction };
}
