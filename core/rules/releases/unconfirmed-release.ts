/**
 * The run has simulated a release that was never compared with the real software. A cluster accepts that risk for one
 * release at a time, under `accepted-releases`.
 *
 * Decided in core/runner/verdict/unaccepted-releases.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `entry` is what `accepted-releases` would have to list. */
    'unconfirmed-releases': {
      releases: readonly { name: string; entry: string }[];
    };
  }
}

export const unconfirmedRelease: Rule = {
  code: 'check/unconfirmed-release',
  effect: 'doubts',
  message:
    'the simulation of {releases} was never compared with the real software, which may fail where this run passes',
  hint: 'Check the scenario with `quorate compare`. To accept the risk, add `accepted-releases: [{entries}]` to the cluster.',
  judge: {
    'unconfirmed-releases'({ releases }) {
      const list = (field: 'name' | 'entry') =>
        releases.map((release) => release[field]).join(', ');
      return releases.length > 0 && { facts: { releases: list('name'), entries: list('entry') } };
    },
  },
};

export function examples(): Example[] {
  const hadoop = { name: 'Hadoop 2.9.2', entry: 'hadoop 2.9.2' };
  const hbase = { name: 'HBase 1.4.0', entry: 'hbase 1.4.0' };
  return [
    {
      shows: 'the note names each release',
      observation: { kind: 'unconfirmed-releases', releases: [hadoop, hbase] },
      gives: { says: 'simulation of Hadoop 2.9.2, HBase 1.4.0 was never' },
    },
    {
      shows: 'the hint lists what is left to accept',
      observation: {
        kind: 'unconfirmed-releases',
        releases: [hbase],
      },
      gives: { says: 'accepted-releases: [hbase 1.4.0]' },
    },
    {
      shows: 'all are accepted',
      observation: { kind: 'unconfirmed-releases', releases: [] },
      gives: 'nothing',
    },
  ];
}
