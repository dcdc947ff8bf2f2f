/**
 * Pairs the rows of two assessments by their failure and the daemons that it hits, so that hosts may be renamed,
 * reordered or grouped in another way. It goes by the names of rows, which are released identifiers.
 */

import { unique } from '../../../core/base/util/lists.ts';
import { rowKind } from '../../trials/identifiers.ts';
import type { Assessment, Row } from '../assessment.ts';

export interface RowPair {
  readonly before: Row | undefined;
  readonly after: Row | undefined;
  /** True if `before` is the failure of a host or a rack, and no row has such a failure any more. */
  readonly isNoLongerTried?: boolean;
}

type Side = Pick<Assessment, 'rows' | 'hosts'>;

interface Identity {
  readonly row: Row;
  /** The row's name with `?` in place of its hosts, rack or site. `rowKind` drops ` on ?` altogether. */
  readonly failure: string;
  /** The sorted roles that run in those places, joined by commas. Empty if `failure` has no `?`. */
  readonly daemons: string;
  /** The hosts or racks that the row stands for. Empty if it names none, and so stands for all. */
  readonly places: readonly string[];
}

/** Every row is in a pair. A row that was split or merged is in several. */
export function matchRows(old: Side, now: Side): RowPair[] {
  const [olds, news] = [old, now].map((side) => side.rows.map((row) => identify(row, side))) as [
    Identity[],
    Identity[],
  ];

  const pairs: (readonly [Identity, Identity])[] = [];
  const isPaired = (one: Identity) => pairs.some((pair) => pair.includes(one));

  const pairUp = (matches: (before: Identity, after: Identity) => boolean) => {
    for (const after of news)
      for (const before of olds)
        if (before.failure === after.failure && matches(before, after)) pairs.push([before, after]);
  };

  // The surest match comes first, since later passes look at what is still unpaired.
  pairUp((a, b) => a.daemons === b.daemons && sharePlace(a, b));
  // Renamed hosts. Rows come worst first, so several with equal daemons pair up by their rank.
  pairUp((a, b) => a.daemons === b.daemons && !isPaired(a) && !isPaired(b));

  // Hosts that gained or lost a daemon.
  const unpaired = new Set([...olds, ...news].filter((one) => !isPaired(one)));
  pairUp((a, b) => sharePlace(a, b) && (unpaired.has(a) || unpaired.has(b)));

  // Renamed hosts whose rows have merged. The worst new row comes first.
  const oldPlaces = new Set(olds.flatMap(({ places }) => places));
  const isRenamed = ({ places }: Identity) => places.some((place) => !oldPlaces.has(place));
  pairUp((a, b) => a.daemons === b.daemons && !isPaired(a) && isRenamed(b));
  const gone = olds.filter((before) => !isPaired(before));

  return [
    ...news.flatMap((after): RowPair[] => {
      const befores = pairs.flatMap((pair) => (pair[1] === after ? pair[0].row : []));
      return (befores.length > 0 ? befores : [undefined]).map((before) => ({
        before,
        after: after.row,
      }));
    }),
    ...gone.map(({ row, failure }) => ({
      before: row,
      after: undefined,
      isNoLongerTried: failure.includes('?') && !news.some((after) => after.failure === failure),
    })),
  ];
}

/** Replaces the names of hosts, racks and sites by `?`, and returns those that it found. */
export function withoutPlaces(text: string, { hosts }: Pick<Side, 'hosts'>) {
  const known = new Set(hosts.flatMap(placesOf));
  const places: string[] = [];
  const rest = text.replace(/[^\s,()]+/g, (word) =>
    known.has(word) && places.push(word) ? '?' : word,
  );
  return { rest, places };
}

function placesOf({ name, rack = name, site = name }: Side['hosts'][number]): string[] {
  return [name, rack, site];
}

function identify(row: Row, side: Side): Identity {
  const { rest, places } = withoutPlaces(row.name, side);
  const failure = rowKind(rest);
  const hit = side.hosts.filter((host) => placesOf(host).some((place) => places.includes(place)));
  const roles = failure.includes('?')
    ? hit.flatMap(({ daemons }) => daemons.map(({ role }) => role))
    : [];
  return { row, failure, daemons: unique(roles).sort().join(), places: [...places, ...row.alike] };
}

function sharePlace({ places: a }: Identity, { places: b }: Identity): boolean {
  return a.length === 0 || b.length === 0 || a.some((place) => b.includes(place));
}
