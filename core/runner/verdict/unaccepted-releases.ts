/** Observes the unconfirmed releases that a run has simulated. */

import type { ScenarioResult } from '../../result/result.ts';
import { withAddedNotes } from '../../result/stored-notes.ts';
import type { UnconfirmedRelease } from '../../result/unconfirmed-release.ts';
import { notesOn } from '../../rules/judge.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { acceptanceOf } from '../../scenario/unconfirmed-releases.ts';

export function withUnacceptedReleasesNoted(
  result: ScenarioResult,
  scenario: ScenarioModel,
): ScenarioResult {
  const { at } = scenario;
  const notesOf = (releases: readonly UnconfirmedRelease[]) => {
    const named = releases.map((release) => ({
      name: `${release.title} ${release.version}`,
      entry: acceptanceOf(release),
    }));
    return notesOn(
      { kind: 'unconfirmed-releases', releases: named },
      { title: 'software', at },
      scenario,
    );
  };

  const { unconfirmedReleases: all = [] } = result;
  const waiver = {
    because: 'it is listed under `accepted-releases`',
    at: scenario.clusterAt ?? at,
  };
  return withAddedNotes(result, [
    ...notesOf(all.filter(({ isAccepted }) => !isAccepted)),
    ...notesOf(all.filter(({ isAccepted }) => isAccepted)).map((note) => ({ ...note, waiver })),
  ]);
}
