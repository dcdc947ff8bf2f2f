/** Tests whether a failed storm has a cause that a plugin knows, by playing it with the cure. */

import type { KnownCause } from '../../plugin/storms.ts';
import { reasonsOf } from '../../report/failure.ts';
import { faultsOf, lineOf, type Move, type Plain, type Storm, without } from '../storm/storm.ts';
import type { Trial, Trials } from '../trial.ts';
import { isSame } from './symptom.ts';

export interface Diagnosis {
  readonly trial: Trial;
  readonly cause: KnownCause | undefined;
}

/** One for each way in which the storm fails. A known cause may hide another one, which its cure shows. */
export async function diagnose(trial: Trial, trials: Trials): Promise<Diagnosis[]> {
  const { storm, symptom, result } = trial;
  if (!symptom) return [];
  const measures = Object.entries(result.measures).map(([name, { text }]) => `${name} is ${text}`);
  const text = [symptom.title, ...reasonsOf(result.failure!), ...measures].join('\n');
  for (const cause of trials.subjects[storm.subject]!.causes) {
    const { when, logged } = cause;
    const isLogged = !logged || result.warnings?.some((warning) => logged.test(warning));
    const cured = isLogged && when.test(text) && withCure(storm, cause);
    const after = cured && (await trials.attempt(cured));
    if (after && !isSame(after.symptom, symptom))
      return after.result.interrupted ? [] : [{ trial, cause }, ...(await diagnose(after, trials))];
  }
  return [{ trial, cause: undefined }];
}

/** The keys of a cure as a layer of `conf:`. */
export function layerOf({ set = [] }: KnownCause): Plain {
  const files = [...new Set(set.map(({ file }) => file))];
  const keysOf = (name: string) =>
    Object.fromEntries(
      set.flatMap(({ file, key, value }) => (file === name ? [[key, value]] : [])),
    );
  return Object.fromEntries(files.map((file) => [file, keysOf(file)]));
}

/** Undefined if the storm lacks the fault, or has the cure already. */
export function withCure(storm: Storm, cause: KnownCause): Storm | undefined {
  const isToBlame = (move: Move) => move.kind !== undefined && cause.fault.test(lineOf(move));
  if (!faultsOf(storm).some(isToBlame)) return undefined;
  if (!cause.set) return without(storm, isToBlame);
  const layer = layerOf(cause);
  const isCured = storm.keys.some((one) => JSON.stringify(one) === JSON.stringify(layer));
  return cause.set.length === 0 || isCured ? undefined : { ...storm, keys: [...storm.keys, layer] };
}
