/**
 * A sweep varies the timing of a run. But if a restarted daemon takes about as long to start with every seed, a `wait`
 * that is too short for a slow machine passes with all of them. The claim is proved for the start times that the
 * cluster states, so the note only informs.
 */

import { formatList } from '../../plugin/values/problem.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** The roles that a run of a sweep has restarted, and whose start-up time hardly depends on the seed. */
    'unvaried-restarts': { roles: readonly string[]; realisticRange: string };
  }
}

export const sameRestartTimes: Rule = {
  code: 'check/same-restart-times',
  effect: 'informs',
  isAboutAllRuns: true,
  message:
    '{roles} took about as long to restart with every seed, so a wait that is too short may go unnoticed',
  hint: 'Set a range in the cluster definition: `{setting}`.',
  judge: {
    'unvaried-restarts'({ roles, realisticRange }) {
      if (roles.length === 0) return undefined;

      const ranges = roles.map((role) => `${role}: ${realisticRange}`).join(', ');
      return { facts: { roles: formatList(roles), setting: `restart-times: { ${ranges} }` } };
    },
  },
};

export function examples(): Example[] {
  const restarts = { kind: 'unvaried-restarts', realisticRange: '1s..10s' } as const;
  return [
    {
      shows: 'the hint has a range for each role',
      observation: { ...restarts, roles: ['A', 'B'] },
      gives: { says: 'restart-times: { A: 1s..10s, B: 1s..10s }' },
    },
    {
      shows: 'all restarts vary',
      observation: { ...restarts, roles: [] },
      gives: 'nothing',
    },
  ];
}
