/** The releases that the verdict of a search must name. */

import { uniqueBy } from '../../core/base/util/lists.ts';
import { collectSubstitutedReleases } from '../../core/plugin/declarations/releases.ts';
import { collectUnconfirmedReleases } from '../../core/scenario/unconfirmed-releases.ts';
import type { RemarkedReleases } from '../../report/summary/release-remarks.ts';
import type { ScenarioUnderTest } from './subject.ts';

/** The cells of a matrix can select different releases. Empty fields are absent. */
export function remarkedReleasesOf(subjects: readonly ScenarioUnderTest[]): RemarkedReleases {
  const cells = subjects.map(({ registry, cluster }) => ({
    ...collectSubstitutedReleases(registry.plugins, cluster.software),
    ...collectUnconfirmedReleases(registry, cluster),
  }));

  const substitutedReleases = distinct(cells.flatMap((cell) => cell.substitutedReleases ?? []));
  const unconfirmedReleases = distinct(cells.flatMap((cell) => cell.unconfirmedReleases ?? []));
  const unconfirmedPatches = distinct(cells.flatMap((cell) => cell.unconfirmedPatches ?? []));
  return {
    ...(substitutedReleases.length > 0 && { substitutedReleases }),
    ...(unconfirmedReleases.length > 0 && { unconfirmedReleases }),
    ...(unconfirmedPatches.length > 0 && { unconfirmedPatches }),
  };
}

function distinct<R extends { readonly product: string; readonly version: string }>(
  releases: readonly R[],
): R[] {
  return uniqueBy(releases, ({ product, version }) => `${product} ${version}`);
}
