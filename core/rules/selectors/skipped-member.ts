/**
 * In a command, a fault on hosts or a `let`, `each Role` selects only the hosts whose daemon is running. "Edit the file
 * on each server" then misses the one that is down, which is often the one that matters. Checks and loops include such
 * hosts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'role-selection': {
      role: string;
      selector: string;
      /** The role's hosts that were not selected. */
      skipped: readonly string[];
      /** The selector in the spellings that include and exclude dead members. */
      members: string;
      running: string;
    };
  }
}

export const skippedMember: Rule = {
  code: 'check/skipped-member',
  effect: 'doubts',
  message: '`{selector}` skipped {hosts}, where no {role} was running',
  hint: 'Write `{members}` to include dead members, or `{running}` to skip them.',
  judge: {
    'role-selection': ({ selector, role, skipped, members, running }) =>
      skipped.length > 0 && {
        facts: { selector, role, hosts: skipped.join(', '), members, running },
      },
  },
};

export function examples(): Example[] {
  const selection = {
    kind: 'role-selection',
    role: 'DataNode',
    selector: 'each DataNode',
    members: 'each DataNode host',
    running: 'each running DataNode',
  } as const;
  return [
    {
      shows: 'two daemons are dead',
      observation: { ...selection, skipped: ['m2', 'm3'] },
      gives: { says: 'skipped m2, m3, where no DataNode' },
    },
    {
      shows: 'all are running',
      observation: { ...selection, skipped: [] },
      gives: 'nothing',
    },
  ];
}
