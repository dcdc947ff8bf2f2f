/** Tests whether a failed storm is a known failure mode, by running it again with that mode's fix. */

import { extractFailureFacts, faultFacts } from '../../trials/facts.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import { isSameSymptom } from '../../trials/symptom.ts';
import {
  type Plain,
  type Storm,
  type StormAction,
  stormFaults,
  withoutActions,
} from '../storm/storm.ts';
import type { StormRunner, Trial } from '../trial.ts';

export interface StormDiagnosis {
  readonly trial: Trial;
  readonly cause: ResolvedFailureMode | undefined;
}

/** Returns one diagnosis per cause of the storm's failure. There can be several, as one fix may reveal the next. */
export async function diagnose(trial: Trial, trials: StormRunner): Promise<StormDiagnosis[]> {
  const { storm, symptom, result } = trial;
  if (!symptom) return [];

  const faults = stormFaults(storm).map(({ step, kind }) => faultFacts(step, kind));
  const facts = extractFailureFacts(result, faults, trial.phase);

  for (const cause of trials.subjects[storm.subject]!.causes) {
    if (!cause.matches({ facts })) continue;

    const fixedStorm = applyFixToStorm(storm, cause);
    if (!fixedStorm) continue;

    const rerun = await trials.attempt(fixedStorm);
    if (!rerun || rerun.doubt || isSameSymptom(rerun.symptom, symptom)) continue;

    return rerun.result.interrupted ? [] : [{ trial, cause }, ...(await diagnose(rerun, trials))];
  }
  return [{ trial, cause: undefined }];
}

/** Returns the keys that fix a failure mode, as a layer of `conf:`. */
export function fixAsConfLayer({ set = [] }: ResolvedFailureMode): Plain {
  const layer: Record<string, Plain> = {};
  for (const { file, key, value } of set) layer[file] = { ...layer[file], [key]: value };
  return layer;
}

/**
 * Applies a failure mode's fix to the storm: adds its keys or, if it has none, removes the faults that trigger it.
 * Returns undefined if the storm has no such fault or already has the keys.
 */
export function applyFixToStorm(storm: Storm, cause: ResolvedFailureMode): Storm | undefined {
  const isToBlame = (action: StormAction) =>
    action.kind !== undefined && cause.needs(faultFacts(action.step, action.kind));
  if (!stormFaults(storm).some(isToBlame)) return undefined;
  if (!cause.set) return withoutActions(storm, isToBlame);
  const layer = fixAsConfLayer(cause);
  const isFixed = storm.keys.some((key) => JSON.stringify(key) === JSON.stringify(layer));
  return isFixed ? undefined : { ...storm, keys: [...storm.keys, layer] };
}
