/** What a conversion leaves out or assumes. It goes on in both cases. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type { Span } from '../../../core/plugin/values/source.ts';

const NO_WORKLOAD = 'and its peers get no leader check or workload until you add them, because';

const WORDINGS = {
  dropped: 'is dropped: clients run on a host of the cluster, and reach every port',
  ignored: 'is not honoured',
  'no-restarts': 'is not honoured: a member that exits stays down, and the run reports it',
  'no-privileges': 'is not honoured: a container has no privileges beyond its own files',
  'no-limits': 'is not honoured: members share the resources and limits of your machine',
  'no-dns': 'is not honoured: names come from /etc/hosts, which lists the hosts of the cluster',
  'one-network': 'is not honoured: all hosts are in one network, and reach each other',
  'not-built': 'is left to you: run `docker compose build` before a test',
  'fresh-data': 'starts empty: the data that it has now is neither read nor changed',
  'machine-path': 'is dropped: it is missing, or belongs to the machine',
  copied: 'gives each host its own copy of the files that it binds, so yours never change',
  inactive: 'is left out, because `COMPOSE_PROFILES` in .env does not enable it',
  'named-job': 'is taken for a one-shot job, because of its name',
  'no-restart-job': 'is taken for a one-shot job: it follows other services, and serves nothing',
  unset: 'has no value in .env',
  cut: 'ends at its first shell operator, as it does in Compose',
  'image-healthcheck': "relies on the image's HEALTHCHECK, which is not used; give it a `test`",
  renamed: 'is no valid name for a host, so peers find it only as `host-NAME`',
  'several-images': `${NO_WORKLOAD} they have different images`,
  'several-ports': `${NO_WORKLOAD} they listen on different ports`,
  'not-replicated': `${NO_WORKLOAD} nothing shows that they replicate`,
  tls: `${NO_WORKLOAD} they use TLS`,
  login: `${NO_WORKLOAD} \`init\` does not know how to log in`,
  sharded: `${NO_WORKLOAD} they are sharded`,
  quiet: `${NO_WORKLOAD} their output would not show who leads`,
  'other-workload': 'gets no workload, since a cluster has only one',
  initiated: 'is initiated by the stage `formed`, since no service does that',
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
