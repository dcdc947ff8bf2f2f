/** Holds a simulated run to the outcome that the real software had in the same scenario. */

import { expect } from 'vitest';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { findPlayablePart } from '../../features/apache/prepare.ts';
import { aspectsOf } from '../../features/compare/aspects.ts';
import { compareRuns } from '../../features/compare/compare.ts';
import type { OutcomeDifference } from '../../features/compare/outcome.ts';
import { outcomeOf } from '../../features/compare/outcome.ts';
import {
  findSavedOutcome,
  type SavedOutcome,
  savedOutcomePath,
  withDisksAsSaved,
} from '../../features/compare/saved.ts';
import { play } from '../support/ways.ts';
import { KNOWN_DIFFERENCES } from './known-differences.ts';

/** Does nothing for a scenario without a saved outcome. @param name its key in `KNOWN_DIFFERENCES` */
export async function holdToSaved(
  scenario: ScenarioModel,
  result: ScenarioResult,
  name = scenario.name,
): Promise<void> {
  const saved = findSavedOutcome(scenario);
  if (saved === 'none') return;
  if (saved === 'out of date') {
    const cure = `Run \`quorate compare ${scenario.file} --save\``;
    expect.fail(`${savedOutcomePath(scenario)} is of other steps or settings. ${cure}.`);
  }
  const isAsWritten = !saved.leftOut && !saved.hasIsolatedDisks;
  const part = isAsWritten
    ? undefined
    : (await findPlayablePart(withDisksAsSaved(scenario, saved), saved.leftOut)).scenario;
  const compared = part ? (await play(part, part.seed)).result : result;
  expectKnown(name, await differencesFrom(saved, part ?? scenario, compared));
}

export async function differencesFrom(
  { outcome, slackMs }: SavedOutcome,
  scenario: ScenarioModel,
  result: ScenarioResult,
): Promise<readonly OutcomeDifference[]> {
  const { differences } = await compareRuns(scenario, {
    ...{ simulated: outcomeOf(result), real: outcome, slackMs },
    simulate: async (variant) => outcomeOf((await play(variant, variant.seed)).result),
    rerun: async (seed) => outcomeOf((await play(scenario, seed)).result),
  });
  return differences;
}

export function expectKnown(name: string, differences: readonly OutcomeDifference[]): void {
  const found = differences.map((difference) => {
    const { step, what } = difference;
    const isCount = what === 'measure' && aspectsOf([difference]).includes('result');
    return `${step} ${isCount ? 'count' : what}`;
  });
  const told = `test/real/known-differences.ts lists other differences from the real software than
${JSON.stringify(differences, undefined, 1)}\n`;
  expect(found, told).toEqual(KNOWN_DIFFERENCES[name]?.at ?? []);
}
