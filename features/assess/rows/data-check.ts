/** Checks the data of clients that never recovered, in a run in which an operator repairs the fault. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import { roundDuration } from '../../../report/document/wording.ts';
import { diagnostic, noteFields, notesOf } from '../../trials/diagnostic.ts';
import { isSevere, largestHarms } from '../../trials/harm.ts';
import { countLosses } from '../../trials/measurements.ts';
import type { Cell, RowOutcome } from '../assessment.ts';
import type { Baseline } from './baseline.ts';
import { hasLoss, isInCells } from './outcome.ts';
import { inPhase, problemFields, problemOfHarm, problemsOf } from './problems.ts';
import { type AttemptResult, hasWaitingClients } from './sample.ts';
import { recoveryWaitMs, repairScenario, type TrialConfig } from './scenarios.ts';

/** Repeats the run with a repair if the clients never recovered, so that they can verify their data. */
export async function withDataChecked(
  sample: AttemptResult,
  { variant, config }: Baseline,
): Promise<RowOutcome> {
  const { executed, leaders, outcome, downAtRepair, isWaiting } = sample;
  if (outcome.cells.every(isDataChecked)) return outcome;
  const hasUnrecoveredClients = outcome.cells.some(
    ({ needsOperator }, index) => needsOperator || isWaiting[index],
  );
  if (!hasUnrecoveredClients) return outcome;

  const scenario = repairScenario(executed, config, leaders, downAtRepair);
  const file = variant.save(scenario);
  const run = await variant.run(scenario);
  const cells = outcome.cells.map((cell, index) => {
    const lost = cell.lost ?? countLosses(config.services[index]!, run.result);
    return { ...cell, lost, holds: cell.holds && !hasLoss({ lost }) };
  });

  const note = diagnostic('assess/data-not-checked', {}, describeUncheckedData(run.result, config));
  const notes = cells.every(isDataChecked) ? notesOf(outcome) : [...notesOf(outcome), note];
  const severeHarms = run.harms.filter(isSevere);
  const harms = largestHarms([...(outcome.harms ?? []), ...severeHarms]);
  const problems = [
    ...problemsOf(outcome),
    ...severeHarms.flatMap((harm) =>
      isInCells(harm, cells, config) ? [] : inPhase('repair', problemOfHarm(harm)),
    ),
  ];
  const scenarios = [...outcome.scenarios, file];

  return {
    ...outcome,
    cells,
    ...problemFields(problems),
    ...noteFields(notes),
    scenarios,
    ...(harms.length > 0 && { harms }),
  };
}

/** `lost` is set once the data has been checked, even if nothing was lost. */
function isDataChecked({ lost }: Cell): boolean {
  return Boolean(lost);
}

function describeUncheckedData(result: ScenarioResult, config: TrialConfig): string {
  const repair = 'after the fault ended and the daemons were restarted';
  if (!config.services.some(({ handle }) => hasWaitingClients(handle, result)))
    return `The clients could not check their data ${repair}.`;
  const waited = `Clients were still waiting ${roundDuration(recoveryWaitMs(config))} ${repair}, so the data was not checked.`;
  const key = result.failure?.pendingTimeouts?.[0]?.key;
  return key ? `${waited} \`${key}\` had not expired yet; raise \`--wait\`.` : waited;
}

/** Fills in missing data-loss results from `checked`, since the repair run is done only once per injection. */
export function withLossesOf(checked: RowOutcome, outcome: RowOutcome): RowOutcome {
  const cells = outcome.cells.map((cell, index) => ({
    ...cell,
    lost: cell.lost ?? checked.cells[index]!.lost,
  }));
  return { ...outcome, cells };
}
