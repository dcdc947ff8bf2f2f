/** Holds the findings against the rows, and puts the rows that test them first. */

import { unique } from '../../../core/base/util/lists.ts';
import type { Finding } from '../assessment.ts';
import type { SingleFailure } from '../rows/failures.ts';
import type { RowTrial } from '../rows/row-trial.ts';
import type { Prediction } from './derive.ts';

export function untested({ finding }: Prediction): Finding {
  return { ...finding, status: 'untested', rows: [] };
}

/** One row for each finding, the worst finding's first, and then all others. */
export function inOrderOfFindings(
  trials: readonly RowTrial[],
  predictions: readonly Prediction[],
): RowTrial[] {
  const first = predictions.flatMap(
    (prediction) => trials.find(({ failure }) => tests(failure, prediction)) ?? [],
  );
  return unique([...first, ...trials]);
}

/**
 * A finding is withdrawn only if every row that tests it has run and passed. A row that fails for another reason may
 * hide it. A lost folder is never withdrawn: other containers may have copies, and the clients check only their own data.
 *
 * @param trials the decided rows
 * @param failures all rows, including those that `--only` or an interruption left out
 * @param fixIds the failure modes whose fix has helped
 */
export function verifyFindings(
  predictions: readonly Prediction[],
  trials: readonly RowTrial[],
  failures: readonly SingleFailure[],
  fixIds: readonly (string | undefined)[] = [],
): Finding[] {
  return predictions.map((prediction): Finding => {
    const { finding } = prediction;
    const isOfFolder = finding.kind === 'lost-folder';
    const testing = trials.filter(({ failure }) => tests(failure, prediction));
    const namesOf = (rows: readonly RowTrial[]) => rows.map(({ failure }) => failure.name);

    const showing = (isOfFolder ? testing : trials).filter((trial) => shows(trial, prediction));
    const hasHelped = finding.kind === 'failure-mode' && fixIds.includes(finding.id);
    if (showing.length > 0 || hasHelped)
      return { ...finding, status: 'confirmed', rows: namesOf(showing) };
    if (testing.length === 0) return untested(prediction);

    const isComplete = testing.length === failures.filter((row) => tests(row, prediction)).length;
    const isContradicted = !isOfFolder && isComplete && testing.every(({ row }) => row.holds);
    return {
      ...finding,
      status: isContradicted ? 'withdrawn' : 'unconfirmed',
      rows: namesOf(testing),
    };
  });
}

function tests({ injections }: SingleFailure, { isTestedBy }: Prediction): boolean {
  return injections.some(isTestedBy);
}

function shows({ row, causeId }: RowTrial, { isShownBy }: Prediction): boolean {
  return !row.holds && isShownBy(row, causeId);
}
