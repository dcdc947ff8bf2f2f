/**
 * If a host has the name of a role, `count: NameNode` counts that host, although its author probably means the daemons.
 * The check observes this as a doubt, which counts only if counting the daemons would have changed the verdict.
 *
 * Decided in plugins/basics/checks/count.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'host-named-like-role': { name: string };
  }
}

export const countedHost: Rule = {
  code: 'check/counted-host',
  effect: 'doubts',
  message: 'it counted the host `{name}`, and would not have passed for the role of that name',
  hint: 'To count processes, write `each {name}`.',
  judge: {
    'host-named-like-role': ({ name }) => ({ facts: { name } }),
  },
};

export function examples(): Example[] {
  const scenario = (counted: string) => `
    cluster: { hosts: { QuorumPeerMain: { roles: [QuorumPeerMain] } } }
    timeline:
      - { fault: kill, process: each QuorumPeerMain }
      - { expect: { count: ${counted} } }
  `;
  return [
    {
      shows: 'the host is up, and its daemon dead',
      scenario: scenario('QuorumPeerMain, is: 1'),
      gives: { says: 'counted the host `QuorumPeerMain`' },
    },
    {
      shows: '`each` counts the daemons',
      scenario: scenario('each QuorumPeerMain, is: 0'),
      gives: 'nothing',
    },
  ];
}
