/** Says next to a verdict that another release was simulated in place of the selected one. */

import { unique } from '../../core/base/util/lists.ts';
import type { SubstitutedRelease } from '../../core/plugin/declarations/releases.ts';
import type { ScenarioResult } from '../../core/result/result.ts';

/** Returns a phrase such as `Hadoop 3.2.1 simulated as 3.1.4`, or none if no run substituted a release. */
export function formatSubstitutions(
  runs: readonly Pick<ScenarioResult, 'substitutedReleases'>[],
): string[] {
  const phrases = runs
    .flatMap(({ substitutedReleases = [] }) => substitutedReleases)
    .map(({ title, version, simulatedAs }) => `${title} ${version} simulated as ${simulatedAs}`);
  return phrases.length > 0 ? [unique(phrases).join(', ')] : [];
}

export function verdictWithSubstitutions(
  verdict: string,
  substitutedReleases: readonly SubstitutedRelease[] = [],
): string {
  const [phrase] = formatSubstitutions([{ substitutedReleases }]);
  return phrase ? `${verdict} (${phrase})` : verdict;
}
