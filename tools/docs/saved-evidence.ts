/** The saved outcomes on which the figures in the docs rest. */

import type { ScenarioModel } from '../../core/scenario/model.ts';
import {
  findSavedOutcome,
  type SavedOutcome,
  savedOutcomePath,
} from '../../features/compare/saved.ts';

/** @throws Error if the outcome is stale, since skipping it would silently change a figure */
export function savedEvidence(scenario: ScenarioModel): SavedOutcome | undefined {
  const saved = findSavedOutcome(scenario);
  if (saved !== 'out of date') return saved === 'none' ? undefined : saved;
  throw new Error(
    `${savedOutcomePath(scenario)} is stale. If you changed the scenario or its cluster, run ` +
      `\`quorate compare ${scenario.file} --save\`. Otherwise, your change makes users' outcomes stale too: ` +
      'see features/compare/saved-fingerprint.ts.',
  );
}
