/** The report's notes on the simulated releases. */

import { compact, groupBy } from '../../../core/base/util/lists.ts';
import { releaseLine } from '../../../core/plugin/declarations/releases.ts';
import { capitalized, joinNames, whenAny } from '../../../report/document/wording.ts';
import type { RemarkedReleases } from '../../../report/summary/release-remarks.ts';
import type { Assessment, NewerDefault, Row, SimulatedRelease } from '../assessment.ts';

const MAX_NAMED_ROWS = 2;

/** Returns sentences on the simulated releases, and on the results that a newer release would change. */
export function describeReleases({ releases = [], rows }: Assessment): string[] {
  if (releases.length === 0) return [];

  const changes = groupBy(
    rows.flatMap(({ name, newerDefaults = [] }) => newerDefaults.map((entry) => ({ name, entry }))),
    ({ entry }) => whereOf(entry) + entry.key,
  );
  const assumed = releases.findLast(({ isAssumed }) => isAssumed);
  const hint = assumed ? ` Specify yours with \`--software ${assumed.product}=VERSION\`.` : '';

  return [
    `Simulated: ${joinNames(releases.map(releaseText), releases.length)}.${hint}`,
    // List the affected rows here too, since the summary drops the table's notes when it runs out of space.
    ...changes.map(describeNewerDefault),
  ];
}

/** @param group the rows that one default affects */
function describeNewerDefault(group: readonly { name: string; entry: NewerDefault }[]): string {
  const { entry } = group[0]!;
  const rowNames = group.map(({ name }) => name);
  const differs = `\`${entry.key}\` defaults to ${entry.value}, so the result differs ${whenAny(rowNames, MAX_NAMED_ROWS)}`;
  const flag = `\`--software ${entry.product}=${releaseLine(entry.version)}\``;
  return entry.isOfBundledClient
    ? `${entry.title} is simulated with your cluster's client libraries. In the libraries bundled with the Apache build, ${differs}. If you run that build, pass ${flag}.`
    : `${capitalized(whereOf(entry))}, ${differs}. Try ${flag}.`;
}

export function remarkedReleasesOf({
  releases = [],
  unconfirmedReleases = [],
  unconfirmedPatches = [],
}: Assessment): RemarkedReleases {
  const substitutedReleases = releases.flatMap(({ simulatedAs, ...release }) =>
    simulatedAs ? { ...release, simulatedAs } : [],
  );
  return { substitutedReleases, unconfirmedReleases, unconfirmedPatches };
}

/** Returns the table note that names the newer releases in which this row would differ, if any. */
export function newerReleaseNote({ newerDefaults = [] }: Row): string | undefined {
  const names = [...new Set(newerDefaults.map(whereOf))];
  return names.length > 0 ? `differs ${joinNames(names)}` : undefined;
}

function releaseText(release: SimulatedRelease): string {
  const { title, version, simulatedAs, isAssumed, clients } = release;
  const bundled = clients.map((client) => `the ${client.title} ${client.version} client`);
  const notes = compact([
    isAssumed && 'assumed',
    simulatedAs && `in place of ${version}`,
    bundled.length > 0 && `with ${joinNames(bundled)}`,
  ]);
  return `${title} ${simulatedAs ?? version}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

function whereOf({ title, version, isOfBundledClient }: NewerDefault): string {
  const release = `${title} ${releaseLine(version)}`;
  return isOfBundledClient ? `with the libraries that ${title} bundles` : `in ${release}`;
}
