/** A goal of an exercise holds before the student's fix, so an empty answer would earn its points. */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'goal-before-fix': { holds: boolean };
  }
}

export const goalAlreadyMet: Rule = {
  code: 'check/goal-already-met',
  effect: 'doubts',
  message: 'this goal is met before the fix, so an empty answer would earn its points',
  hint: 'Check something that the trouble makes false. If the answer must not break it, write `keep` instead of `goal`.',
  judge: {
    'goal-before-fix': ({ holds }) => holds && {},
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the trouble has not broken the goal',
      observation: { kind: 'goal-before-fix', holds: true },
      gives: { says: 'an empty answer' },
    },
    {
      shows: 'the goal needs the fix',
      observation: { kind: 'goal-before-fix', holds: false },
      gives: 'nothing',
    },
  ];
}
