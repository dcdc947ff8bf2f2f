/**
 * The NameNode reads its list of included or excluded hosts otherwise than it was probably meant, and reports no error.
 * The real one does the same, so the run is right, and the note only informs.
 *
 * Decided in plugins/hdfs-ha/namenode/blocks/host-lists.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** `oddity` says what is probably wrong with the list. */
    'odd-host-list': { path: string; oddity: string };
  }
}

export const hostListMisread: Rule = {
  code: 'check/host-list-misread',
  effect: 'informs',
  message: '{path} may not be parsed as intended: {mistake}',
  hint: 'Correct the list: Hadoop reports no error for it. If this is deliberate, waive this note with `without`.',
  judge: {
    'odd-host-list': ({ path, oddity }) => ({ facts: { path, mistake: oddity } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a host is not recognised',
      observation: { kind: 'odd-host-list', path: '/root/exclude', oddity: '`m9` is no host' },
      gives: { says: '/root/exclude may not be parsed as intended: `m9` is no host' },
    },
    {
      shows: 'a plain list',
      scenario: `
        cluster:
          hosts: { m1: { roles: [NameNode, DataNode] } }
          conf: { hdfs-site.xml: { dfs.hosts.exclude: /root/exclude } }
        timeline: [{ host: m1, run: echo m1 > /root/exclude; hdfs dfsadmin -refreshNodes }]
      `,
      gives: 'nothing',
    },
  ];
}
