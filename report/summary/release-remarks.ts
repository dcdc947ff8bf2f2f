/** Says next to a verdict that a release was simulated as another, or was never compared with the real software. */

import { unique, uniqueBy } from '../../core/base/util/lists.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { UnconfirmedRelease } from '../../core/result/unconfirmed-release.ts';

export type RemarkedReleases = Pick<
  ScenarioResult,
  'substitutedReleases' | 'unconfirmedReleases' | 'unconfirmedPatches'
>;

/** The first two fields overlap, and saved reports of earlier releases have only the first. */
export function listRemarkedReleases({
  substitutedReleases = [],
  unconfirmedReleases = [],
  unconfirmedPatches = [],
}: RemarkedReleases): Omit<UnconfirmedRelease, 'isAccepted'>[] {
  const releases = [...substitutedReleases, ...unconfirmedReleases, ...unconfirmedPatches];
  return uniqueBy(releases, ({ product, version }) => `${product} ${version}`);
}

/** Returns a phrase such as `Hadoop 3.2.1 simulated as 3.1.4`, or none if all releases are confirmed. */
export function formatReleaseRemarks(runs: readonly RemarkedReleases[]): string[] {
  const phrases = runs
    .flatMap(listRemarkedReleases)
    .map(({ title, version, simulatedAs }) =>
      simulatedAs
        ? `${title} ${version} simulated as ${simulatedAs}`
        : `${title} ${version} never compared with the real software`,
    );
  return phrases.length > 0 ? [unique(phrases).join(', ')] : [];
}

export function verdictWithReleases(verdict: string, releases: RemarkedReleases): string {
  const [phrase] = formatReleaseRemarks([releases]);
  return phrase ? `${verdict} (${phrase})` : verdict;
}
