/** Settles the notes that a strict run can only judge with further runs. */

import type { ScenarioModel } from '../../scenario/model.ts';
import type { ScenarioResult } from '../../scenario/result.ts';
import { STRICT_RULES, type StrictLevel } from '../../scenario/strict-levels.ts';
import { HARM_PENDING, withPendingJobsVerified } from './pending-jobs.ts';
import { withEarlyCheckVerified } from './too-soon.ts';

/** A level that rejects an unconfirmed `cluster: serving` must not skip any of its moments. */
export function preparedForLevel(
  scenario: ScenarioModel,
  level: StrictLevel | undefined,
): ScenarioModel {
  const code = 'check/serving-unconfirmed';
  const applies = (level ?? 0) >= STRICT_RULES[code] && !scenario.silencedNotes?.includes(code);
  return applies ? { ...scenario, triesAllMoments: true } : scenario;
}

export async function withNotesVerified(
  result: ScenarioResult,
  scenario: ScenarioModel,
  level: StrictLevel,
  run: (longer: ScenarioModel) => Promise<{ readonly result: ScenarioResult }>,
): Promise<ScenarioResult> {
  const verified = await withEarlyCheckVerified(result, scenario, run);
  if (level < STRICT_RULES[HARM_PENDING]) return verified;
  return withPendingJobsVerified(verified, scenario, run);
}
