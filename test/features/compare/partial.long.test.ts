/** Random partial failures, each followed by a restart: the simulation does what the real software did. */

import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { findSavedOutcome } from '../../../features/compare/saved.ts';
import { withFixedUptime } from '../../../features/compare/uptimes.ts';
import { MATCHING_UPTIMES_MS } from '../../real/known-differences.ts';
import { holdToSaved } from '../../real/saved.ts';
import { includedFiles, OUTCOME_JUDGES, sampled, scenarioEntry } from '../../support/sampled.ts';
import { play } from '../../support/ways.ts';

const loaded = await loadScenarios(['test/real/partial']);
const sharedPaths = [...includedFiles(loaded), ...OUTCOME_JUDGES];

for (const written of sampled(loaded.scenarios, scenarioEntry, sharedPaths)) {
  // Each round has the same scenario names.
  const name = `${basename(dirname(written.file))}/${written.name}`;
  test(name, async () => {
    expect(findSavedOutcome(written)).not.toBe('none');
    const scenario = withFixedUptime(written, MATCHING_UPTIMES_MS[name] ?? 0);
    const { result } = await play(scenario, scenario.seed);
    await holdToSaved(scenario, result, name);
  });
}
