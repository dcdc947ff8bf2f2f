/** The small damages that `npm run tool -- damages` drew: the simulation does in each what the real software did. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { findSavedOutcome, type SavedOutcome } from '../../../features/compare/saved.ts';
import { scoresOf } from '../../real/damages/score.ts';
import { NOTED_DAMAGES, OPEN_DAMAGES, RACED_DAMAGES } from '../../real/known-differences.ts';
import { holdToSaved } from '../../real/saved.ts';
import { includedFiles, OUTCOME_JUDGES, sampled, scenarioEntry } from '../../support/sampled.ts';
import { play } from '../../support/ways.ts';

const loaded = await loadScenarios([
  'test/real/damages',
  'test/real/refusals',
  'test/real/incidents',
  'test/real/hosts',
  'test/real/commands',
  'test/real/znodes',
  'test/real/power-cuts',
]);

const recorded = loaded.scenarios.filter((scenario) => findSavedOutcome(scenario) !== 'none');
const sharedPaths = [...includedFiles(loaded), ...OUTCOME_JUDGES, 'test/real/damages/score.ts'];

for (const scenario of sampled(recorded, scenarioEntry, sharedPaths)) {
  test(scenario.name, async () => {
    const { result } = await play(scenario, scenario.seed);
    const round = /, round (\d+)$/.exec(scenario.name)?.[1];
    if (!round) return holdToSaved(scenario, result);
    const scores = scoresOf(
      scenario,
      outcomeOf(result),
      (findSavedOutcome(scenario) as SavedOutcome).outcome,
    );
    expect(scores.length).toBeGreaterThan(0);
    for (const { damage, score } of scores) {
      if (RACED_DAMAGES.includes(damage)) continue;
      const name = NOTED_DAMAGES[damage];
      const open = OPEN_DAMAGES[`${round} ${damage}`];
      expect.soft(score, damage).toMatch(name ? 'false green' : (open ?? /^both /));
      if (name) expect(result.caveats).toContainEqual(expect.objectContaining({ name }));
    }
  });
}
