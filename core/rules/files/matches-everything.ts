/**
 * A matcher accepts every value, as `matches: .*` and an empty `contains` do, so its check cannot fail.
 *
 * Decided in core/plugin/matchers/matcher.ts and core/scenario/validate/checks.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'unconditional-matcher': object;
  }
}

export const matchesEverything: Rule = {
  code: 'check/matches-everything',
  effect: 'doubts',
  message: 'this matcher accepts everything',
  hint: 'Specify the expected value, or delete the check.',
  judge: {
    'unconditional-matcher': () => ({}),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a pattern that matches any text',
      scenario: `
        timeline: [{ host: m1, run: hostname, expect: { matches: '.*' } }]
      `,
      gives: { says: 'accepts everything' },
    },
    {
      shows: 'a pattern that needs a letter',
      scenario: `
        timeline: [{ host: m1, run: hostname, expect: { matches: 'm.*' } }]
      `,
      gives: 'nothing',
    },
  ];
}
