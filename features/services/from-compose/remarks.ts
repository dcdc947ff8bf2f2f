/** What `init --compose` says about a project that it has read. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type { Span } from '../../../core/plugin/values/source.ts';

const NO_WORKLOAD = 'and its peers get no leader check or workload until you add them, because';

const WORDINGS = {
  'missing-source': 'does not exist, so the service gets an empty directory, as in Docker',
  shared: "is shared by several members, so it is on no host's disk, and a power cut spares it",
  override: 'is not read, as with `docker compose -f`. To read it, give `compose` the directory',
  inactive: 'is left out, because `COMPOSE_PROFILES` does not enable it',
  'named-job': 'is taken for a one-shot job, because of its name',
  'no-restart-job': 'is taken for a one-shot job: it follows other services, and serves nothing',
  unset: 'has no value in .env or in your shell',
  cut: 'ends at its first shell operator, as it does in Compose',
  doubtful: 'is not honoured, so a run is UNKNOWN until you list it under `settled`',
  'several-images': `${NO_WORKLOAD} they have different images`,
  'several-ports': `${NO_WORKLOAD} they listen on different ports`,
  'not-replicated': `${NO_WORKLOAD} nothing shows that they replicate`,
  'several-servers': `${NO_WORKLOAD} Quorate knows only a single MySQL or MariaDB server`,
  tls: `${NO_WORKLOAD} they use TLS`,
  login: `${NO_WORKLOAD} Quorate does not know how to log in`,
  sharded: `${NO_WORKLOAD} they are sharded`,
  quiet: `${NO_WORKLOAD} their output would not show who leads`,
  cache: 'gets no workload, since it is set up as a cache',
  initiated: 'is initiated by the setup, since no service does that',
} as const;

export type RemarkCode = keyof typeof WORDINGS;

export interface Remark {
  readonly code: RemarkCode;
  /** A key, a path, a variable or a service. */
  readonly subject: string;
  readonly at?: Span | undefined;
}

/** Returns a line for each kind of remark and subject, with all its places. */
export function describeRemarks(remarks: readonly Remark[]): string[] {
  return groupBy(remarks, ({ code, subject, at }) => `${code} ${subject} ${at?.file}`).map(
    (group) => {
      const { code, subject, at } = group[0]!;
      const lines = unique(group.map((remark) => remark.at?.line ?? 0)).sort((a, b) => a - b);
      const place = at ? `${at.file}:${lines.join(', ')}: ` : '';
      return `${place}\`${subject}\` ${WORDINGS[code]}`;
    },
  );
}
