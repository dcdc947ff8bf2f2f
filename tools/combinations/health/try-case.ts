/** Plays the scenario of a health law, and judges it. */

import { writeFileSync } from 'node:fs';
import { servingIncomplete } from '../../../core/rules/vacuous/serving-incomplete.ts';
import { noSpareForJobs } from '../../../plugins/yarn-ha/rules/no-spare-for-jobs.ts';
import { type Play, writeInto } from '../try-combination.ts';
import { GATE, type HealthCase } from './draw.ts';

const WARNING_CODES: readonly string[] = [servingIncomplete.code, noSpareForJobs.code];

/** `vacuous`: the gate never opened, so it promised nothing. `noted`: it opened, with a note about what was untested. */
export type HealthResult =
  | { readonly kind: 'held' }
  | { readonly kind: 'vacuous' | 'noted' | 'broken'; readonly text: string };

export async function tryHealthCase(
  { law, name, scenario }: HealthCase,
  folder: string,
  play: Play,
): Promise<HealthResult> {
  const path = writeInto(folder, `${name}.${law}.yaml`, scenario);
  const run = await play(path, { executor: 'inline' });
  const { failure, steps } = run;
  if (!failure) return { kind: 'held' };
  writeFileSync(`${path}.txt`, run.report());
  const gates = steps.filter((step) => step.name === GATE);
  // An unhealed fault that has had no effect fails the run after the last step.
  if (failure.kind === 'fault' && gates.length > 0 && steps.every(({ passed }) => passed))
    return { kind: 'held' };
  const isVacuous = failure.exit === 1 && !gates.at(-1)?.passed;
  const isNoted = run.result.vacuous.some(({ code = '' }) => WARNING_CODES.includes(code));
  return {
    kind: isVacuous ? 'vacuous' : isNoted ? 'noted' : 'broken',
    text: `${failure.message} (${failure.actual ?? 'nothing seen'})`,
  };
}
