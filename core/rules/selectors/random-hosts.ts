/**
 * A selector such as `any follower Role` picks its hosts once, by the seed. In `always` or `never`, it reads like a
 * claim about all of them. A single `expect` about some host is a fair claim.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A selector of a check has picked among several hosts. */
    'random-choice': { selector: string; isMonitored: boolean };
  }
}

export const randomHosts: Rule = {
  code: 'check/random-hosts',
  effect: 'doubts',
  message: 'the seed picks a single host for `{selector}`, so the other hosts are not checked',
  hint: 'Use `each` to check all of them, or bind the chosen host with `let`.',
  judge: {
    'random-choice': ({ selector, isMonitored }) => isMonitored && { facts: { selector } },
  },
};

export function examples(): Example[] {
  const choice = { kind: 'random-choice', selector: 'any DataNode' } as const;
  return [
    {
      shows: 'in `always`',
      observation: { ...choice, isMonitored: true },
      gives: { says: 'a single host for `any DataNode`' },
    },
    {
      shows: 'in `expect`',
      observation: { ...choice, isMonitored: false },
      gives: 'nothing',
    },
  ];
}
